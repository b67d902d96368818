/**
 * Leaves unchanged seats out of a snapshot, of which they are most: 30 kB for 110 agents. The reader names the revision
 * that it has.
 */
import { createHash } from 'node:crypto';
import type { ControlSnapshot } from './call-control-status.js';

interface Seats {
  readonly seats: readonly object[];
  readonly seatsRevision: string;
}

export function omitKnownSeats<T extends Seats>(snapshot: T, knownSeats: string | undefined): T {
  return knownSeats !== undefined && knownSeats === snapshot.seatsRevision
    ? { ...snapshot, seats: [] }
    : snapshot;
}

/** Returns the seat fields of a new snapshot. A hash, unlike a counter, stays valid when call control restarts. */
export function describeSeats<Seat extends object>(
  seats: readonly Seat[],
  knownSeats: string | undefined,
): { readonly seats: readonly Seat[]; readonly seatsRevision: string } {
  const seatsRevision = createHash('sha256').update(JSON.stringify(seats)).digest('base64url');
  return omitKnownSeats({ seats, seatsRevision }, knownSeats);
}

/** @param known The complete snapshot whose revision the request named. */
export function restoreKnownSeats(
  snapshot: ControlSnapshot,
  known: ControlSnapshot | undefined,
): ControlSnapshot {
  return known?.seatsRevision !== undefined && known.seatsRevision === snapshot.seatsRevision
    ? { ...snapshot, seats: known.seats }
    : snapshot;
}
