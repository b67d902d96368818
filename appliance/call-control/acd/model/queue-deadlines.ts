/** Deadlines of queued calls. All are wall-clock times so that the partner can continue with them. */
import { anyAgentWallMsOf } from './capped-callbacks.js';
import type { DispatchDraft } from './dispatch-draft.js';
import type { DepartmentSettings, DispatchSettings } from './dispatch-settings.js';
import type { DispatchState } from './dispatch-types.js';
import { estimateWait } from './estimate-wait.js';
import { isAnotherFree } from './offer-calls.js';
import { isCapped, isLiveEmergency, ringsSince, type EmergencyMark, type QueueEntry } from './queue-entry.js';
import { positionOf } from './queue-order.js';
import { isAtWork } from './seat.js';
import { ASK_OTHERS_MS } from './unattended-phones.js';

/** A callback expires after a day, when the patient would no longer expect it. */
const CALLBACK_EXPIRY_MS = 86_400_000;
/**
 * How long an emergency waits when no seat can ring; a reconnecting phone or a starting process may provide one by
 * then. Shorter than the time for which an unreachable phone is skipped (`TRANSIENT_SKIP_MS`), because repeated failed offers
 * would otherwise count as ringing.
 */
const NO_SEAT_TIMEOUT_MS = 800;

/** Applies the deadlines of a local entry. The partner handles its own. */
export function applyDeadlines(draft: DispatchDraft, entry: QueueEntry): void {
  if (!draft.isOurs(entry)) return;
  const rung = applyRingTimeout(draft, isStranded(draft, entry) ? moveStranded(draft, entry) : entry);
  if (rung.emergency === undefined) applyWaitDeadlines(draft, rung);
}

/** Whether the entry's department was removed from the routing after the call arrived. */
function isStranded({ settings }: DispatchDraft, { departmentId }: QueueEntry): boolean {
  const { departments, strandedTo } = settings;
  return departments[departmentId] === undefined && departments[strandedTo] !== undefined;
}

function moveStranded(draft: DispatchDraft, entry: QueueEntry): QueueEntry {
  const { callId, departmentId: from } = entry;
  const to = draft.settings.strandedTo;
  draft.effects.push({ kind: 'overflowed', callId, from, to });
  return draft.put(entry, { departmentId: to, enteredWallMs: draft.nowWallMs, skippedUntil: {} });
}

function applyRingTimeout(draft: DispatchDraft, entry: QueueEntry): QueueEntry {
  const { offer } = entry;
  const isDue = offer?.deadlineWallMs !== undefined && offer.deadlineWallMs <= draft.nowWallMs;
  if (!isDue) return entry;
  if (entry.emergency !== undefined && !isCapped(entry)) {
    // The seat keeps ringing along with all others, but counts a miss so that the next emergency does not ring a
    // possibly empty seat first.
    for (const seatId of offer.seatIds) draft.noteOutcome(seatId, 'noAnswer');
    return draft.put(entry, { offer: { ...offer, deadlineWallMs: undefined } });
  }
  const hasOther =
    isCapped(entry) || (draft.departmentOf(entry)?.strategy !== 'ringAll' && isAnotherFree(draft, entry));
  // With no other seat free, keep ringing for a caller who is on the line. A callback releases the phone to other calls
  // for a while.
  if (!hasOther && entry.callback === undefined) return entry;
  let passed = entry;
  for (const seatId of offer.seatIds) {
    passed = draft.skipSeat(draft.withdraw(passed, seatId, 'noAnswer'), seatId);
    // Count a miss only if another seat is free; making the only seat not ready would leave all callers unserved.
    if (hasOther) draft.noteOutcome(seatId, 'noAnswer');
  }
  return passed;
}

/** Whether a seat is within its ring time and may answer at any moment. After that time the seat may be unattended. */
function isRungFor({ offer }: QueueEntry, nowWallMs: number): boolean {
  return offer !== undefined && (offer.deadlineWallMs ?? Infinity) > nowWallMs;
}

/**
 * Escalates an emergency to the external number when due. Runs after seats are offered, because the delay depends on
 * whether any seat is ringing. A callback has no caller to pass on.
 */
export function escalateEmergency(draft: DispatchDraft, entry: QueueEntry): void {
  if (entry.emergency === undefined || !isLiveEmergency(entry) || !draft.isOurs(entry)) return;
  const emergency = noteUnrung(draft, entry, entry.emergency);
  if (emergency.isExternalRinging || draft.nowWallMs < externalDueOf(entry, emergency, draft.settings))
    return;
  draft.put(entry, { emergency: { ...emergency, isExternalRinging: true } });
  draft.effects.push({ kind: 'ringExternal', callId: entry.callId });
}

/** Records since when no agent's phone has rung. This does not count during a takeover, when the seats may not be known yet. */
function noteUnrung(draft: DispatchDraft, entry: QueueEntry, emergency: EmergencyMark): EmergencyMark {
  const isRingingHere =
    entry.offer?.seatIds.some((id) => draft.seats.get(id)?.state !== 'loggedOut') === true;
  const isUnrung = !isRingingHere && emergency.agentsElsewhere !== 'free' && !draft.isTakingOver;
  if (isUnrung === (emergency.unrungSinceWallMs !== undefined)) return emergency;
  const noted = { ...emergency, unrungSinceWallMs: isUnrung ? draft.nowWallMs : undefined };
  draft.put(entry, { emergency: noted });
  return noted;
}

