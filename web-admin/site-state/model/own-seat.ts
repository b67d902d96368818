/** Links panel accounts to agents and seats. Pure. */
import type { Directory } from '#appliance/business/base/directory.js';
import { findAgent } from '#appliance/business/base/model/directory-lookups.js';
import { lookupBy } from '#cluster/base/lookup-by.js';
import type { SiteSnapshot, SnapshotCall, SnapshotSeat } from '../site-snapshot.js';

export const seatsOfAgent = lookupBy<SnapshotSeat, string | null | undefined>(({ agentId }) => [agentId]);

/** Finds the calls that are connected to a seat or ringing there. */
export const callsAtSeat = lookupBy(
  ({ caller, other, ringingSeatIds }: SnapshotCall): readonly (string | undefined)[] =>
    [caller.seatId, other?.seatId, ...ringingSeatIds].filter((seatId) => seatId !== undefined),
);

export function findOwnSeat(
  directory: Directory,
  { seats }: Pick<SiteSnapshot, 'seats'>,
  account: string,
): SnapshotSeat | undefined {
  const own = findAgent(directory, account);
  const taken = seatsOfAgent(seats, own?.id);
  // The agent may log in at another phone before the call at a failed phone has ended.
  return taken.find(({ isLeaving }) => !isLeaving) ?? taken[0];
}

/** Returns true if another agent is taking calls at the seat, or will again after wrap-up. */
export function isOccupiedByOther(
  { seats }: Pick<SiteSnapshot, 'seats'>,
  seatId: string,
  agentId: string,
): boolean {
  const seat = seats.find((one) => one.seatId === seatId);
  const by = seat?.agentId ?? agentId;
  return by !== agentId && seat?.state !== 'notReady';
}

/** Returns true if the call is connected to the seat or ringing there. */
export function isAtSeat(
  { caller, other, ringingSeatIds }: SnapshotCall,
  seatId: string | undefined,
): boolean {
  if (seatId === undefined) return false;
  return caller.seatId === seatId || other?.seatId === seatId || ringingSeatIds.includes(seatId);
}

/** An agent may log in at another phone before the call at a failed phone has ended. The new seat is returned. */
export function findSeatOf(seats: readonly SnapshotSeat[], agentId: string): SnapshotSeat | undefined {
  const taken = seats.filter((seat) => seat.agentId === agentId);
  return taken.find(({ isLeaving }) => !isLeaving) ?? taken[0];
}

/** Returns the call in which the seat is a party, preferring a conversation to a call that it has put on hold. */
export function findSeatCall(calls: readonly SnapshotCall[], seatId: string): SnapshotCall | undefined {
  const own = calls.filter(({ caller, other }) => caller.seatId === seatId || other?.seatId === seatId);
  return own.find(({ state }) => state === 'talking') ?? own[0];
}
