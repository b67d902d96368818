/** Selects what an agent's workspace needs of the site snapshot. Pure. */
import { lookupBy } from '#cluster/base/lookup-by.js';
import type { SiteSnapshot, SnapshotCall, SnapshotSeat } from '../site-snapshot.js';
import { callsAtSeat, seatsOfAgent } from './own-seat.js';

// Every change of the site builds a view for each agent, so a view must not scan all seats or calls.
const seatsWithId = lookupBy(({ seatId }: SnapshotSeat) => [seatId]);
const callsWithId = lookupBy(({ callId }: SnapshotCall) => [callId]);

function seatIdsIn({ caller, other, conference }: SnapshotCall): readonly string[] {
  const guests = conference?.guests.map(({ party }) => party) ?? [];
  return [caller, other, ...guests].flatMap((party) => party?.seatId ?? []);
}

/**
 * Keeps the agent's own seats and calls, and the seats of the colleagues in those calls. An agent who is not logged in
 * keeps all seats, to choose a phone from.
 * @param snapshot What the agent's account may see.
 */
export function seatViewOf(snapshot: SiteSnapshot, agentId: string | undefined): SiteSnapshot {
  const own = seatsOfAgent(snapshot.seats, agentId);
  if (own.length === 0) return { ...snapshot, calls: [] };
  const ownIds = own.map(({ seatId }) => seatId);
  // A seat still names a call that it has transferred, or in which it is a guest.
  const callIds = [...own, ...callsAtSeat(snapshot.calls, ...ownIds)].flatMap(({ callId }) => callId ?? []);
  const calls = callsWithId(snapshot.calls, ...callIds);
  const seats = seatsWithId(snapshot.seats, ...ownIds, ...calls.flatMap(seatIdsIn));
  return { ...snapshot, calls, seats };
}
