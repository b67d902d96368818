/** The audit page. Its tabs are at #/audit, #/audit/access/<call ID> and #/audit/verification. */
import { Empty, Input, Tabs } from 'antd';
import type { ReactNode } from 'react';
import { useLocation } from 'wouter';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { Page } from '#web-admin/ui/layout.tsx';
import { AuditSearch } from './audit-search.tsx';
import { RecordingAccesses } from './recording-accesses.tsx';
import { Verification } from './verification.tsx';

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
  const [, , tab, callId = ''] = location.split('/');
  const items = [
    { key: 'search', label: t('auditPage.search'), children: <AuditSearch /> },
    { key: 'access', label: t('auditPage.access'), children: <AccessLookup callId={callId} /> },
    { key: 'verification', label: t('auditPage.verification'), children: <Verification /> },
  ];
  return (
    <Page title={t('auditPage.title')}>
      <Tabs
        destroyOnHidden
        activeKey={items.find(({ key }) => key === tab)?.key ?? 'search'}
        onChange={(key) => navigate(`/audit/${key}`)}
        items={items}
      />
    </Page>
  );
}
