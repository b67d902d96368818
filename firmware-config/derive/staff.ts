/**
 * The staff config: the agents and the duties of each seat. This part of the telephony config can be changed at run
 * time. Pure.
 */
import { sha256Of } from '#cluster/base/sha256.js';
import { configErrors } from '#cluster/schema/errors.js';
import type { SeatDuties, StaffChange, Telephony, TelephonyAgent } from '#cluster/schema/telephony.js';

export interface Staff {
  readonly agents: readonly TelephonyAgent[];
  readonly seats: readonly SeatDuties[];
}

/**
 * Returns a fingerprint of an agent or seat, used to detect concurrent edits. It covers the PIN hash but does not
 * reveal it.
 */
export function revisionOf(one: TelephonyAgent | SeatDuties): string {
  const fields = Object.entries(one).sort(([a], [b]) => (a < b ? -1 : 1));
  return sha256Of(JSON.stringify(fields)).slice(0, 16);
}

export function staffOf({ agents, seats }: Telephony): Staff {
  return {
    agents,
    seats: seats.map(({ id, departments, skills, takesEmergencies }) => ({
      id,
      departments,
      skills,
      takesEmergencies,
    })),
  };
}

/**
 * Applies the staff config to a telephony config. Duties of removed seats are ignored, and new seats keep their
 * installed duties.
 */
export function withStaff(telephony: Telephony, { agents, seats }: Staff): Telephony {
  const duties = new Map(seats.map((seat) => [seat.id, seat]));
  return {
    ...telephony,
    agents: [...agents],
    seats: telephony.seats.map((seat) => ({ ...seat, ...duties.get(seat.id) })),
  };
}

/** Replaces the item with the same ID, or appends a new one. */
function replace<T extends { readonly id: string }>(all: readonly T[], one: T): readonly T[] {
  return all.some(({ id }) => id === one.id)
    ? all.map((before) => (before.id === one.id ? one : before))
    : [...all, one];
}

/** @throws CONFIG_CONFLICT if the item has been changed or removed since the user saw it. */
export function checkNoConflict({ agents, seats }: Staff, change: StaffChange): void {
  if (change.kind === 'batch') {
    for (const one of change.changes) checkNoConflict({ agents, seats }, one);
    return;
  }
  if (change.seen === undefined) return;
  const id =
    change.kind === 'putSeat' ? change.seat.id : change.kind === 'putAgent' ? change.agent.id : change.id;
  const now = (change.kind === 'putSeat' ? seats : agents).find((one) => one.id === id);
  if (now === undefined || revisionOf(now) !== change.seen) throw configErrors.CONFIG_CONFLICT({ what: id });
}

/** Lower-cases the account name, so that validation reports names that differ only in case as duplicates. */
function withLowerCaseAccount<T extends Pick<TelephonyAgent, 'account'>>(agent: T): T {
  const { account } = agent;
  return account === undefined ? agent : { ...agent, account: account.toLowerCase() };
}

export function changeStaff(staff: Staff, change: StaffChange): Staff {
  if (change.kind === 'batch')
    return change.changes.reduce<Staff>((before, one) => changeStaff(before, one), staff);
  const { agents, seats } = staff;
  if (change.kind === 'putSeat') return { agents, seats: replace(seats, change.seat) };
  if (change.kind === 'removeAgent') return { agents: agents.filter(({ id }) => id !== change.id), seats };
  const before = agents.find(({ id }) => id === change.agent.id);
  const pinHash = change.agent.pinHash ?? before?.pinHash ?? '';
  const changed = replace(agents, { ...change.agent, pinHash });
  return { agents: changed.map(withLowerCaseAccount), seats };
}
