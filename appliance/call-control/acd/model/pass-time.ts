/** What the clock does to calls that wait. All deadlines are wall-clock times: a partner goes on with them. */
import type { DispatchDraft } from './dispatch-draft.js';
import type { DepartmentSettings, DispatchSettings } from './dispatch-settings.js';
import type { DispatchState } from './dispatch-types.js';
import { estimateWait } from './estimate-wait.js';
import { isAnotherFree } from './offer-calls.js';
import { ringsSince, type EmergencyMark, type QueueEntry } from './queue-entry.js';
import { positionOf } from './queue-order.js';
import { isAtWork } from './seat.js';

/** A day later nobody knows any more why he is called. */
const CALLBACK_MS_MAX = 86_400_000;
/**
 * A phone that has lost its connection, or a process that has just begun, may have a seat for the emergency by then. Less than the
 * time for which an unreachable phone is passed over (`FOR_NOW_MS`): offered again and again in vain, it would count as ringing.
 */
const UNRUNG_MS_MAX = 800;

/** The clock of a caller of the partner's runs there. */
export function passTime(draft: DispatchDraft, entry: QueueEntry): void {
  if (!draft.isOurs(entry)) return;
  const rung = passRing(draft, isStranded(draft, entry) ? moveStranded(draft, entry) : entry);
  if (rung.emergency === undefined) passWait(draft, rung);
}

/** Another routing is active since it came. */
function isStranded({ settings }: DispatchDraft, { departmentId }: QueueEntry): boolean {
  const { departments, strandedTo } = settings;
  return departments[departmentId] === undefined && departments[strandedTo] !== undefined;
}

function moveStranded(draft: DispatchDraft, entry: QueueEntry): QueueEntry {
  const { callId, departmentId: from } = entry;
  const to = draft.settings.strandedTo;
  draft.effects.push({ kind: 'overflowed', callId, from, to });
  return draft.put(entry, { departmentId: to, enteredWallMs: draft.nowWallMs, passedOver: {} });
}

function passRing(draft: DispatchDraft, entry: QueueEntry): QueueEntry {
  const { offer } = entry;
  const isDue = offer?.deadlineWallMs !== undefined && offer.deadlineWallMs <= draft.nowWallMs;
  if (!isDue) return entry;
  if (entry.emergency !== undefined) {
    // It rings everywhere from now on, there as well; but the next one shall not ring first where perhaps nobody sits.
    for (const seatId of offer.seatIds) draft.noteOutcome(seatId, 'noAnswer');
    return draft.put(entry, { offer: { ...offer, deadlineWallMs: undefined } });
  }
  const hasOther = draft.departmentOf(entry)?.strategy !== 'ringAll' && isAnotherFree(draft, entry);
  // Silence would help nobody who waits on the line; who is to be called back leaves the phone to others for a while.
  if (!hasOther && entry.callback === undefined) return entry;
  let passed = entry;
  for (const seatId of offer.seatIds) {
    passed = draft.passOver(draft.withdraw(passed, seatId, 'noAnswer'), seatId);
    // Taken out, the only one that could answer would leave everybody waiting in vain.
    if (hasOther) draft.noteOutcome(seatId, 'noAnswer');
  }
  return passed;
}

/** Somebody may answer in this moment; who has not in the time of one ring is perhaps not there. */
function isRungFor({ offer }: QueueEntry, nowWallMs: number): boolean {
  return offer !== undefined && (offer.deadlineWallMs ?? Infinity) > nowWallMs;
}

/** After the seats were offered: whether any can ring for it decides how long the outside line waits. */
export function passEmergency(draft: DispatchDraft, entry: QueueEntry): void {
  if (entry.emergency === undefined || !draft.isOurs(entry)) return;
  const emergency = noteUnrung(draft, entry, entry.emergency);
  if (emergency.isOutsideRung || draft.nowWallMs < outsideDueOf(entry, emergency, draft.settings)) return;
  draft.put(entry, { emergency: { ...emergency, isOutsideRung: true } });
  draft.effects.push({ kind: 'ringOutside', callId: entry.callId });
}

/** In a takeover the seats may not be known yet. */
function noteUnrung(draft: DispatchDraft, entry: QueueEntry, emergency: EmergencyMark): EmergencyMark {
  const isUnrung = entry.offer === undefined && !draft.isTakingOver;
  if (isUnrung === (emergency.unrungSinceWallMs !== undefined)) return emergency;
  const noted = { ...emergency, unrungSinceWallMs: isUnrung ? draft.nowWallMs : undefined };
  draft.put(entry, { emergency: noted });
  return noted;
}

/** When the outside line is to ring. */
function outsideDueOf(
  entry: QueueEntry,
  emergency: EmergencyMark,
  { emergencyOutsideAfterMs }: DispatchSettings,
): number {
  const { unrungSinceWallMs = Infinity, outsideAgainWallMs = 0 } = emergency;
  const sinceWallMs = ringsSince(emergency, entry);
  const unrungWallMs = Math.max(sinceWallMs, unrungSinceWallMs) + UNRUNG_MS_MAX;
  return Math.max(Math.min(sinceWallMs + emergencyOutsideAfterMs, unrungWallMs), outsideAgainWallMs);
}

