/** The callback list: callers who did not reach an agent, and whom the hospital has not spoken to since. */
import { Empty, Tag } from 'antd';
import type { ReactNode } from 'react';
import { AGENT_ROLES } from '#appliance/business/base/model/roles.ts';
import { MISSED_CALLS_MAX } from '#appliance/business/patients/voicemail/model/limits.ts';
import type { MissedCall } from '#appliance/business/patients/voicemail/schemas.ts';
import { useSubmission } from '#web-admin/ui/actions.tsx';
import { callApi } from '#web-admin/ui/api.ts';
import { BulkTable, type BulkAction } from '#web-admin/ui/bulk-table.tsx';
import { ConfirmButton } from '#web-admin/ui/buttons.tsx';
import { codeText } from '#web-admin/ui/i18n.tsx';
import { Page } from '#web-admin/ui/layout.tsx';
import { Notice, QueryResult } from '#web-admin/ui/notice.tsx';
import { useApi } from '#web-admin/ui/queries.tsx';
import { hasRole, useSite } from '#web-admin/ui/site-context.ts';
import { column, type Column } from '#web-admin/ui/table.tsx';
import { useTranslator } from '#web-admin/ui/use-translator.ts';
import { ContactLink } from '../../../telephony/calls/ui/contact-link.tsx';
import { RevealNumber } from '../../../telephony/calls/ui/reveal-number.tsx';
import { CallButton } from '../../tickets/ui/call-button.tsx';

const REFRESH_MS = 15_000;
const DISMISS_TIMEOUT_MS = 120_000;

export default function MissedCallsPage(): ReactNode {
  const { t, dateTime, department, phone } = useTranslator();
  const { account } = useSite();
  const { notice, send } = useSubmission();
  const query = useApi('GET /api/missed-calls', { refetchInterval: REFRESH_MS });
  const actions = column<MissedCall>(t('common.actions'), ({ callId }) => (
    <span className="row-acts">
      <CallButton
        size="small"
        label={t('missedCalls.call')}
        dial={() => callApi('POST /api/missed-calls/:callId/call', { params: { callId } })}
      />
      <ConfirmButton
        size="small"
        label={t('missedCalls.dismiss')}
        question={t('missedCalls.dismissSure')}
        onConfirm={() =>
          send(
            () => callApi('POST /api/missed-calls/:callId/dismiss', { params: { callId } }),
            () => void query.refetch(),
          )
        }
      />
    </span>
  ));
  const dismissAll: BulkAction<MissedCall> = {
    label: t('missedCalls.dismiss'),
    note: t('missedCalls.dismissAllNote'),
    appliesTo: ({ isEmergency }) => !isEmergency,
    runAll: (calls) =>
      callApi(
        'POST /api/missed-calls/dismiss',
        { body: { callIds: calls.map(({ callId }) => callId) } },
        DISMISS_TIMEOUT_MS,
      ),
  };
  const textOf = (call: MissedCall): string =>
    [call.caller, phone(call.caller), department(call.department), codeText(t, 'end', call.endReason)].join(
      ' ',
    );
  const columns: Column<MissedCall>[] = [
    column(t('missedCalls.time'), ({ wallMs }) => dateTime(wallMs)),
    column(t('calls.caller'), ({ callId, caller, isEmergency }) => (
      <>
        {isEmergency ? <Tag color="red">{t('common.emergency')}</Tag> : null}{' '}
        <ContactLink contactId={callId}>{phone(caller)}</ContactLink>{' '}
        <RevealNumber callId={callId} number={caller} isLive={false} />
      </>
    )),
    column(t('calls.department'), (row) => department(row.department)),
    column(t('common.reason'), ({ endReason }) => codeText(t, 'end', endReason)),
    column(t('missedCalls.calls'), 'calls'),
    column(t('missedCalls.attempts'), 'attempts'),
    ...(hasRole(account, ...AGENT_ROLES) ? [actions] : []),
  ];
  return (
    <Page title={t('nav.missedCalls')} help={t('missedCalls.help')}>
      {notice}
      <QueryResult query={query}>
        {(calls) => (
          <>
            {calls.length < MISSED_CALLS_MAX ? null : <Notice type="warning" title={t('missedCalls.more')} />}
            <BulkTable<MissedCall>
              idOf={({ callId }) => callId}
              nameOf={({ caller }) => phone(caller)}
              search={{ label: t('missedCalls.search'), textOf }}
              actions={hasRole(account, ...AGENT_ROLES) ? [dismissAll] : []}
              reload={query.refetch}
              columns={columns}
              rows={calls}
              pageSize={50}
              emptyText={<Empty description={t('missedCalls.none')} />}
            />
          </>
        )}
      </QueryResult>
    </Page>
  );
}
