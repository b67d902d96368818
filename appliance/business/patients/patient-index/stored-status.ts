/**
 * How a row stores what is known of an appointment's state (docs/adr/0154). It is all in the one field `status`, so that the
 * next status that the HIS states ends a doubt, a deletion or a move. Pure.
 */
import { isDeepStrictEqual } from 'node:util';
import type { Appointment, Doubt } from '#cluster/contracts/patient.js';

export interface StoredStatus {
  /** `moved`: the HIS now has the appointment under the patient ID in `movedTo`. */
  readonly status?: Appointment['status'] | 'deleted' | 'moved';
  readonly doubt?: Doubt;
  readonly movedTo?: string;
  /** The patients who have had the appointment before, the first one first. */
  readonly formerPatientIds?: readonly string[];
  /** The status to which a readable message returns if it states none. */
  readonly statusBeforeDoubt?: StoredStatus['status'];
}

type Stated = StoredStatus & { readonly startWallMs?: number };

/** Whether the patient may still be expected. */
export function isPending({ status = 'booked' }: { readonly status?: string | undefined }): boolean {
  return ['booked', 'confirmed', 'unconfirmed'].includes(status);
}

/** The index dates the doubt when it stores it. */
export function unconfirmed(reason: Doubt['reason']) {
  return { status: 'unconfirmed', doubt: { reason, sinceWallMs: 0 } } as const;
}

/**
 * Returns what to store about the status besides what an event states, or undefined if the event changes nothing.
 * A doubt without a time says only that something was wrong, which reopens no closed appointment.
 */
export function decideStatus(
  stated: Stated,
  stored: StoredStatus | undefined,
  nowWallMs: number,
): StoredStatus | undefined {
  const earlier = stored?.status === 'unconfirmed' ? stored.doubt : undefined;
  const hasTime = stated.startWallMs !== undefined;
  if (stated.status === undefined && hasTime && earlier?.reason === 'unreadable')
    return { status: stored?.statusBeforeDoubt ?? 'unconfirmed' };
  if (stated.doubt === undefined) return {};
  if (!hasTime && (stored === undefined || !isPending(stored))) return undefined;
  const { reason, sinceWallMs } = stated.doubt;
  const isRestorable = reason === 'unreadable' && stored !== undefined;
  return {
    doubt: { reason, sinceWallMs: earlier?.sinceWallMs ?? (sinceWallMs > 0 ? sinceWallMs : nowWallMs) },
    ...(!isRestorable && { statusBeforeDoubt: 'unconfirmed' }),
    ...(isRestorable && earlier === undefined && { statusBeforeDoubt: stored.status ?? 'booked' }),
  };
}

/**
 * Compares a patient's own list with the index.
 * @param expected The coming appointments that the index had when the HIS was asked.
 * @returns What is in doubt, by ID.
 */
export function compareOwnList(
  listed: readonly { readonly id: string }[],
  expected: readonly Pick<Appointment, 'id' | 'status'>[],
  list: Readonly<Record<'isPartial' | 'cancelsByDeleting', boolean>>,
): ReadonlyMap<string, StoredStatus> {
  const found = new Map<string, StoredStatus>();
  for (const { id, status } of expected.filter(isPending)) {
    if (listed.some((one) => one.id === id)) continue;
    if (list.cancelsByDeleting && !list.isPartial) found.set(id, { status: 'deleted' });
    else if (status !== 'unconfirmed') found.set(id, unconfirmed(list.isPartial ? 'unreadable' : 'missing'));
  }
  for (const one of listed)
    if (listed.some((other) => other.id === one.id && !isDeepStrictEqual(one, other)))
      found.set(one.id, unconfirmed('doubled'));
  return found;
}

/** Turns the fields of a row that has not moved into those of its appointment. */
export function settleStatus(stored: StoredStatus): object {
  const { status = 'booked', doubt, movedTo, formerPatientIds, statusBeforeDoubt, ...rest } = stored;
  if (status === 'deleted') return { ...rest, status: 'cancelled', isDeleted: true };
  return { ...rest, status, ...(status === 'unconfirmed' && { doubt }) };
}
