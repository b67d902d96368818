/** The audit log, looked up by any field, by recording (`#/audit/access/<call ID>`) or by patient (`#/audit/patient`). */
import { Empty, Flex, Input, Segmented } from 'antd';
import type { ReactNode } from 'react';
import { useLocation } from 'wouter';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { PageHead } from '#web-admin/ui/layout.tsx';
import { codeOptions } from '#web-admin/ui/options.ts';
import { SidePanelButton } from '#web-admin/ui/side-panel.tsx';
import { AuditSearch } from '../../../platform/audit/ui/audit-search.tsx';
import { RecordingAccesses } from '../../../platform/audit/ui/recording-accesses.tsx';
import { Verification } from '../../../platform/audit/ui/verification.tsx';
import { AccessReport } from '../../access-report/ui/access-report.tsx';

function AccessLookup({ callId }: { readonly callId: string }): ReactNode {
  const t = useTexts();
  const [, navigate] = useLocation();
  return (
    <>
      <Input.Search
        key={callId}
        className="input-id gap-below"
        defaultValue={callId}
        maxLength={64}
        aria-label={t('common.callId')}
        placeholder={t('common.callId')}
        enterButton={t('auditPage.lookUp')}
        onSearch={(typed) => navigate(`/audit/access/${encodeURIComponent(typed.trim())}`)}
      />
      {callId === '' ? (
        <Empty description={t('auditPage.accessHelp')} />
      ) : (
        <RecordingAccesses callId={callId} />
      )}
    </>
  );
}

export default function AuditPage(): ReactNode {
  const t = useTexts();
  const [location, navigate] = useLocation();
  const [, , named, callId = ''] = location.split('/');
  const lookUp = named === 'access' || named === 'patient' ? named : 'search';
  return (
    <>
      <PageHead title={t('auditPage.title')}>
        <Flex wrap gap={8}>
          <Segmented
            aria-label={t('auditPage.lookUp')}
            value={lookUp}
            options={codeOptions(t, 'auditBy', ['search', 'access', 'patient'])}
            onChange={(chosen) => navigate(`/audit/${chosen}`)}
          />
          <SidePanelButton path="audit/verification" title={t('auditPage.verification')}>
            <Verification />
          </SidePanelButton>
        </Flex>
      </PageHead>
      {lookUp === 'search' && <AuditSearch />}
      {lookUp === 'access' && <AccessLookup callId={callId} />}
      {lookUp === 'patient' && <AccessReport />}
    </>
  );
}
