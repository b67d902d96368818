/** Who may monitor a call, which doctor is on call, and what agents see of a call's guests. Pure. */
import type { MonitorMode } from '#cluster/contracts/call-control-conference.js';
import type { Directory } from '#web-admin/site-state/directory.js';
import type { SnapshotCall, SnapshotParty, SnapshotSeat } from '#web-admin/site-state/site-snapshot.js';
import { SUPERVISOR_ROLES, supervises } from '#web-admin/auth/model/supervised.js';

export type SnapshotGuest = NonNullable<SnapshotCall['conference']>['guests'][number];

export const MONITOR_MODES = ['listen', 'whisper', 'barge'] as const satisfies readonly MonitorMode[];

export function mayMonitor(roles: readonly string[]): boolean {
  return SUPERVISOR_ROLES.some((role) => roles.includes(role));
}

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
  return candidates.find((id) => departments.some((one) => one.id === id && one.hasOnCall === true));
}

/** Removes the supervisors who only listen. */
export function withoutListeners(call: SnapshotCall): SnapshotCall {
  const { conference, ...rest } = call;
  if (conference === undefined) return call;
  const guests = conference.guests.filter(({ role }) => role !== 'listen');
  return guests.length === 0 && conference.failure === undefined
    ? rest
    : { ...call, conference: { ...conference, guests } };
}

interface Guests<Guest> {
  readonly guests: readonly Guest[];
  readonly isMixerDown: boolean;
  readonly failure?: { readonly guest: Guest; readonly status: number };
}

/** Converts the party of every guest, including one that did not answer. */
export function mapGuestParties<Guest extends { readonly party: unknown }>(
  { guests, isMixerDown, failure }: Guests<Guest>,
  convert: (party: Guest['party']) => SnapshotParty,
): Guests<Omit<Guest, 'party'> & { readonly party: SnapshotParty }> {
  const map = (guest: Guest) => ({ ...guest, party: convert(guest.party) });
  return {
    guests: guests.map(map),
    isMixerDown,
    ...(failure === undefined ? {} : { failure: { ...failure, guest: map(failure.guest) } }),
  };
}
