/** Decides which appointment an SIU message is about, and whose it is. Pure. */
import type { Appointment } from '#cluster/contracts/patient.js';
import { UnmatchedError } from '../connectors/his-adapter.js';
import { isPending, type StoredStatus } from './stored-status.js';

/** `placerId` is SCH-1. */
export type Booking = Pick<Appointment, 'id'> &
  Partial<Omit<Appointment, 'status'>> &
  StoredStatus & { readonly placerId?: string };

export const isHeld = (booking: Booking): boolean => isPending(booking);
const hasOnlyPlacerId = ({ id, placerId }: Booking): boolean => id === placerId;

function findByPlacerId(own: Booking, all: readonly Booking[]): readonly string[] {
  if (!hasOnlyPlacerId(own)) return [];
  return [
    ...new Set(all.filter((one) => one.placerId === own.id && !hasOnlyPlacerId(one)).map(({ id }) => id)),
  ];
}

/** Returns the ID that a row is shown under. Its SCH-2 may have arrived in a later message. */
export function fullIdOf(own: Booking, all: readonly Booking[]): string {
  return findByPlacerId(own, all)[0] ?? own.id;
}

/** Whether a change could hit the wrong appointment, or miss one whose IDs cannot be compared with its own. */
export function isInDoubt(stated: Booking, stored: readonly Booking[], wallMs: number): boolean {
  const { length } = findByPlacerId(stated, stored);
  if (length > 0) return length > 1;
  const same = stored.find(({ id }) => id === stated.id);
  if (same !== undefined) return hasOnlyPlacerId(stated) && (same.placerId ?? same.id) !== same.id;
  return listIncomparable(stated, stored, wallMs).length > 0;
}

function listIncomparable(stated: Booking, stored: readonly Booking[], wallMs: number): readonly Booking[] {
  return stored
    .filter((one) => isHeld(one) && (one.startWallMs ?? 0) > wallMs)
    .filter((one) =>
      one.placerId === undefined
        ? hasOnlyPlacerId(stated)
        : hasOnlyPlacerId(one) && stated.placerId === undefined,
    );
}

/** Returns every appointment that a message may be about. */
export function listCandidates(
  stated: Booking,
  stored: readonly Booking[],
  wallMs: number,
  isNew: boolean,
): readonly Booking[] {
  const ids = [stated.id, ...findByPlacerId(stated, stored)];
  const named = stored.filter(({ id }) => ids.includes(id));
  return named.length > 0 || isNew ? named : listIncomparable(stated, stored, wallMs);
}

/**
 * Whether a message takes over the appointment that another patient holds under its ID. Some systems reuse IDs, so a
 * new booking never does.
 * @throws UnmatchedError
 */
export function isMove(stated: Booking, held: Booking, isNew: boolean): boolean {
  if (!isNew && isHeld(stated)) return true;
  if (stated.startWallMs !== undefined && stated.startWallMs !== held.startWallMs) return false;
  throw new UnmatchedError(
    'SCH-2',
    'another patient has this appointment; move it with S14, or cancel it there',
  );
}