function passWait(draft: DispatchDraft, entry: QueueEntry): void {
  const department = draft.departmentOf(entry);
  if (department === undefined) return;
  if (entry.callback !== undefined) {
    passCallback(draft, entry);
    return;
  }
  const { callId, enteredWallMs, isCallbackOffered } = entry;
  const waitedMs = draft.nowWallMs - enteredWallMs;
  if (waitedMs >= department.maxWaitMs && !isRungFor(entry, draft.nowWallMs)) {
    overflow(draft, draft.withdrawAll(entry, 'noAnswer'), department);
    return;
  }
  const { callbackAfterMs = Infinity } = department;
  if (waitedMs < callbackAfterMs || isCallbackOffered) return;
  draft.put(entry, { isCallbackOffered: true });
  draft.effects.push({ kind: 'offerCallback', callId });
}

function passCallback(draft: DispatchDraft, entry: QueueEntry): void {
  const { callId, offer } = entry;
  if (draft.nowWallMs < callbackEndOf(entry) || offer !== undefined) return;
  draft.entries.delete(callId);
  draft.effects.push({ kind: 'expired', callId });
}

/** Nobody calls him before he is due: on a weekend he would have lost his place before its turn. */
function callbackEndOf({ arrivedWallMs, callback }: QueueEntry): number {
  return Math.max(arrivedWallMs, callback?.dueWallMs ?? 0) + CALLBACK_MS_MAX;
}

function overflow(
  draft: DispatchDraft,
  entry: QueueEntry,
  { departmentId, overflowTo }: DepartmentSettings,
): void {
  const { callId } = entry;
  if (overflowTo === undefined) {
    draft.entries.delete(callId);
    draft.effects.push({ kind: 'expired', callId });
    return;
  }
  // He has waited long enough for somebody in particular.
  draft.put(entry, { departmentId: overflowTo, skills: [], enteredWallMs: draft.nowWallMs, passedOver: {} });
  draft.effects.push({ kind: 'overflowed', callId, from: departmentId, to: overflowTo });
}

/** Where it stands, and how long it may take. */
export function announcePlace(draft: DispatchDraft, entry: QueueEntry): void {
  if (!draft.isOurs(entry) || entry.callback !== undefined) return;
  const everyMs = draft.departmentOf(entry)?.announceEveryMs;
  if (everyMs === undefined || isRungFor(entry, draft.nowWallMs) || entry.emergency !== undefined) return;
  if (draft.nowWallMs - (entry.announcedWallMs ?? entry.enteredWallMs) < everyMs) return;
  const { callId, departmentId } = entry;
  const position = positionOf(entry, draft.inOrder());
  const seats = draft.seats
    .values()
    .filter(({ state, departmentIds }) => isAtWork(state) && departmentIds.includes(departmentId));
  const times = draft.handling[departmentId] ?? { meanMs: undefined };
  const estimateMs = estimateWait(position, seats.length, times);
  draft.put(entry, { announcedWallMs: draft.nowWallMs });
  draft.effects.push({ kind: 'announce', callId, position, estimateMs });
}

/** When a `tick` is due at the latest; undefined while nothing depends on time. */
export function nextDispatchDeadline(state: DispatchState, nowWallMs: number): number | undefined {
  const asked = Object.values(state.asked).map(({ untilWallMs }) => untilWallMs);
  const deadlines = Object.values(state.entries)
    .flatMap((entry) => deadlinesOf(entry, state))
    .concat(asked)
    // What is due and could not be done waits for a seat, not for time.
    .filter((deadlineWallMs) => deadlineWallMs > nowWallMs);
  return deadlines.length === 0 ? undefined : Math.min(...deadlines);
}

function deadlinesOf(entry: QueueEntry, { node, settings }: DispatchState): number[] {
  const { offer, emergency, passedOver } = entry;
  const ring = offer?.deadlineWallMs === undefined ? [] : [offer.deadlineWallMs];
  const seats = Object.values(passedOver);
  // Our seats may ring for him again; the rest of his time runs at the partner.
  if (entry.mediaNode !== node) return emergency === undefined ? [...seats, ...dueOf(entry)] : [];
  if (emergency !== undefined) {
    const ringAllWallMs = ringsSince(emergency, entry) + settings.emergencyRingAllAfterMs;
    return [...ring, ...seats, ...dueOf(entry), ringAllWallMs, outsideDueOf(entry, emergency, settings)];
  }
  const department = settings.departments[entry.departmentId];
  return department === undefined ? ring : [...ring, ...seats, ...waitDeadlines(entry, department)];
}

function dueOf({ callback }: QueueEntry): number[] {
  return callback === undefined ? [] : [callback.dueWallMs];
}

/** Those that have passed do not matter. */
function waitDeadlines(entry: QueueEntry, department: DepartmentSettings): number[] {
  const { enteredWallMs, announcedWallMs } = entry;
  if (entry.callback !== undefined) return [...dueOf(entry), callbackEndOf(entry)];
  const { maxWaitMs, callbackAfterMs, announceEveryMs } = department;
  const callback = callbackAfterMs === undefined ? [] : [enteredWallMs + callbackAfterMs];
  const announce =
    announceEveryMs === undefined ? [] : [(announcedWallMs ?? enteredWallMs) + announceEveryMs];
  return [enteredWallMs + maxWaitMs, ...callback, ...announce];
}
