/**
 * Chooses which of the seats that are not ringing should ring for a call. Pure; the order of the input does not matter.
 */
import type { DispatchStrategy } from './dispatch-settings.js';
import { isAnswering, type QueueEntry } from './queue-entry.js';
import { isAtWork, isFree, type Seat } from './seat.js';

/** Whether the seat has all required skills. Not applied to emergencies. */
function isSkilled(seat: Seat, entry: QueueEntry): boolean {
  return entry.skills.every((skill) => (seat.skills[skill] ?? 0) > 0);
}

function skillOf(seat: Seat, entry: QueueEntry): number {
  return entry.skills.reduce((sum, skill) => sum + (seat.skills[skill] ?? 0), 0);
}

function compareSeats(a: Seat, b: Seat, entry: QueueEntry, strategy: DispatchStrategy): number {
  const bySkill = skillOf(b, entry) - skillOf(a, entry);
  if (bySkill !== 0) return bySkill;
  if (strategy === 'fewestCalls' && a.callsTaken !== b.callsTaken) return a.callsTaken - b.callsTaken;
  if (a.idleSinceWallMs !== b.idleSinceWallMs) return a.idleSinceWallMs - b.idleSinceWallMs;
  return a.seatId < b.seatId ? -1 : 1;
}

export interface Choice {
  readonly entry: QueueEntry;
  /** Seats that are not ringing. */
  readonly seats: readonly Seat[];
  readonly strategy: DispatchStrategy;
  /** How many emergency-capable seats may ring for ordinary calls. */
  readonly spare: number;
  readonly nowWallMs: number;
}

/** A smaller team cannot spare a second seat. */
const EXTRA_RESERVE_SEATS_MIN = 10;
const EXTRA_RESERVE_EMERGENCIES_MIN = 3;

/**
 * Reserves one more seat during a wave of emergencies (ADR 163). An emergency waits if it arrives before the seat that the last
 * one took has been replaced, and the chance of that is about the share of the seats that are in emergencies.
 */
export function countExtraReserve(seats: readonly Seat[]): number {
  const inEmergency = seats.filter(({ isInEmergency }) => isInEmergency === true).length;
  if (inEmergency < EXTRA_RESERVE_EMERGENCIES_MIN) return 0;
  const team = seats.filter((seat) => seat.takesEmergencies && seat.isReachable && isAtWork(seat.state));
  return Number(team.length >= EXTRA_RESERVE_SEATS_MIN);
}

/** Counts the free emergency seats beyond the reserve. */
export function countSpare(seats: readonly Seat[], reserve: number): number {
  const free = seats.filter((seat) => isFree(seat) && seat.takesEmergencies);
  return Math.max(0, free.length - reserve);
}

/** Returns the seats that can be offered an ordinary call now. */
export function listOrdinarySeats(seats: readonly Seat[], spare: number): readonly Seat[] {
  return seats.filter((seat) => isFree(seat) && (!seat.takesEmergencies || spare > 0));
}

/**
 * Chooses seats for an ordinary call.
 * @returns All eligible seats with `ringAll`, otherwise one; none if the call must wait.
 */
export function chooseSeats({ entry, seats, strategy, spare, nowWallMs }: Choice): readonly Seat[] {
  const fitting = seats.filter(
    (seat) =>
      isFree(seat) &&
      seat.departmentIds.includes(entry.departmentId) &&
      isSkilled(seat, entry) &&
      isAnswering(entry, seat.seatId, nowWallMs),
  );
  const others = fitting.filter((seat) => !seat.takesEmergencies);
  const order = (some: readonly Seat[]): Seat[] =>
    [...some].sort((a, b) => compareSeats(a, b, entry, strategy));
  const reserved = order(fitting.filter((seat) => seat.takesEmergencies)).slice(0, spare);
  const all = order([...others, ...reserved]);
  return strategy === 'ringAll' ? all : all.slice(0, 1);
}

/** Chooses the longest-idle free seat for an emergency. */
export function chooseEmergencySeat(
  entry: QueueEntry,
  seats: readonly Seat[],
  nowWallMs: number,
): Seat | undefined {
  return seats
    .filter((seat) => isFree(seat) && isAnswering(entry, seat.seatId, nowWallMs))
    .sort((a, b) => compareSeats(a, b, entry, 'longestIdle'))[0];
}

/** Chooses seats for an unanswered emergency: every reachable, logged-in seat that is not in a call, ready or not. */
export function chooseAllSeats(
  entry: QueueEntry,
  seats: readonly Seat[],
  nowWallMs: number,
): readonly Seat[] {
  return seats.filter(
    (seat) =>
      seat.isReachable &&
      (seat.state === 'ready' || seat.state === 'notReady' || seat.state === 'wrapUp') &&
      isAnswering(entry, seat.seatId, nowWallMs),
  );
}
