/**
 * The ACD state machine of one node: which calls are waiting and which seats ring for them. Pure, so a partner with the
 * same entries and seats makes the same decisions.
 *
 *                 offered                accepted
 *     waiting ───────────────► offered ───────────► (connected: entry removed)
 *        ▲  ▲                   │  │
 *        │  └─ refused, timeout ┘  │ 5 s (emergency)
 *        │                         ▼
 *        │   seats all gone    everywhere ── 15 s ──► everywhere and external
 *        └─────────────────────────┘
 *     no seat can ring for an emergency ── 1 s ──► external
 *     any state ── caller gone, moved elsewhere, waited too long ──► (entry removed)
 *
 * - waiting: queued, with `offer` undefined. The waiting time is never reset.
 * - offered: one seat rings, beyond its ring time if no other is free, or all seats of a ring-all department. These
 *   seats get no other offer.
 * - everywhere: an emergency that its first seat did not answer, or for which no seat is ready. Every logged-in seat
 *   that is not in a call rings, pre-empting ordinary calls.
 *
 * Both nodes dispatch (ADR 15). Each knows the callers and seats of both, matches them in the same order, and offers
 * those of its own seats that the matching uses (ADR 181). The node with the caller's media decides: it rings its own
 * seats immediately, and the partner's when the partner offers them (partner-events.ts). Emergencies ring any seat
 * without asking.
 *
 * An entry with `callback` holds the position of a caller who will be called back. It gets no announcements, has no
 * maximum wait, and is skipped until `dueWallMs`. Most emergency callbacks ring one seat at a time (capped-callbacks.ts).
 *
 * Invariants: a seat rings for one call at a time; an unanswered call keeps its position; an emergency never waits for
 * a seat that is ringing for an ordinary call, nor an emergency caller for one that is ringing for a callback; every event is handled, even a stale one.
 */
import { DispatchDraft } from './dispatch-draft.js';
import type { DispatchSettings } from './dispatch-settings.js';
import type { DispatchEvent, DispatchState, DispatchStep } from './dispatch-types.js';
import { withHandlingTime } from './estimate-wait.js';
import { isAnotherFree, offerCalls } from './offer-calls.js';
import {
  applyPartner,
  expirePartnerOffers,
  leaveToOlderEmergency,
  type PartnerEvent,
} from './partner-events.js';
import { announcePosition, escalateEmergency, applyDeadlines } from './queue-deadlines.js';
import { isCapped, isLiveEmergency, openEntry, type QueueEntry } from './queue-entry.js';
import { canRing, marksOf, type Seat, type SeatUpdate } from './seat.js';

const EXTERNAL_RETRY_MS = 5000;
/**
 * How long a seat is skipped after a transient failure: enough for a reconnect, an rtpengine restart or a stale ring to
 * end.
 */
const TRANSIENT_SKIP_MS = 1000;
/**
 * The same for an ordinary call just after a takeover, which must ring again within 1.5 s of the failure. An emergency waits
 * longer, so that the external number rings meanwhile (queue-deadlines.ts).
 */
const TAKEOVER_SKIP_MS = 200;

export function openDispatch(node: string, settings: DispatchSettings): DispatchState {
  const nothing = { entries: {}, seats: {}, handling: {}, asked: {}, deferred: {} };
  return { node, settings, ...nothing, isTakingOver: false, isPartnerKnown: false, isPooled: false };
}

/**
 * Applies an event to the ACD.
 * @returns The new state and the effects, in execution order.
 */
export function nextDispatchState(
  state: DispatchState,
  event: DispatchEvent,
  nowWallMs: number,
): DispatchStep {
  const draft = new DispatchDraft(state, nowWallMs);
  apply(draft, event);
  expirePartnerOffers(draft);
  draft.forEach(applyDeadlines);
  offerCalls(draft);
  draft.forEach(escalateEmergency);
  draft.forEach(announcePosition);
  return draft.toStep();
}

function apply(draft: DispatchDraft, event: DispatchEvent): void {
  if (event.kind === 'batch') for (const one of event.events) apply(draft, one);
  else if (isEntryEvent(event)) applyToEntry(draft, event);
  else if (isOfferEvent(event)) applyToOffer(draft, event);
  else if (isSeatEvent(event)) applyToSeat(draft, event);
  else if (isPartnerEvent(event)) applyPartner(draft, event);
  else if (event.kind === 'callHandled') recordHandlingTime(draft, event.departmentId, event.durationMs);
  else if (event.kind === 'settingsChanged') draft.settings = event.settings;
  else if (event.kind === 'takingOver') draft.isTakingOver = event.isTakingOver;
  else if (event.kind === 'awaiting') draft.awaited = event.awaited;
  // A tick needs no handler, because deadlines are processed after every event.
}

function isEntryEvent(event: DispatchEvent): event is EntryEvent {
  return event.kind.startsWith('entry') || event.kind.startsWith('emergency');
}

function isOfferEvent(event: DispatchEvent): event is OfferEvent {
  return event.kind.startsWith('offer');
}

