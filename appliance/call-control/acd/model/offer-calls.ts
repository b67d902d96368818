/** Offers seats to waiting calls in queue order. */
import { lookupBy } from '#cluster/base/lookup-by.js';
import { isLiveEmergencyWaiting, offerCappedCallbacks } from './capped-callbacks.js';
import { chooseAllSeats, chooseEmergencySeat, chooseSeats, listOrdinarySeats } from './choose-seats.js';
import type { DispatchDraft } from './dispatch-draft.js';
import { PARTNER_OFFER_TIMEOUT_MS } from './partner-events.js';
import { isAnswering, isCapped, isDue, ringsSince, type QueueEntry } from './queue-entry.js';
import { inOrder } from './queue-order.js';
import { isAtWork, isFree, type Seat } from './seat.js';
import { chooseUnattendedPhones } from './unattended-phones.js';

interface FreeSeats {
  /** The seats that this node dispatches. */
  readonly own: readonly Seat[];
  /** Those, and the partner's if the nodes pool their seats. */
  readonly pooled: readonly Seat[];
  /** How many emergency seats ordinary calls may use. */
  readonly spare: number;
}

const seatsOfDepartment = lookupBy(({ departmentIds }: Seat) => departmentIds);

/** Processes the calls in queue order, re-reading each entry when its turn comes. */
export function offerCalls(draft: DispatchDraft): void {
  const stale = new Set(Object.keys(draft.deferred.record));
  offerInOrder(draft, stale);
  for (const callId of stale) draft.deferred.delete(callId);
}

/** @param stale The deferred calls. Those whose best seat is still the partner's are removed from it. */
function offerInOrder(draft: DispatchDraft, stale: Set<string>): void {
  const entries = draft.entries.values();
  if (!entries.some((entry) => entry.emergency !== undefined || isWaiting(draft, entry))) return;
  const listDue = (isIncluded: (entry: QueueEntry) => boolean): readonly QueueEntry[] => {
    const due = entries.filter((entry) => isIncluded(entry) && isDue(entry, draft.nowWallMs));
    return inOrder(due, draft.settings.ageingMs, draft.nowWallMs);
  };
  for (const { callId } of listDue((one) => one.emergency !== undefined && !isCapped(one))) {
    const entry = draft.entries.get(callId);
    // The node that owns an emergency rings any seat, including ours.
    if (entry?.emergency === undefined || !draft.isOurs(entry)) continue;
    if (!mustLeaveSeats(draft, entry, entry.emergency.sinceWallMs))
      offerEmergency(draft, entry, ringsSince(entry.emergency, entry));
  }
  offerCappedCallbacks(draft);
  if (draft.isTakingOver) return;
  let free = findFreeSeats(draft);
  // Hundreds of calls may wait for one department while others have free seats. They are neither sorted nor tried.
  const served = new Set(free.pooled.flatMap(({ departmentIds }) => departmentIds));
  for (const { callId } of listDue((one) => one.emergency === undefined && served.has(one.departmentId))) {
    if (free.own.length === 0) return;
    const entry = draft.entries.get(callId);
    if (entry === undefined || !isWaiting(draft, entry)) continue;
    const partnerSeat = findBetterPartnerSeat(draft, entry, free);
    if (partnerSeat !== undefined) stale.delete(callId);
    const isDeferred = partnerSeat !== undefined && deferToPartner(draft, callId, partnerSeat);
    if (isDeferred || offerOrdinary(draft, entry, free)) free = findFreeSeats(draft);
  }
}

function findFreeSeats(draft: DispatchDraft): FreeSeats {
  const spare = draft.countSpare();
  const own = listOrdinarySeats(draft.nonRingingSeats(), spare);
  const pooled = draft.isPooled ? listOrdinarySeats(draft.reachableNonRingingSeats(), spare) : own;
  return { own, pooled, spare };
}

/** Returns the best seat of the pair for an ordinary call, if the partner dispatches it. Ring-all has no best seat. */
function findBetterPartnerSeat(draft: DispatchDraft, entry: QueueEntry, free: FreeSeats): Seat | undefined {
  if (!draft.isPooled || draft.departmentOf(entry)?.strategy === 'ringAll') return undefined;
  const [best] = chooseAmong(draft, entry, free.pooled, free.spare);
  return best?.dispatchNode === draft.node ? undefined : best;
}

