/** The callback list: callers who did not reach an agent, and whom the hospital has not spoken to since. */
import { useQuery } from '@tanstack/react-query';
import { Button, Empty, Popconfirm, Table } from 'antd';
import type { ReactNode } from 'react';
import { AGENT_ROLES } from '#web-admin/auth/model/roles.ts';
import { callApi } from '#web-admin/ui/api.ts';
import { timeText } from '#web-admin/ui/clock.ts';
import { useSubmission } from '#web-admin/ui/form-frame.tsx';
import { codeText, useI18n } from '#web-admin/ui/i18n.tsx';
import { QueryResult } from '#web-admin/ui/notice.tsx';
import { departmentName, hasRole, useSite } from '#web-admin/ui/site-context.ts';
import { RevealNumber } from '../../../telephony/calls/ui/reveal-number.tsx';
import { CallButton } from '../../tickets/ui/call-button.tsx';
import type { MissedCall } from '../api.ts';

const REFRESH_MS = 15_000;

export default function MissedCallsPage(): ReactNode {
  const { t, language } = useI18n();
  const { account, settings, directory } = useSite();
  const { notice, send } = useSubmission();
  const query = useQuery({
    queryKey: ['missed-calls'],
    queryFn: () => callApi('GET /api/missed-calls'),
    refetchInterval: REFRESH_MS,
  });
  const column = (title: string, render: (call: MissedCall) => ReactNode) => ({
    title,
    key: title,
    render: (_: unknown, call: MissedCall) => render(call),
  });
  const actions = column(t('voicemail.actions'), ({ callId }) => (
    <span className="row-acts">
      <CallButton
        size="small"
        label={t('missedCalls.call')}
        dial={() => callApi('POST /api/missed-calls/:callId/call', { params: { callId } })}
      />
      <Popconfirm
        title={t('missedCalls.dismissSure')}
        onConfirm={() => {
          send(
            () => callApi('POST /api/missed-calls/:callId/dismiss', { params: { callId } }),
            () => void query.refetch(),
          );
        }}
      >
        <Button size="small">{t('missedCalls.dismiss')}</Button>
      </Popconfirm>
    </span>
  ));
  const columns = [
    column(t('missedCalls.time'), ({ wallMs }) => timeText(wallMs, settings.zone, true)),
    column(t('calls.caller'), ({ callId, caller }) => (
      <>
        {caller} <RevealNumber callId={callId} number={caller} isLive={false} />
      </>
    )),
    column(t('calls.department'), ({ department }) => departmentName(directory, department, language)),
    column(t('missedCalls.reason'), ({ endReason }) => codeText(t, 'end', endReason)),
    column(t('missedCalls.calls'), ({ calls }) => calls),
    column(t('missedCalls.attempts'), ({ attempts }) => attempts),
    ...(hasRole(account, ...AGENT_ROLES) ? [actions] : []),
  ];
  return (
    <>
      <h1>{t('nav.missedCalls')}</h1>
      <p className="hint">{t('missedCalls.help')}</p>
      {notice}
      <QueryResult query={query}>
        {(calls) => (
          <Table<MissedCall>
            size="small"
            rowKey="callId"
            columns={columns}
            dataSource={calls}
            pagination={{ pageSize: 50, showSizeChanger: false, hideOnSinglePage: true }}
            locale={{ emptyText: <Empty description={t('missedCalls.none')} /> }}
          />
        )}
      </QueryResult>
    </>
  );
}
