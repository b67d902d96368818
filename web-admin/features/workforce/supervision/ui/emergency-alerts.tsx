/** Emergency callers who have been on hold, or without a person, for too long. Shown above every page, and in the workspace's strip. */
import { Alert } from 'antd';
import { useMemo, type ReactNode } from 'react';
import { SUPERVISOR_ROLES } from '#appliance/business/base/model/supervised.ts';
import type { SnapshotCall } from '#web-admin/site-state/site-snapshot.ts';
import { Elapsed } from '#web-admin/ui/elapsed.tsx';
import type { FrameProps } from '#web-admin/ui/feature.ts';
import { useLivePart } from '#web-admin/ui/live.ts';
import { hasRole, useSite } from '#web-admin/ui/site-context.ts';
import { useTranslator } from '#web-admin/ui/use-translator.ts';
import { useSeatPart } from '../../../telephony/agents/ui/use-seat.ts';

export function EmergencyAlerts({ route }: FrameProps): ReactNode {
  const { t, seat } = useTranslator();
  const isSupervisor = hasRole(useSite().account, ...SUPERVISOR_ROLES);
  const ownSeatId = useSeatPart(({ seatId }) => seatId);
  // As text, so that other changes of the snapshot render nothing.
  const json = useLivePart(({ snapshot }) =>
    JSON.stringify(snapshot?.calls.filter(({ emergencyAlert }) => emergencyAlert !== undefined) ?? []),
  );
  const calls = useMemo(() => JSON.parse(json) as readonly SnapshotCall[], [json]);
  if (route === 'seat') return null;
  return calls.map(({ callId, caller, other, emergencyAlert: alert }) => {
    const seatId = [other, caller].find((party) => party?.kind === 'seat')?.seatId ?? '';
    const isOwn = alert?.kind === 'held' && seatId === ownSeatId;
    if (alert === undefined || !(isOwn || isSupervisor)) return null;
    return (
      <Alert
        key={callId}
        banner
        type="error"
        title={t(`emergencyAlert.${isOwn ? 'ownHold' : alert.kind}`, { seat: seat(seatId) })}
        action={<Elapsed sinceWallMs={alert.sinceWallMs} />}
      />
    );
  });
}
