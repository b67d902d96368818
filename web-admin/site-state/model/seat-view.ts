/** Selects what an agent's workspace needs of the site snapshot. Pure. */
import type { SiteSnapshot, SnapshotCall } from '../site-snapshot.js';
import { isAtSeat } from './own-seat.js';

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
  const own = snapshot.seats.filter((seat) => seat.agentId === agentId);
  if (own.length === 0) return { ...snapshot, calls: [] };
  // A seat still names a call that it has transferred, or in which it is a guest.
  const calls = snapshot.calls.filter((call) =>
    own.some(({ seatId, callId }) => isAtSeat(call, seatId) || call.callId === callId),
  );
  const seatIds = new Set(calls.flatMap(seatIdsIn));
  const seats = snapshot.seats.filter((seat) => own.includes(seat) || seatIds.has(seat.seatId));
  return { ...snapshot, calls, seats };
}