/** Returns when the external number should ring. */
function externalDueOf(
  entry: QueueEntry,
  emergency: EmergencyMark,
  { emergencyExternalAfterMs }: DispatchSettings,
): number {
  const { unrungSinceWallMs = Infinity, externalRetryWallMs = 0 } = emergency;
  const sinceWallMs = ringsSince(emergency, entry);
  const unrungWallMs = Math.max(sinceWallMs, unrungSinceWallMs) + NO_SEAT_TIMEOUT_MS;
  return Math.max(Math.min(sinceWallMs + emergencyExternalAfterMs, unrungWallMs), externalRetryWallMs);
}

function applyWaitDeadlines(draft: DispatchDraft, entry: QueueEntry): void {
  const department = draft.departmentOf(entry);
  if (department === undefined) return;
  if (entry.callback !== undefined) {
    applyCallbackExpiry(draft, entry);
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

function applyCallbackExpiry(draft: DispatchDraft, entry: QueueEntry): void {
  const { callId, offer } = entry;
  if (draft.nowWallMs < callbackEndOf(entry) || offer !== undefined) return;
  draft.entries.delete(callId);
  draft.effects.push({ kind: 'expired', callId });
}

/** Returns when a callback expires, counted from its due time so that it does not expire over a weekend. */
function callbackEndOf({ arrivedWallMs, callback }: QueueEntry): number {
  return Math.max(arrivedWallMs, callback?.dueWallMs ?? 0) + CALLBACK_EXPIRY_MS;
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
  // Drop the skill requirements, because the caller has waited long enough for a specialist.
  draft.put(entry, {
    departmentId: overflowTo,
    skills: [],
    enteredWallMs: draft.nowWallMs,
    skippedUntil: {},
  });
  draft.effects.push({ kind: 'overflowed', callId, from: departmentId, to: overflowTo });
}

/** Announces the queue position and estimated wait when due. */
export function announcePosition(draft: DispatchDraft, entry: QueueEntry): void {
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

/** Returns when the next `tick` is due; undefined if there is no deadline. */
export function nextDispatchDeadline(state: DispatchState, nowWallMs: number): number | undefined {
  let nextWallMs = Infinity;
  const consider = (wallMs: number): void => {
    // An action that is already overdue is waiting for a seat, not for time.
    if (wallMs > nowWallMs) nextWallMs = Math.min(nextWallMs, wallMs);
  };
  for (const entry of Object.values(state.entries))
    for (const wallMs of deadlinesOf(entry, state)) consider(wallMs);
  for (const { untilWallMs } of Object.values(state.asked)) consider(untilWallMs);
  for (const { untilWallMs } of Object.values(state.deferred)) consider(untilWallMs);
  return nextWallMs === Infinity ? undefined : nextWallMs;
}

function deadlinesOf(entry: QueueEntry, { node, settings }: DispatchState): number[] {
  const { offer, emergency, skippedUntil } = entry;
  const ring = offer?.deadlineWallMs === undefined ? [] : [offer.deadlineWallMs];
  const seats = Object.values(skippedUntil);
  if (isCapped(entry)) return [...ring, ...seats, ...dueOf(entry), anyAgentWallMsOf(entry)];
  // For a partner's entry, only the times at which local seats may ring matter; the partner handles its other
  // deadlines.
  if (entry.mediaNode !== node) return emergency === undefined ? [...seats, ...dueOf(entry)] : [];
  if (emergency !== undefined) {
    const { emergencyRingAllAfterMs, emergencyExternalAfterMs } = settings;
    const phones = entry.callback === undefined ? [ASK_OTHERS_MS, emergencyExternalAfterMs] : [];
    const steps = [emergencyRingAllAfterMs, ...phones].map(
      (afterMs) => ringsSince(emergency, entry) + afterMs,
    );
    return [...ring, ...seats, ...dueOf(entry), ...steps, externalDueOf(entry, emergency, settings)];
  }
  const department = settings.departments[entry.departmentId];
  return department === undefined ? ring : [...ring, ...seats, ...waitDeadlines(entry, department)];
}

function dueOf({ callback }: QueueEntry): number[] {
  return callback === undefined ? [] : [callback.dueWallMs];
}

/** Returns the entry's waiting deadlines; the caller filters out past ones. */
function waitDeadlines(entry: QueueEntry, department: DepartmentSettings): number[] {
  const { enteredWallMs, announcedWallMs } = entry;
  if (entry.callback !== undefined) return [...dueOf(entry), callbackEndOf(entry)];
  const { maxWaitMs, callbackAfterMs, announceEveryMs } = department;
  const callback = callbackAfterMs === undefined ? [] : [enteredWallMs + callbackAfterMs];
  const announce =
    announceEveryMs === undefined ? [] : [(announcedWallMs ?? enteredWallMs) + announceEveryMs];
  return [enteredWallMs + maxWaitMs, ...callback, ...announce];
}
