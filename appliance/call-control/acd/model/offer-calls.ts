/** Which seats ring for a call that waits, in the order of the queue. */
import { chooseAllSeats, chooseEmergencySeat, chooseSeats, isOrdinarySeatFree } from './choose-seats.js';
import type { DispatchDraft } from './dispatch-draft.js';
import { ASKED_MS_MAX } from './partner-events.js';
import { isDue, ringsSince, type QueueEntry } from './queue-entry.js';
import { inOrder } from './queue-order.js';
import { isAtWork, isFree, type Seat } from './seat.js';

/** In order, each call as it is when its turn comes. */
export function offerCalls(draft: DispatchDraft): void {
  const entries = draft.entries.values();
  if (!entries.some((entry) => entry.emergency !== undefined || isWaiting(draft, entry))) return;
  const isAnybodyFree = !draft.isTakingOver && isOrdinarySeatFree(draft.quietSeats(), draft.countSpare());
  // Emergencies ring where ordinary calls may not. With nobody free there is no need to sort hundreds of the others.
  const some = entries.filter(
    (entry) => (entry.emergency !== undefined || isAnybodyFree) && isDue(entry, draft.nowWallMs),
  );
  for (const { callId } of inOrder(some, draft.settings.ageingMs, draft.nowWallMs)) {
    const entry = draft.entries.get(callId);
    if (entry?.emergency !== undefined) {
      // Its own node rings any seat, ours too.
      if (draft.isOurs(entry)) offerEmergency(draft, entry, ringsSince(entry.emergency, entry));
    } else if (entry !== undefined && isWaiting(draft, entry) && !offerOrdinary(draft, entry)) return;
  }
}

/** Where all ring, whoever becomes free rings too when others do already. */
function isWaiting(draft: DispatchDraft, entry: QueueEntry): boolean {
  const isTaken = entry.offer !== undefined && draft.departmentOf(entry)?.strategy !== 'ringAll';
  return !isTaken && !draft.asked.values().some(({ callId }) => callId === entry.callId);
}

/** @returns false when nobody is free for anybody */
function offerOrdinary(draft: DispatchDraft, entry: QueueEntry): boolean {
  const quiet = draft.quietSeats();
  const spare = draft.countSpare();
  if (!isOrdinarySeatFree(quiet, spare)) return false;
  const department = draft.departmentOf(entry);
  if (department === undefined) return true;
  const { strategy, ringMs } = department;
  const seats = chooseSeats({
    entry: withFoundSkills(draft, entry),
    seats: quiet,
    strategy,
    spare,
    nowWallMs: draft.nowWallMs,
  });
  if (draft.isOurs(entry)) ring(draft, entry, seats, ringMs);
  else for (const { seatId } of seats) ask(draft, entry.callId, seatId);
  return true;
}

/** Who needs what nobody can who is at work there would wait beside free seats, and be turned away. */
function withFoundSkills(draft: DispatchDraft, entry: QueueEntry): QueueEntry {
  if (entry.skills.length === 0) return entry;
  const there = draft.seats
    .values()
    .filter(({ state, departmentIds }) => isAtWork(state) && departmentIds.includes(entry.departmentId));
  const skills = entry.skills.filter((skill) => there.some((seat) => (seat.skills[skill] ?? 0) > 0));
  return { ...entry, skills };
}

function ring(draft: DispatchDraft, entry: QueueEntry, seats: readonly Seat[], ringMs: number): void {
  if (entry.offer === undefined) draft.ring(entry, seats, ringMs);
  else if (seats.length > 0) draft.addSeats(entry, entry.offer, seats);
}

/** Here or at the partner, which asks for a caller of ours as soon as nothing rings for him. */
export function isAnotherFree(draft: DispatchDraft, entry: QueueEntry): boolean {
  const strategy = draft.departmentOf(entry)?.strategy;
  if (strategy === undefined) return false;
  const [seats, spare] = [draft.quietSeatsInReach(), draft.countSpare()];
  const skilled = withFoundSkills(draft, entry);
  return chooseSeats({ entry: skilled, seats, strategy, spare, nowWallMs: draft.nowWallMs }).length > 0;
}

