/** Which calls a supervisor may monitor, and which doctor is on call. Pure. */
import type { MonitorMode } from '#cluster/contracts/call-control-conference.js';
import type { Directory } from '#appliance/business/base/directory.js';
import type { SnapshotCall, SnapshotSeat } from '#web-admin/site-state/site-snapshot.js';
import { supervises } from '#appliance/business/base/model/supervised.js';

export type SnapshotGuest = NonNullable<SnapshotCall['conference']>['guests'][number];

export const MONITOR_MODES = ['listen', 'whisper', 'barge'] as const satisfies readonly MonitorMode[];

export function isConnectedAt({ caller, other }: SnapshotCall, seatId: string): boolean {
  return other !== null && (caller.seatId === seatId || other.seatId === seatId);
}

/**
 * Whether the agent's call belongs to one of the account's departments. A call that passed through no queue belongs to
 * the departments of the agent.
 */
export function isOwnDepartment(
  account: { readonly roles: readonly string[]; readonly departments: readonly string[] },
  { departmentId }: SnapshotCall,
  agentSeat: Pick<SnapshotSeat, 'departmentIds'> | undefined,
): boolean {
  return supervises(account, departmentId === null ? (agentSeat?.departmentIds ?? []) : [departmentId]);
}

export function findMonitor({ conference }: SnapshotCall, accountId: string): SnapshotGuest | undefined {
  return conference?.guests.find((guest) => guest.accountId === accountId);
}

/** Returns the department whose on-call doctor is added: the call's own, or else one of the agent's. */
export function findOnCallDepartment(
  { departments }: Directory,
  { departmentId }: SnapshotCall,
  seat: SnapshotSeat,
): string | undefined {
  const candidates = departmentId === null ? seat.departmentIds : [departmentId, ...seat.departmentIds];
  return candidates.find((id) => departments.some((one) => one.id === id && one.hasOnCall));
}
