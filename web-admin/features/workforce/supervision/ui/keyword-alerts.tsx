/** The open keyword alerts of a supervisor's departments, shown above every page. */
import { useMemo, type ReactNode } from 'react';
import type { SnapshotCall } from '#web-admin/site-state/site-snapshot.ts';
import { useLivePart } from '#web-admin/ui/live.ts';
import { useTranslator } from '#web-admin/ui/use-translator.ts';
import { hasRole, useSite } from '#web-admin/ui/site-context.ts';
import { SUPERVISOR_ROLES } from '#appliance/business/base/model/supervised.ts';
import { KeywordAlert } from '../../../patients/speech/ui/keyword-alert.tsx';
import './keyword-alerts.css';

export function KeywordAlerts(): ReactNode {
  const { t, seat, department } = useTranslator();
  const { account } = useSite();
  // As text, so that other changes of the snapshot render nothing.
  const json = useLivePart(({ snapshot }) =>
    JSON.stringify(snapshot?.calls.filter(({ keywordAlert }) => keywordAlert !== undefined) ?? []),
  );
  const calls = useMemo(() => JSON.parse(json) as readonly SnapshotCall[], [json]);
  if (!hasRole(account, ...SUPERVISOR_ROLES)) return null;
  return calls.map((call) => {
    const seatId = [call.other, call.caller].find((party) => party?.kind === 'seat')?.seatId;
    return (
      <div key={call.callId} className="alerted-call">
        <b>
          {call.departmentId === null ? '' : department(call.departmentId)}{' '}
          {seatId === undefined ? '' : t('detail.seat', { seat: seat(seatId) })}
        </b>
        <KeywordAlert call={call} />
      </div>
    );
  });
}
