/** The page on which a clinician reviews the errors of triage, adds examples and approves the version. */
import { Flex, Tabs } from 'antd';
import type { ReactNode } from 'react';
import type { TriageDraft } from '#appliance/business/patients/triage/schemas.ts';
import { useAction } from '#web-admin/ui/actions.tsx';
import { callApi } from '#web-admin/ui/api.ts';
import { ConfirmButton, DialogButton } from '#web-admin/ui/buttons.tsx';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { PageHead } from '#web-admin/ui/layout.tsx';
import { QueryResult } from '#web-admin/ui/notice.tsx';
import { useApi } from '#web-admin/ui/queries.tsx';
import { useReadings } from '../../../telephony/routing/ui/use-classifier.ts';
import { ApprovalNotice } from './approval-notice.tsx';
import { RecallCard } from './recall-card.tsx';
import { Cases, ExampleForm, Examples, Phrases, useReload } from './review-lists.tsx';

/** An unchanged draft can be approved again, for example after an upgrade has changed the built-in signs. */
function ApproveButton({ draft, digest }: TriageDraft): ReactNode {
  const t = useTexts();
  const { isBusy, send } = useAction({ reload: useReload() });
  return (
    <ConfirmButton
      type="primary"
      loading={isBusy}
      label={t('triage.approve')}
      question={t('triage.approveSure', { count: draft.examples.length })}
      onConfirm={() => send(() => callApi('POST /api/triage/versions', { body: { digest } }))}
    />
  );
}

export default function TriagePage(): ReactNode {
  const t = useTexts();
  const query = useApi('GET /api/triage/draft');
  const readings = useReadings();
  return (
    <>
      <PageHead title={t('nav.triage')}>
        <Flex gap="small">
          <DialogButton label={t('triage.add')}>{(close) => <ExampleForm close={close} />}</DialogButton>
          {query.data && <ApproveButton {...query.data} />}
        </Flex>
      </PageHead>
      <ApprovalNotice />
      <QueryResult query={query}>
        {(versions) => (
          <>
            <QueryResult query={readings}>
              {(found) => <RecallCard versions={versions} readings={found} />}
            </QueryResult>
            <Tabs
              items={[
                { key: 'cases', label: t('triage.cases'), children: <Cases /> },
                { key: 'examples', label: t('triage.examples'), children: <Examples {...versions} /> },
                { key: 'phrases', label: t('triage.phrases'), children: <Phrases {...versions} /> },
              ]}
            />
          </>
        )}
      </QueryResult>
    </>
  );
}
