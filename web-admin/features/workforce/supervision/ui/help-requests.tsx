/** The requests for help of the supervised agents. */
import { Alert } from 'antd';
import type { ReactNode } from 'react';
import { findSeatCall, findSeatOf } from '#web-admin/site-state/model/own-seat.ts';
import type { SnapshotHelpRequest } from '#web-admin/site-state/site-snapshot.ts';
import { useAction } from '#web-admin/ui/actions.tsx';
import { callApi } from '#web-admin/ui/api.ts';
import { SmallButton } from '#web-admin/ui/buttons.tsx';
import { useLivePart } from '#web-admin/ui/live.ts';
import { useSite } from '#web-admin/ui/site-context.ts';
import { useTranslator } from '#web-admin/ui/use-translator.ts';
import { MonitorButtons } from '../../../telephony/conference/ui/monitor-buttons.tsx';
import { supervises } from '#appliance/business/base/model/supervised.ts';
import { Elapsed } from '#web-admin/ui/elapsed.tsx';

function HelpRequest({ request }: { readonly request: SnapshotHelpRequest }): ReactNode {
  const { t, agent } = useTranslator();
  const { send } = useAction();
  const { agentId, state, requestedWallMs, by } = request;
  const seat = useLivePart(({ snapshot }) => findSeatOf(snapshot?.seats ?? [], agentId));
  const call = useLivePart(({ snapshot }) => seat && findSeatCall(snapshot?.calls ?? [], seat.seatId));
  const isOpen = state === 'open';
  const acknowledge = (): void => {
    send(() => callApi('POST /api/supervision/agents/:agentId/help', { params: { agentId } }));
  };
  return (
    <Alert
      showIcon
      type={isOpen ? 'warning' : 'info'}
      title={
        <>
          <b>{t('help.asks', { name: agent(agentId) })}</b>
          {seat === undefined ? '' : ` · ${t('staff.phone')} ${seat.extension}`} ·{' '}
          {isOpen ? <Elapsed sinceWallMs={requestedWallMs} /> : t('help.acknowledgedBy', { name: by })}
        </>
      }
      action={
        <span className="row-acts">
          {seat === undefined || call === undefined ? null : (
            <MonitorButtons call={call} seatId={seat.seatId} />
          )}
          {isOpen ? (
            <SmallButton type="primary" onClick={acknowledge}>
              {t('help.acknowledge')}
            </SmallButton>
          ) : null}
        </span>
      }
    />
  );
}

export function HelpRequests(): ReactNode {
  const { account } = useSite();
  const requests = useLivePart(({ snapshot }) => snapshot?.helpRequests) ?? [];
  return (
    <>
      {requests
        .filter(({ departmentIds }) => supervises(account, departmentIds))
        .map((request) => (
          <HelpRequest key={request.agentId} request={request} />
        ))}
    </>
  );
}