function isSeatEvent(event: DispatchEvent): event is SeatEvent {
  return event.kind.startsWith('seat');
}

function isPartnerEvent(event: DispatchEvent): event is PartnerEvent {
  return event.kind.startsWith('partner');
}

type SeatEvent = Extract<DispatchEvent, { readonly kind: `seat${string}` }>;

function applyToSeat(draft: DispatchDraft, event: SeatEvent): void {
  if (event.kind === 'seatChanged') changeSeat(draft, event.seat);
  else if (event.kind === 'seatsChanged') for (const seat of event.seats) changeSeat(draft, seat);
  else if (event.kind === 'seatRestored') draft.seats.set(event.seat.seatId, event.seat);
  else removeSeat(draft, event.seatId);
}

type EntryEvent = Extract<DispatchEvent, { readonly kind: `entry${string}` | `emergency${string}` }>;

function applyToEntry(draft: DispatchDraft, event: EntryEvent): void {
  const callId = 'entry' in event ? event.entry.callId : event.callId;
  if ('entry' in event) draft.awaited = draft.awaited.filter((one) => one.callId !== callId);
  const entry = draft.entries.get(callId);
  if (event.kind === 'entryRestored') restore(draft, entry, event.entry);
  else if (event.kind === 'entryArrived') arrive(draft, entry, event);
  else if (entry === undefined) draft.ignore(event.kind, 'the call is not queued on this node');
  else if (event.kind === 'entryLeft') {
    draft.withdrawAll(entry, 'callerGone');
    draft.entries.delete(callId);
  } else if (event.kind === 'entryMoved') move(draft, entry, event);
  else if (event.kind === 'emergencyRaised') raise(draft, entry, event.trigger, event.sinceWallMs);
  else if (event.kind === 'emergencyOfferedElsewhere')
    draft.put(entry, { emergency: entry.emergency && { ...entry.emergency, agentsElsewhere: event.agents } });
  else if (event.kind === 'emergencyExternalFailed') ringExternalAgain(draft, entry);
  else undo(draft, entry);
}

function arrive(
  draft: DispatchDraft,
  known: QueueEntry | undefined,
  { entry, trigger, urgentSinceWallMs }: Extract<EntryEvent, { readonly kind: 'entryArrived' }>,
): void {
  if (known !== undefined) {
    draft.ignore('entryArrived', 'the call is already queued');
    return;
  }
  const opened = draft.put(openEntry(entry, draft.nowWallMs), {});
  if (trigger !== undefined) raise(draft, opened, trigger, urgentSinceWallMs);
}

/**
 * Restores an entry. The earlier arrival time wins, because both nodes may have queued the same caller during a
 * partition. A partner's entry becomes local when its media has moved here.
 */
function restore(draft: DispatchDraft, known: QueueEntry | undefined, entry: QueueEntry): void {
  if (known === undefined || (draft.isOurs(entry) && !draft.isOurs(known))) {
    draft.put(entry, { offer: undefined });
    return;
  }
  draft.put(known, {
    arrivedWallMs: Math.min(known.arrivedWallMs, entry.arrivedWallMs),
    emergency: olderOf(known.emergency, entry.emergency),
  });
}

/** Picks the older emergency mark, so that escalation continues where it was. */
function olderOf(one: QueueEntry['emergency'], other: QueueEntry['emergency']): QueueEntry['emergency'] {
  if (one === undefined || other === undefined) return one ?? other;
  return one.sinceWallMs <= other.sinceWallMs ? one : other;
}

function move(
  draft: DispatchDraft,
  entry: QueueEntry,
  { departmentId, priority, skills }: Extract<EntryEvent, { readonly kind: 'entryMoved' }>,
): void {
  const waiting = draft.withdrawAll(entry, 'escalated');
  const fresh = { enteredWallMs: draft.nowWallMs, skippedUntil: {} };
  draft.put(waiting, { departmentId, priority, skills, ...fresh });
}

function raise(
  draft: DispatchDraft,
  entry: QueueEntry,
  trigger: string,
  sinceWallMs = draft.nowWallMs,
): void {
  if (entry.emergency !== undefined) {
    draft.ignore('emergencyRaised', 'the call is already an emergency');
    return;
  }
  const emergency = { sinceWallMs, trigger, isExternalRinging: false };
  draft.put(entry, { emergency, skippedUntil: entry.callback === undefined ? {} : entry.skippedUntil });
}

/** Retries the external number after a delay, indefinitely, because a busy line may become free. */
function ringExternalAgain(draft: DispatchDraft, entry: QueueEntry): void {
  const { emergency } = entry;
  if (emergency?.isExternalRinging !== true) {
    draft.ignore('emergencyExternalFailed', 'no external number is ringing for the call');
    return;
  }
  const externalRetryWallMs = draft.nowWallMs + EXTERNAL_RETRY_MS;
  draft.put(entry, { emergency: { ...emergency, isExternalRinging: false, externalRetryWallMs } });
}