/**
 * Leaves a call to the partner, which makes the same choice and provides its seat. The two views may differ, or the
 * partner may have failed, so the call waits no longer than for the answer to an offer.
 * @returns Whether the call still waits.
 */
function deferToPartner(draft: DispatchDraft, callId: string, { seatId }: Seat): boolean {
  const known = draft.deferred.get(callId);
  if (known === undefined)
    draft.deferred.set(callId, { untilWallMs: draft.nowWallMs + PARTNER_OFFER_TIMEOUT_MS });
  else if (known.untilWallMs <= draft.nowWallMs) return false;
  draft.leftToPartner.set(callId, seatId);
  return true;
}

/**
 * Whether other emergencies need all the free emergency seats: earlier ones that are moving to this node or, for a
 * callback, any that is on the line.
 */
function mustLeaveSeats(draft: DispatchDraft, { offer, callback }: QueueEntry, sinceWallMs: number): boolean {
  if (callback !== undefined) return isLiveEmergencyWaiting(draft);
  const earlier = draft.awaited.filter((one) => one.sinceWallMs < sinceWallMs).length;
  if (earlier === 0 || offer !== undefined) return false;
  return draft.nonRingingSeats().filter((seat) => isFree(seat) && takesEmergencies(seat)).length <= earlier;
}

/** Whether the entry needs a seat. With ring-all, a seat that becomes free joins those already ringing. */
function isWaiting(draft: DispatchDraft, entry: QueueEntry): boolean {
  const isTaken = entry.offer !== undefined && draft.departmentOf(entry)?.strategy !== 'ringAll';
  return !isTaken && !draft.asked.values().some(({ callId }) => callId === entry.callId);
}

/**
 * Offers seats to an ordinary call.
 * @returns Whether any seat was offered.
 */
function offerOrdinary(draft: DispatchDraft, entry: QueueEntry, free: FreeSeats): boolean {
  const department = draft.departmentOf(entry);
  if (department === undefined) return false;
  const seats = chooseAmong(draft, entry, free.own, free.spare);
  if (draft.isOurs(entry)) ring(draft, entry, seats, department.ringMs);
  else for (const { seatId } of seats) offerToPartner(draft, entry.callId, seatId);
  return seats.length > 0;
}

function chooseAmong(
  draft: DispatchDraft,
  entry: QueueEntry,
  free: readonly Seat[],
  spare: number,
): readonly Seat[] {
  const seats = seatsOfDepartment(free, entry.departmentId);
  const strategy = draft.departmentOf(entry)?.strategy;
  if (strategy === undefined || seats.length === 0) return [];
  const skilled = withAvailableSkills(draft, entry);
  return chooseSeats({ entry: skilled, seats, strategy, spare, nowWallMs: draft.nowWallMs });
}

const skillsBySeats = new WeakMap<readonly Seat[], Map<string, ReadonlySet<string>>>();

/** Cached until a seat changes, because every caller who waits for a busy specialist asks at every event. */
function listAvailableSkills(seats: readonly Seat[], departmentId: string): ReadonlySet<string> {
  const known = skillsBySeats.get(seats) ?? new Map<string, ReadonlySet<string>>();
  const available =
    known.get(departmentId) ??
    new Set(
      seatsOfDepartment(seats, departmentId)
        .filter(({ state }) => isAtWork(state))
        .flatMap(({ skills }) => Object.keys(skills).filter((skill) => (skills[skill] ?? 0) > 0)),
    );
  skillsBySeats.set(seats, known.set(departmentId, available));
  return available;
}

/**
 * Drops required skills that no working agent of the department has. Otherwise the caller would time out while seats
 * are free.
 */
function withAvailableSkills(draft: DispatchDraft, entry: QueueEntry): QueueEntry {
  if (entry.skills.length === 0) return entry;
  const available = listAvailableSkills(draft.seats.values(), entry.departmentId);
  const skills = entry.skills.filter((skill) => available.has(skill));
  return { ...entry, skills };
}

function ring(draft: DispatchDraft, entry: QueueEntry, seats: readonly Seat[], ringMs: number): void {
  if (entry.offer === undefined) draft.ring(entry, seats, ringMs);
  else if (seats.length > 0) draft.addSeats(entry, entry.offer, seats);
}

/**
 * Whether another seat is free, here or on the partner, which offers its seat as soon as nothing rings for the caller.
 */
export function isAnotherFree(draft: DispatchDraft, entry: QueueEntry): boolean {
  return chooseAmong(draft, entry, draft.reachableNonRingingSeats(), draft.countSpare()).length > 0;
}

