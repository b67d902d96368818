/** Who in the panel sits at which seat, and for whom. Pure. */
import type { CallHandlers } from '../../../cluster/store/cdr/cdr-read-port.js';
import { isInScope, type CallerScope } from '../../auth/model/roles.js';
import type { Directory } from '../directory.js';
import type { LivePicture, PictureCall, PictureSeat } from '../site-snapshot.js';

type CallTaker = Directory['callTakers'][number];

/** @param account its name, in lower case as all are. @returns undefined for an account that is no call-taker's */
export function findCallTaker({ callTakers }: Directory, account: string): CallTaker | undefined {
  // The telephony document has it as somebody has typed it.
  return callTakers.find((one) => one.account?.toLowerCase() === account);
}

export function findOwnSeat(
  directory: Directory,
  { seats }: Pick<LivePicture, 'seats'>,
  account: string,
): PictureSeat | undefined {
  const own = findCallTaker(directory, account);
  const taken = seats.filter(({ callTakerId }) => callTakerId === own?.id);
  // The call at a phone that has died ends later than she logs in at another.
  return taken.find(({ isLeaving }) => !isLeaving) ?? taken[0];
}

/** People and phones of the departments: what they dial themselves is in no queue, and belongs to no department. */
export function handlersOf({ callTakers, seats }: Directory, scope: CallerScope): CallHandlers {
  const areOf = (all: Directory['callTakers'] | Directory['seats']): readonly string[] =>
    all.filter(({ departments }) => departments.some((id) => isInScope(scope, id))).map(({ id }) => id);
  return { callTakers: areOf(callTakers), seats: areOf(seats) };
}

/** Somebody else answers calls there, or does as soon as the one that he writes up is done. */
export function isWorkedAt(
  { seats }: Pick<LivePicture, 'seats'>,
  seatId: string,
  callTakerId: string,
): boolean {
  const seat = seats.find((one) => one.seatId === seatId);
  const by = seat?.callTakerId ?? callTakerId;
  return by !== callTakerId && seat?.state !== 'notReady';
}

/** It talks with the seat, or rings there. */
export function isAtSeat(
  { caller, other, ringingSeatIds }: PictureCall,
  seatId: string | undefined,
): boolean {
  if (seatId === undefined) return false;
  return caller.seatId === seatId || other?.seatId === seatId || ringingSeatIds.includes(seatId);
}