function ask(draft: DispatchDraft, callId: string, seatId: string): void {
  draft.asked.set(seatId, { callId, untilWallMs: draft.nowWallMs + ASKED_MS_MAX });
  draft.effects.push({ kind: 'askPartner', callId, seatId });
}

/**
 * One seat at once; everybody who is there when nobody is ready, or when that one has not answered in time. Who rings goes on
 * ringing.
 */
function offerEmergency(draft: DispatchDraft, entry: QueueEntry, sinceWallMs: number): void {
  const everywhereWallMs = sinceWallMs + draft.settings.emergencyRingAllAfterMs;
  const isFirst = draft.nowWallMs < everywhereWallMs;
  const ringing = (entry.offer?.seatIds ?? []).flatMap((one) => draft.seats.get(one) ?? []).filter(isFree);
  const seat = isFirst && !ringing.some(takesEmergencies) ? firstSeat(draft, entry, ringing) : undefined;
  if (seat !== undefined) addRinging(draft, entry, [seat], everywhereWallMs);
  else if (isFirst && ringing.length > 0) addRinging(draft, entry, [], everywhereWallMs);
  else addRinging(draft, entry, everybody(draft, entry), undefined);
}

/** @param ringing for it already, and ready */
function firstSeat(draft: DispatchDraft, entry: QueueEntry, ringing: readonly Seat[]): Seat | undefined {
  const { nowWallMs } = draft;
  const quiet = draft.quietSeats();
  const partners = draft.quietPartnerSeats();
  return (
    chooseEmergencySeat(entry, quiet.filter(takesEmergencies), nowWallMs) ??
    // Rung without asking (continuity.md, rule 19a): at worst it is busy, and the next one rings.
    chooseEmergencySeat(entry, partners.filter(takesEmergencies), nowWallMs) ??
    takeFromOrdinary(draft, entry) ??
    // Who has not learned to take emergencies is better than nobody.
    (ringing.length === 0 ? chooseEmergencySeat(entry, [...quiet, ...partners], nowWallMs) : undefined)
  );
}

/** Ordinary calls ring there no longer. */
function everybody(draft: DispatchDraft, entry: QueueEntry): readonly Seat[] {
  const urgent = draft.urgentSeats();
  const others = draft.seats.values().filter(({ seatId }) => !urgent.has(seatId));
  const seats = chooseAllSeats(entry, others, draft.nowWallMs);
  for (const { seatId } of seats) draft.makeWay(seatId);
  return seats;
}

/**
 * An emergency does not stop ringing anywhere by itself.
 * @param deadlineWallMs until then somebody has to answer, or it rings everywhere; undefined when it does
 */
function addRinging(
  draft: DispatchDraft,
  entry: QueueEntry,
  more: readonly Seat[],
  deadlineWallMs: number | undefined,
): void {
  const { offer } = entry;
  if (offer === undefined)
    draft.ring(entry, more, deadlineWallMs === undefined ? undefined : deadlineWallMs - draft.nowWallMs);
  else if (more.length > 0 || offer.deadlineWallMs !== deadlineWallMs)
    draft.addSeats(entry, { ...offer, deadlineWallMs }, more);
}

/** A seat that rings for an ordinary call: the one of the call that would be served last. */
function takeFromOrdinary(draft: DispatchDraft, entry: QueueEntry): Seat | undefined {
  const urgent = draft.urgentSeats();
  const ordinary = draft.inOrder().reverse();
  // The partner stops its own when it hears of the emergency: until then the phone may be busy.
  for (const other of [...ordinary.filter((one) => draft.isOurs(one)), ...ordinary]) {
    if (other.emergency !== undefined) continue;
    const seatId = other.offer?.seatIds.find(
      (one) =>
        isEmergencySeat(draft, one) && !urgent.has(one) && (entry.passedOver[one] ?? 0) <= draft.nowWallMs,
    );
    if (seatId === undefined) continue;
    draft.makeWay(seatId);
    return draft.seats.get(seatId);
  }
  return undefined;
}

function takesEmergencies(seat: Seat): boolean {
  return seat.takesEmergencies;
}

function isEmergencySeat(draft: DispatchDraft, seatId: string): boolean {
  return draft.seats.get(seatId)?.takesEmergencies === true;
}