function offerToPartner(draft: DispatchDraft, callId: string, seatId: string): void {
  draft.asked.set(seatId, { callId, untilWallMs: draft.nowWallMs + PARTNER_OFFER_TIMEOUT_MS });
  draft.effects.push({ kind: 'offerSeatToPartner', callId, seatId });
}

/**
 * Rings one seat immediately. If no seat is ready or that one does not answer in time, rings all available seats. Seats
 * that are ringing keep ringing.
 */
function offerEmergency(draft: DispatchDraft, entry: QueueEntry, sinceWallMs: number): void {
  const everywhereWallMs = sinceWallMs + draft.settings.emergencyRingAllAfterMs;
  const isFirst = draft.nowWallMs < everywhereWallMs;
  const ringing = (entry.offer?.seatIds ?? [])
    .flatMap((one) => (isAnswering(entry, one, draft.nowWallMs) ? (draft.seats.get(one) ?? []) : []))
    .filter(isFree);
  const seat = isFirst && !ringing.some(takesEmergencies) ? firstSeat(draft, entry, ringing) : undefined;
  if (seat !== undefined) addRinging(draft, entry, [seat], everywhereWallMs);
  else if (isFirst && ringing.length > 0) addRinging(draft, entry, [], everywhereWallMs);
  else addRinging(draft, entry, allAvailableSeats(draft, entry), undefined);
}

/**
 * Chooses the first seat for an emergency.
 * @param ringing Ready seats that are already ringing for it.
 */
function firstSeat(draft: DispatchDraft, entry: QueueEntry, ringing: readonly Seat[]): Seat | undefined {
  const { nowWallMs } = draft;
  const nonRinging = draft.nonRingingSeats();
  const partners = draft.nonRingingPartnerSeats();
  const preferred = draft.isPooled ? [...nonRinging, ...partners] : nonRinging;
  const choose = (isSuitable: (seat: Seat) => boolean): Seat | undefined =>
    chooseEmergencySeat(entry, preferred.filter(isSuitable), nowWallMs) ??
    // The partner's seat is rung without asking (continuity rule 19a). At worst it is busy and the next seat rings.
    chooseEmergencySeat(entry, partners.filter(isSuitable), nowWallMs);
  return (
    choose((seat) => takesEmergencies(seat) && seat.isUnqualifiedForEmergencies !== true) ??
    choose(takesEmergencies) ??
    takeFromLessUrgent(draft, entry) ??
    // A seat that is not meant for emergencies is better than none.
    (ringing.length === 0 ? chooseEmergencySeat(entry, [...nonRinging, ...partners], nowWallMs) : undefined)
  );
}

/** Returns all available seats and withdraws their less urgent offers. */
function allAvailableSeats(draft: DispatchDraft, entry: QueueEntry): readonly Seat[] {
  const urgent = draft.urgentSeats(entry);
  const isKept = (seatId: string): boolean =>
    draft.entries.get(draft.asked.get(seatId)?.callId ?? '')?.emergency !== undefined;
  const others = draft.seats.values().filter(({ seatId }) => !urgent.has(seatId) && !isKept(seatId));
  const seats = [
    ...chooseAllSeats(entry, others, draft.nowWallMs),
    ...chooseUnattendedPhones(draft, entry, others),
  ];
  for (const { seatId } of seats) draft.preemptOffers(entry, seatId);
  return seats;
}

/**
 * Adds seats to an emergency's offer. An emergency never stops ringing a seat because of a timeout.
 * @param deadlineWallMs When to escalate to all seats; undefined if that has already happened.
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

/** Pre-empts a seat that is ringing for a less urgent call, choosing the call that is last in the queue. */
function takeFromLessUrgent(draft: DispatchDraft, entry: QueueEntry): Seat | undefined {
  const urgent = draft.urgentSeats(entry);
  const others = draft.inOrder().reverse();
  // Prefer local calls: the partner withdraws its offers only when it learns of the emergency, so its phone may still
  // be busy.
  for (const other of [...others.filter((one) => draft.isOurs(one)), ...others]) {
    const seatId = other.offer?.seatIds.find(
      (one) =>
        isEmergencySeat(draft, one) && !urgent.has(one) && (entry.skippedUntil[one] ?? 0) <= draft.nowWallMs,
    );
    if (seatId === undefined) continue;
    draft.preemptOffers(entry, seatId);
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