function undo(draft: DispatchDraft, entry: QueueEntry): void {
  if (entry.emergency === undefined) draft.ignore('emergencyUndone', 'the call is not an emergency');
  else draft.put(draft.withdrawAll(entry, 'escalated'), { emergency: undefined });
}

type OfferEvent = Extract<DispatchEvent, { readonly kind: `offer${string}` }>;

function applyToOffer(draft: DispatchDraft, event: OfferEvent): void {
  const { kind, offerId, seatId } = event;
  const entry = draft.findByOffer(offerId);
  if (entry?.offer?.seatIds.includes(seatId) !== true) draft.ignore(kind, 'the offer has ended');
  else if (event.kind === 'offerAccepted') accept(draft, entry, offerId, seatId);
  else if (event.kind === 'offerNoResponse') skipUnresponsiveSeat(draft, entry, seatId);
  else refuse(draft, entry, event);
}

function accept(draft: DispatchDraft, entry: QueueEntry, offerId: string, seatId: string): void {
  const { callId } = entry;
  draft.withdrawAll(draft.withoutSeat(entry, seatId), 'answeredElsewhere');
  draft.entries.delete(callId);
  draft.noteOutcome(
    seatId,
    'answered',
    marksOf({
      isCallingBack: isCapped(entry) || undefined,
      isInEmergency: isLiveEmergency(entry) || undefined,
    }),
  );
  draft.effects.push({ kind: 'connect', callId, seatId, offerId });
}

/** The call keeps its position and the seat is skipped for a while. */
function refuse(
  draft: DispatchDraft,
  entry: QueueEntry,
  { seatId, why }: Extract<OfferEvent, { readonly kind: 'offerRefused' }>,
): void {
  draft.noteOutcome(seatId, why === 'unrung' ? 'unrung' : 'refused');
  const isTransient = why === 'forNow' || why === 'takeover';
  const skipMs = why === 'takeover' && entry.emergency === undefined ? TAKEOVER_SKIP_MS : TRANSIENT_SKIP_MS;
  draft.skipSeat(draft.withoutSeat(entry, seatId), seatId, isTransient ? skipMs : undefined);
  if (why !== 'takeover') return;
  // The phone recovers within milliseconds, and a later caller would then get it ahead of this one.
  const order = draft.inOrder();
  for (const other of order.slice(order.findIndex(({ callId }) => callId === entry.callId) + 1))
    if (draft.isOurs(other) && other.emergency === undefined) draft.skipSeat(other, seatId, skipMs);
}

/**
 * Tries the next seat when a phone does not respond. If no other is free, the offer stays, because the phone may only
 * be slow. For the same reason an emergency always keeps it, and rings the next seat as well.
 */
function skipUnresponsiveSeat(draft: DispatchDraft, entry: QueueEntry, seatId: string): void {
  if (entry.emergency !== undefined) {
    draft.skipSeat(entry, seatId);
    return;
  }
  if (!isAnotherFree(draft, entry)) {
    draft.ignore('offerNoResponse', 'no other seat is free');
    return;
  }
  draft.setSeat(seatId, { idleSinceWallMs: draft.nowWallMs });
  draft.skipSeat(draft.withdraw(entry, seatId, 'noAnswer'), seatId);
}

function changeSeat(draft: DispatchDraft, update: SeatUpdate): void {
  const before = draft.seats.get(update.seatId);
  const marks = ['talking', 'wrapUp'].includes(update.state) ? marksOf(before ?? {}) : {};
  const counts = countsAfter(before, update.state === 'ready', draft.nowWallMs);
  const seat = { ...update, ...counts, ...marks };
  // Skip an unchanged seat, which would otherwise be published to the partner again.
  if (JSON.stringify(seat) !== JSON.stringify(before)) draft.seats.set(update.seatId, seat);
  draft.withdrawIfUnavailable(seat);
  if (canRing(seat, true) && (before === undefined || !canRing(before, true)))
    leaveToOlderEmergency(draft, seat.seatId);
}

/** A seat that becomes ready starts its idle time, and its missed-call count is reset. */
function countsAfter(
  before: Seat | undefined,
  isReady: boolean,
  nowWallMs: number,
): Pick<Seat, 'idleSinceWallMs' | 'callsTaken' | 'unanswered'> {
  const callsTaken = before?.callsTaken ?? 0;
  const wasIdle = before?.state === 'ready';
  if (before === undefined || (isReady && !wasIdle))
    return { idleSinceWallMs: nowWallMs, callsTaken, unanswered: 0 };
  const { idleSinceWallMs, unanswered } = before;
  return { idleSinceWallMs, callsTaken, unanswered };
}

function removeSeat(draft: DispatchDraft, seatId: string): void {
  const seat = draft.seats.get(seatId);
  if (seat !== undefined) draft.withdrawIfUnavailable({ ...seat, isReachable: false });
  draft.seats.delete(seatId);
}

function recordHandlingTime(draft: DispatchDraft, departmentId: string, durationMs: number): void {
  const before = draft.handling[departmentId] ?? { meanMs: undefined };
  draft.handling = { ...draft.handling, [departmentId]: withHandlingTime(before, durationMs) };
}
