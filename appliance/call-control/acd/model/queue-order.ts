/**
 * The queue order, which is the same across all departments and both nodes:
 *
 * 1. Emergencies: callers on the line, then callbacks to calls that were cut off, then all other emergency callbacks.
 *    In each group the longest-standing is first.
 * 2. Priority, which grows by one for each `ageingMs` of waiting.
 * 3. Arrival time, with ties broken by ID so that both nodes agree.
 *
 * Starvation bound: once a call of priority p has waited (q - p) * ageingMs, no call of priority q that arrives later
 * is served before it.
 */
import { rankOf, type QueueEntry } from './queue-entry.js';

/** A patient who has asked for an emergency callback goes ahead of the calls that were abandoned up to this long before. */
const REQUEST_LEAD_MS = 600_000;

export function effectivePriority(entry: QueueEntry, ageingMs: number, nowWallMs: number): number {
  const waitedMs = Math.max(0, nowWallMs - entry.arrivedWallMs);
  return entry.priority + Math.floor(waitedMs / ageingMs);
}

function compareEmergency(a: QueueEntry, b: QueueEntry): number {
  return rankOf(a) - rankOf(b) || urgentSinceOf(a) - urgentSinceOf(b);
}

function urgentSinceOf({ emergency, callback }: QueueEntry): number {
  if (emergency === undefined) return 0;
  return emergency.sinceWallMs - (callback?.reason === 'requested' ? REQUEST_LEAD_MS : 0);
}

/** Negative when `a` goes first. */
export function compareEntries(a: QueueEntry, b: QueueEntry, ageingMs: number, nowWallMs: number): number {
  const byEmergency = compareEmergency(a, b);
  if (byEmergency !== 0) return byEmergency;
  const isOrdinary = a.emergency === undefined;
  const byPriority = isOrdinary
    ? effectivePriority(b, ageingMs, nowWallMs) - effectivePriority(a, ageingMs, nowWallMs)
    : 0;
  if (byPriority !== 0) return byPriority;
  if (a.arrivedWallMs !== b.arrivedWallMs) return a.arrivedWallMs - b.arrivedWallMs;
  return a.callId < b.callId ? -1 : 1;
}

/** Returns the entries sorted from first to last. */
export function inOrder(entries: Iterable<QueueEntry>, ageingMs: number, nowWallMs: number): QueueEntry[] {
  return [...entries].sort((a, b) => compareEntries(a, b, ageingMs, nowWallMs));
}

/**
 * Returns the 1-based position within the department, as announced to the caller. Abandoned callbacks are not counted.
 */
export function positionOf(entry: QueueEntry, order: readonly QueueEntry[]): number {
  const ahead = order.filter(
    ({ departmentId, callback }) => departmentId === entry.departmentId && callback?.isGivenUp !== true,
  );
  return ahead.findIndex(({ callId }) => callId === entry.callId) + 1;
}
