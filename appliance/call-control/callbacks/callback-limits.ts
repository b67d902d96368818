/**
 * Limits the callback requests that outsiders can put into the queue (ADR 91). Every dispatch step visits the whole
 * queue, so an unlimited number of them would stall call control. Each kind has a limit of its own, so that a flood of one
 * kind leaves room for the others.
 */
import type { Callback, QueueEntry } from '../acd/model/queue-entry.js';

/** The most requests of each kind in the queues of both nodes together. */
export const CALLBACKS_MAX = {
  /** A call to an emergency number was abandoned. */
  oneRing: 100,
  /** A call was abandoned after it had become an emergency in any other way. */
  abandoned: 100,
  /** Either of the above is waiting for a user, because its number is forbidden or did not answer. */
  unreached: 100,
  /** An emergency in a chat or an SMS. */
  written: 100,
  /** An ordinary caller asked for it or left a message. */
  ordinary: 500,
  /** A call was dropped or rejected. A dropped call is queued even above this, since an outsider cannot cause it. */
  lost: 500,
} as const;

export type LimitedKind = keyof typeof CALLBACKS_MAX;

/** @param trigger What made the call an emergency; undefined for an ordinary call. */
export function limitedKindOf(
  { reason, isGivenUp }: Pick<Callback, 'reason' | 'isGivenUp'>,
  trigger: string | undefined,
): LimitedKind {
  if (reason === 'lost') return 'lost';
  if (reason === 'requested') return trigger === undefined ? 'ordinary' : 'written';
  if (isGivenUp === true) return 'unreached';
  return trigger?.startsWith('number') === true ? 'oneRing' : 'abandoned';
}

/** Whether the queue holds as many requests of this kind as it may. */
export function isFull(entries: Readonly<Record<string, QueueEntry>>, kind: LimitedKind): boolean {
  const queued = Object.values(entries).filter(
    ({ callback, emergency }) =>
      callback !== undefined && limitedKindOf(callback, emergency?.trigger) === kind,
  );
  return queued.length >= CALLBACKS_MAX[kind];
}
