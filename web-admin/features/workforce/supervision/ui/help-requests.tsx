/** The requests for help of the supervised agents. */
import { Alert, App, Button } from 'antd';
import type { ReactNode } from 'react';
import type { SnapshotHelpRequest } from '#web-admin/site-state/site-snapshot.ts';
import { callApi } from '#web-admin/ui/api.ts';
import { errorText } from '#web-admin/ui/error-text.ts';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { useLivePart } from '#web-admin/ui/live.ts';
import { agentName, useSite } from '#web-admin/ui/site-context.ts';
import { MonitorButtons } from '../../../telephony/conference/ui/monitor-buttons.tsx';
import { findSeatCall, findSeatOf, supervises } from '#web-admin/auth/model/supervised.ts';
import { Elapsed } from '#web-admin/ui/elapsed.tsx';

function HelpRequest({ request }: { readonly request: SnapshotHelpRequest }): ReactNode {
  const t = useTexts();
  const { directory } = useSite();
  const { message } = App.useApp();
  const { agentId, state, requestedWallMs, by } = request;
  const seat = useLivePart(({ snapshot }) => findSeatOf(snapshot?.seats ?? [], agentId));
  const call = useLivePart(({ snapshot }) => seat && findSeatCall(snapshot?.calls ?? [], seat.seatId));
  const isOpen = state === 'open';
  const acknowledge = (): void => {
    callApi('POST /api/supervision/agents/:agentId/help', { params: { agentId } }).catch(
      (error: unknown) => void message.error(errorText(t, error)),
    );
  };
  return (
    <Alert
      showIcon
      type={isOpen ? 'warning' : 'info'}
      title={
        <>
          <b>{t('help.asks', { name: agentName(directory, agentId) })}</b>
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
            <Button size="small" type="primary" onClick={acknowledge}>
              {t('help.acknowledge')}
            </Button>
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
