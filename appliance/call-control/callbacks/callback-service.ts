/**
 * Manages callbacks. The caller's position stays in the queue with its waiting time, and a seat rings when its turn
 * comes. The agent who answers hears music on hold while the patient is dialled; from then on it is an ordinary call.
 *
 *     waiting ──its turn──► a seat rings ──answered──► calling ──patient answers──► done
 *       ▲ ▲                     │ no answer               │
 *       │ └─────────────────────┘                         │ no answer: retried a few times after a delay
 *       └─────────────────────────────────────────────────┘ ──► given up
 *
 * An emergency whose attempts are exhausted stays in the queue, without being dialled, until a user takes
 * responsibility for it. So does an abandoned one whose number the outbound rules forbid. After a conversation that may
 * have been cut, an emergency has one attempt (ADR 157).
 *
 * Requests that outsiders can cause are limited in number (callback-limits.ts).
 *
 * Requests are stored in live state, so a process or node failure loses at most the current ring attempt.
 */
import type { Clock } from '#cluster/base/clock.js';
import { DAY_MS } from '#cluster/base/durations.js';
import type { Log } from '#cluster/base/log.js';
import type { ServiceAlarm } from '#cluster/contracts/recorder.js';
import { SURVEY_APPLICATION } from '../calls/model/call-survey.js';
import type { CallbackRecord } from '#cluster/store/cdr/cdr-port.js';
import { ANY_HOME_NODE, type CutOffCall } from '../ports/site-recovery-port.js';
import type {
  CallState,
  CallbackRequest,
  DisplacedCallback,
  QueuePosition,
  Target,
} from '../calls/model/call-types.js';
import type { MediaPort } from '../ports/media-port.js';
import { hasTalked } from '../calls/model/call-outcome.js';
import { openCall } from '../calls/model/next-call-state.js';
import { isUrgent, shownNumber } from '../calls/model/shown-number.js';
import type { LegEvent, SignallingPort } from '../ports/signalling-port.js';
import type { Acd } from '../acd/acd.js';
import { localTimeOf } from '../routing/local-time.js';
import { shiftTimestamps } from '../calls/model/clock-offset.js';
import type { DispatchEffect, DispatchEvent } from '../acd/model/dispatch-types.js';
import type { Callback, QueueEntry } from '../acd/model/queue-entry.js';
import type { Route } from '../calls/call-session.js';
import type { LegClaims, LegOwner } from '../calls/leg-router.js';
import type { CallbackUpdate } from '../cdr/call-observer.js';
import { CALLBACKS_MAX, isFull, limitedKindOf } from './callback-limits.js';

export interface CallbackServiceOptions {
  readonly node: string;
  readonly queue: Pick<Acd, 'apply' | 'state'>;
  readonly legs: LegClaims;
  readonly media: Pick<MediaPort, 'offerAlone' | 'answerAlone' | 'close'>;
  readonly signalling: Pick<SignallingPort, 'call' | 'end'>;
  readonly findRoute: (target: Target, state: CallState) => Route | undefined;
  /** Returns when the department next opens; undefined if it is open now. */
  readonly closedUntil: (departmentId: string) => number | undefined;
  /** Returns the department that takes the callers of a number's IVR flow; undefined if the number has no flow. */
  readonly findFlowDepartment: (dialled: string, callerNumber: string) => string | undefined;
  /** Whether the hospital's dialling rules allow calling this number. */
  readonly mayCall: (number: string, isUrgent: boolean) => boolean;
  /** Whether they allow dialling an emergency caller who hung up unanswered. */
  readonly mayCallAbandoned: (number: string) => boolean;
  /** Normalises a number from a carrier-specific format. */
  readonly normalise: (number: string) => string;
  /** Notifies the partner that callbacks to this number are no longer needed. */
  readonly publishCallbackOver: (number: string) => void;
  readonly nextCallId: () => string;
  /** Creates an rtpengine call ID for a call. */
  readonly newMediaCallId: (callId: string) => string;
  /**
   * Opens the call once an agent has answered.
   * @param state The call, with the agent as caller; `callback` holds the number to dial.
   */
  readonly open: (state: CallState) => void;
  /** Called after each event of a seat that is ringing for a callback. */
  readonly onRingChanged: () => void;
  /** Keeps a cancelled callback in the state of the live call that has cancelled it, for a takeover or a restart. */
  readonly onDisplaced: (callId: string, displaced: DisplacedCallback | undefined) => void;
  readonly onRecord: (record: CallbackUpdate) => void;
  readonly clock: Clock;
  readonly log: Log;
}

type CallbackEffect = Extract<DispatchEffect, { readonly callId: string }>;

interface PendingCallback {
  readonly entryId: string;
  readonly queuePosition: QueuePosition;
  readonly callback: Callback;
}

/** A seat that is ringing for a callback request. */
interface Ring {
  readonly kept: PendingCallback;
  readonly offerId: string;
  readonly seatId: string;
  /** The initial state of the call that starts when the seat answers. */
  readonly state: CallState;
  readonly hasRung: boolean;
}

/** Delay before the first attempt, because the caller has only just hung up. */
const FIRST_ATTEMPT_DELAY_MS = 5000;
/**
 * Delay for a callback whose original call is never reported as closed because its node failed. The caller has heard
 * the confirmation by then.
 */
const ORIGINAL_CALL_TIMEOUT_MS = 60_000;
const RETRY_MS = 300_000;
/**
 * Retry delay for emergencies: long enough for a phone to regain its network or be picked up, yet all attempts finish
 * within minutes.
 */
const EMERGENCY_RETRY_MS = 20_000;
/** An emergency must ring within 10 s, and the seat may be the only one, with an agent who was only muted. */
const UNHEARD_SKIP_MS = 8000;
const ATTEMPTS_MAX = 3;
/**
 * Permanent failures: Not Found, Gone, Address Incomplete, Does Not Exist Anywhere (RFC 3261 21.4.5, 21.4.10, 21.4.22,
 * 21.6.3).
 */
const NO_SUCH_NUMBER: ReadonlySet<number> = new Set([404, 410, 484, 604]);
/**
 * The store does not say when a request was due, and it may have been waiting for its department to open. Unless it is
 * older than the longest public holiday, a restored request therefore gets a new day before it expires.
 */
const RESTORED_AGE_MS_MAX = 10 * DAY_MS;
const GIVEN_UP = { dueWallMs: Number.MAX_SAFE_INTEGER, isGivenUp: true } as const;
/** Higher than any priority in the routing configuration, so that dropped calls are called back first. */
const LOST_PRIORITY = 1_000_000;
/** Far more than the calls that are live or that a seat can still speak of. */
const DISPLACED_MAX = 1000;

export function numberOf(call: CallState): string {
  const { party } = call.caller;
  return party.kind === 'trunk' ? shownNumber(party, call) : '';
}

function findUnheardSeatId({ caller, other, unheardLegId }: CallState): string | undefined {
  const party = [caller, other].find((leg) => leg?.legId === unheardLegId)?.party;
  return party?.kind === 'seat' ? party.seatId : undefined;
}

/** Whether the status came from the phone itself rather than from a timeout or a server error. */
function isPhoneResponse(status: number | undefined): boolean {
  return status !== undefined && status !== 408 && (status < 500 || status >= 600);
}

export class CallbackService implements LegOwner {
  readonly #options: CallbackServiceOptions;
  readonly #log: Log;
  /** This node's callback requests, keyed by queue entry ID. */
  readonly #pending = new Map<string, PendingCallback>();
  /** Ringing seats, keyed by leg ID. */
  readonly #rings = new Map<string, Ring>();
  /** Entry IDs that this process has recorded (a few hundred per day). The store's rows for them may be stale. */
  readonly #recorded = new Set<string>();
  /** The emergency callback that a later call from its number has cancelled, keyed by that call's ID, oldest first. */
  readonly #displaced = new Map<string, DisplacedCallback>();

  constructor(options: CallbackServiceOptions) {
    this.#options = options;
    this.#log = options.log.child({ part: 'callbacks' });
  }

  get alarms(): readonly ServiceAlarm[] {
    const detail = String(CALLBACKS_MAX.ordinary);
    return this.#isFull({ reason: 'requested' }, undefined) ? [{ code: 'callbacksFull', detail }] : [];
  }

  /** Whether the caller may be promised a callback: the number is known and allowed, and the queue has room. */
  canCallBack(state: CallState): boolean {
    const isCallable = this.#isCallable(numberOf(state), isUrgent(state));
    return isCallable && !this.#isFull({ reason: 'requested' }, undefined);
  }

  #isFull(callback: Pick<Callback, 'reason' | 'isGivenUp'>, trigger: string | undefined): boolean {
    return isFull(this.#options.queue.state.entries, limitedKindOf(callback, trigger));
  }

  #isBarred({ reason, number }: Pick<Callback, 'reason' | 'number'>): boolean {
    return reason === 'abandoned' && !this.#options.mayCallAbandoned(number);
  }

  #isCallable(number: string, isEmergency: boolean): boolean {
    return /^\+?\d{3,20}$/.test(number) && this.#options.mayCall(number, isEmergency);
  }

  /** Creates a callback request that keeps the caller's queue position. */
  keep(state: CallState, queuePosition: QueuePosition, reason: CallbackRequest['reason']): void {
    const { party } = state.caller;
    if (party.kind !== 'trunk' || !this.#isCallable(numberOf(state), isUrgent(state))) return;
    // The caller remains in the list of voicemails or of missed calls.
    if (reason === 'requested' && this.#isFull({ reason }, queuePosition.trigger)) return;
    const { nextCallId, clock } = this.#options;
    this.#add(
      nextCallId(),
      queuePosition,
      {
        number: party.written ?? numberOf(state),
        trunkId: party.trunkId,
        reason,
        // A callback that is cut off is still owed to the first call.
        ofCallId: state.callback?.ofCallId ?? state.callId,
        homeNodeId: state.homeNodeId,
        attempts: 0,
        dueWallMs: clock.wallMs() + (reason === 'requested' ? ORIGINAL_CALL_TIMEOUT_MS : 0),
        ...(isUrgent(state) && hasTalked(state, clock.wallMs()) && { isLast: true }),
        ...(isUrgent(state) && state.callback !== undefined && { attemptCallId: state.callId }),
      },
      findUnheardSeatId(state),
    );
  }

  /** Whether the call is an unanswered callback to this number. */
  isCalling({ name, callback, answeredWallMs }: CallState, number: string): boolean {
    const isUnderWay = name === 'waiting' && answeredWallMs === undefined;
    return isUnderWay && number !== '' && this.#isSame(callback, number);
  }

  /** Whether the callback is for this caller. */
  isForCaller(callback: Pick<Callback, 'number'>, caller: CallState): boolean {
    return this.#isSame(callback, numberOf(caller));
  }

  /** Whether an emergency callback to this number is pending. */
  awaitsEmergency(number: string): boolean {
    return Object.values(this.#options.queue.state.entries).some(
      ({ callback, emergency }) => emergency !== undefined && this.#isSame(callback, number),
    );
  }

  /**
   * Cancels the pending callback of a caller who has called again, and returns the queue position that the new call
   * inherits.
   * @param called A callback in progress that the new call has pre-empted.
   */
  inheritPosition(state: CallState, queuePosition: QueuePosition, called?: CallbackRequest): QueuePosition {
    const number = numberOf(state);
    if (number === '') return queuePosition;
    this.#noteDisplaced(state, called);
    return this.#mergePositions(queuePosition, number, called);
  }

  /** Queues the emergency callback again that this call has cancelled, with the attempts that it had left. */
  reinstate(callId: string): void {
    const kept = this.#displaced.get(callId);
    this.#displaced.delete(callId);
    if (kept !== undefined && !this.awaitsEmergency(kept.callback.number))
      this.#add(this.#options.nextCallId(), kept.queuePosition, kept.callback);
  }

  /** @param id A call whose emergency is closed. Neither its own callback nor one that it has cancelled can be reinstated. */
  forgetDisplaced(id: string): void {
    for (const [callId, { callback }] of this.#displaced)
      if (callId === id || callback.ofCallId === id) {
        this.#displaced.delete(callId);
        this.#options.onDisplaced(callId, undefined);
      }
  }

  onAdopted({ callId, displaced }: CallState): void {
    if (displaced !== undefined) this.#displaced.set(callId, displaced);
  }

  #noteDisplaced(call: CallState, called?: CallbackRequest): void {
    const { callId, homeNodeId } = call;
    const { queue, clock } = this.#options;
    for (const entry of Object.values(queue.state.entries)) {
      const { callback, emergency, departmentId, priority, skills, arrivedWallMs } = entry;
      if (callback === undefined || emergency === undefined || !this.#isSame(callback, numberOf(call)))
        continue;
      const queuePosition = { departmentId, priority, skills, arrivedWallMs, trigger: emergency.trigger };
      this.#displaced.set(callId, { queuePosition, callback: { ...callback, homeNodeId } });
    }
    if (called?.queuePosition.trigger !== undefined) {
      const { queuePosition, number, trunkId, reason, ofCallId, isLast } = called;
      // The attempt was cancelled before anyone could answer, so it does not count.
      const attempts = Math.max(0, called.attempts - 1);
      const callback = { number, trunkId, reason, ofCallId, homeNodeId, attempts, dueWallMs: clock.wallMs() };
      this.#displaced.set(callId, { queuePosition, callback: { ...callback, ...(isLast && { isLast }) } });
    }
    const displaced = this.#displaced.get(callId);
    if (displaced !== undefined) this.#options.onDisplaced(callId, displaced);
    const [oldestId = ''] = this.#displaced.keys();
    if (this.#displaced.size > DISPLACED_MAX) this.#displaced.delete(oldestId);
  }

  /** Cancels pending callbacks to a caller who is now connected, after either calling again or being called back. */
  onAnswered(state: CallState): void {
    const number = state.callback?.number ?? (state.direction === 'inbound' ? numberOf(state) : '');
    if (number === '') return;
    if (state.callback === undefined) this.#noteDisplaced(state);
    this.onOver(number);
    this.#options.publishCallbackOver(number);
  }

  /** Completes the callbacks to a number whose caller has been served or has another queue position. */
  onOver(number: string): void {
    for (const kept of this.#pending.values()) {
      if (!this.#isSame(kept.callback, number)) continue;
      this.#leaveQueue(kept.entryId);
      this.#record(kept, 'done');
    }
  }

  #isSame(callback: Pick<Callback, 'number'> | undefined, number: string): boolean {
    const { normalise } = this.#options;
    return callback !== undefined && normalise(callback.number) === normalise(number);
  }

  /** Creates a callback for a call that was dropped, for example by a node failure, or for an abandoned emergency. */
  requestForLostCall(state: CallState, reason: 'lost' | 'abandoned' = 'lost'): void {
    // A caller in the IVR is in no department yet.
    const { departmentId = state.fallback?.departmentId, openedWallMs, direction } = state;
    const isServed = state.application?.name === SURVEY_APPLICATION && !state.isEmergency;
    // In an emergency it does not matter who has placed the call.
    const isOwed = direction === 'inbound' || state.isEmergency;
    if (departmentId === undefined || !isOwed || isServed) return;
    const known = state.queuePosition ?? {
      departmentId,
      priority: 0,
      skills: [],
      arrivedWallMs: openedWallMs,
    };
    const trigger = state.queuePosition?.trigger ?? (state.isEmergency ? 'lost' : undefined);
    this.keep(state, { ...known, priority: known.priority + LOST_PRIORITY, trigger }, reason);
  }

  /**
   * Creates a callback for an emergency that Wardline could not serve. It counts as abandoned if the caller hung up, and
   * also while a lasting fault has filled the queue with dropped calls.
   */
  requestForRejectedCall(state: CallState, hasHungUp: boolean): void {
    const isLimited = hasHungUp || this.#isFull({ reason: 'lost' }, 'lost');
    this.requestForLostCall(state, isLimited && state.answeredWallMs === undefined ? 'abandoned' : 'lost');
  }

  /**
   * Creates a callback for an answered emergency that has ended unfinished. A caller can cause that at will, so the outbound rules and
   * the size of the queue limit it, as they limit an abandoned call.
   * @param state The call, with the patient as its caller.
   */
  requestForUnfinishedCall(state: CallState): void {
    const isLimited =
      !this.#options.mayCallAbandoned(numberOf(state)) || this.#isFull({ reason: 'lost' }, 'lost');
    const departmentId = state.departmentId ?? state.supervision?.departmentId;
    this.requestForLostCall({ ...state, departmentId }, isLimited ? 'abandoned' : 'lost');
  }

  /**
   * Creates a callback for a call that is known only from its CDR.
   * @returns false if the call was neither in a department nor in the IVR, or its number cannot be called.
   */
  requestForCutOffCall(call: CutOffCall, via: Pick<Callback, 'trunkId' | 'homeNodeId'>): boolean {
    const { callId: ofCallId, callbackNumber: number, dialled, isEmergency } = call;
    const departmentId = call.department ?? this.#options.findFlowDepartment(dialled, number);
    if (departmentId === undefined || !this.#isCallable(number, isEmergency)) return false;
    const { nextCallId, clock } = this.#options;
    const queuePosition = {
      departmentId,
      priority: call.priority + LOST_PRIORITY,
      skills: [],
      arrivedWallMs: call.openedWallMs,
      trigger: isEmergency ? 'lost' : undefined,
    };
    this.#add(nextCallId(), queuePosition, {
      ...via,
      number,
      reason: 'lost',
      ofCallId,
      attempts: 0,
      dueWallMs: clock.wallMs(),
    });
    return true;
  }

  /**
   * Creates an emergency callback for a patient who has written an emergency phrase in a chat or an SMS.
   * @returns false if the queue is full or the number cannot be called. The outbound rules apply, because the patient may
   *   have typed it.
   */
  requestForConversation(
    departmentId: string,
    via: Pick<Callback, 'number' | 'ofCallId' | 'trunkId' | 'homeNodeId'>,
  ): boolean {
    if (!this.#isCallable(via.number, false) || this.#isFull({ reason: 'requested' }, 'text')) return false;
    const { nextCallId, clock } = this.#options;
    const nowWallMs = clock.wallMs();
    const queuePosition = {
      departmentId,
      priority: 0,
      skills: [],
      arrivedWallMs: nowWallMs,
      trigger: 'text',
    };
    this.#add(nextCallId(), queuePosition, {
      ...via,
      reason: 'requested',
      attempts: 0,
      dueWallMs: nowWallMs,
    });
    return true;
  }

  /**
   * Creates an emergency callback that a node which is out of service has handed over.
   * @returns false if the queue is full. That node then keeps the request.
   */
  requestForOtherNode(
    departmentId: string,
    arrivedWallMs: number,
    request: Omit<Callback, 'attempts' | 'dueWallMs'>,
  ): boolean {
    const { nextCallId, clock } = this.#options;
    const queuePosition = {
      departmentId,
      priority: LOST_PRIORITY,
      skills: [],
      arrivedWallMs,
      trigger: 'handedOver',
    };
    if (this.#isFull({ ...request, ...(this.#isBarred(request) && GIVEN_UP) }, queuePosition.trigger))
      return false;
    this.#add(nextCallId(), queuePosition, { ...request, attempts: 0, dueWallMs: clock.wallMs() });
    return true;
  }

  /** Lists the entry IDs of a service address's waiting requests. */
  listPendingIds(homeNodeId: string): readonly string[] {
    const ofAddress = [...this.#pending.values()].filter(
      ({ callback }) => callback.homeNodeId === homeNodeId,
    );
    return ofAddress.map(({ entryId }) => entryId);
  }

  /** Lists the queue entries of a service address's waiting requests. */
  listEntries(homeNodeId: string): readonly QueueEntry[] {
    const { entries } = this.#options.queue.state;
    return this.listPendingIds(homeNodeId).flatMap((entryId) => entries[entryId] ?? []);
  }

  /** Removes a waiting request that another site has dealt with, and leaves its record as it is. */
  drop(entryId: string): void {
    if (this.#pending.has(entryId)) this.#leaveQueue(entryId);
  }

  /** Leaves the waiting requests in the store for the primary site, on failback. */
  giveBack({ keepsEmergenciesAfterWallMs }: { readonly keepsEmergenciesAfterWallMs: number }): void {
    const leaving = [...this.#pending.values()].filter(
      ({ queuePosition: { trigger, arrivedWallMs } }) =>
        trigger === undefined || arrivedWallMs <= keepsEmergenciesAfterWallMs,
    );
    this.#leaveQueue(...leaving.map(({ entryId }) => entryId));
    for (const kept of leaving)
      this.#record({ ...kept, callback: { ...kept.callback, homeNodeId: ANY_HOME_NODE } }, 'waiting');
  }

  /**
   * Restores the callback requests among these entries, from the previous process or from the partner after its address
   * has moved here.
   */
  restore(entries: Iterable<QueueEntry>): void {
    const { queue, node } = this.#options;
    const events: DispatchEvent[] = [];
    for (const entry of entries) {
      const { callback, callId: entryId, departmentId, priority, skills, arrivedWallMs, emergency } = entry;
      if (callback === undefined || this.#pending.has(entryId)) continue;
      const queuePosition = { departmentId, priority, skills, arrivedWallMs, trigger: emergency?.trigger };
      this.#pending.set(entryId, { entryId, queuePosition, callback });
      events.push({ kind: 'entryRestored', entry: { ...entry, mediaNode: node, offer: undefined } });
    }
    if (events.length > 0) queue.apply({ kind: 'batch', events });
  }

  onClockSet(byMs: number): void {
    for (const [entryId, kept] of this.#pending) this.#pending.set(entryId, shiftTimestamps(kept, byMs));
  }

  /** The seats that are ringing for a callback. */
  get ringing(): readonly string[] {
    return [...this.#rings.values()].map(({ seatId }) => seatId);
  }

  /** Returns the leg on which the seat is ringing for this callback request. */
  findRingingLeg(entryId: string, seatId: string): string | undefined {
    return [...this.#rings].find(([, ring]) => ring.kept.entryId === entryId && ring.seatId === seatId)?.[0];
  }

  /** Whether this process has written a record for the entry. */
  hasRecorded(entryId: string): boolean {
    return this.#recorded.has(entryId);
  }

  /**
   * Restores a callback request from the store after both nodes lost power. Live state is then gone and generations
   * have restarted, so the store would reject updates to the old record as stale. The request therefore continues under
   * a new ID. The same applies to a request of the other site.
   * @param homeNodeId Home node of the service address that the request belongs to from now on.
   */
  restoreFromStore(record: CallbackRecord, homeNodeId = record.homeNodeId): void {
    const { entryId, callId: ofCallId, department: departmentId, priority, skills, trigger } = record;
    const { number, trunkId, reason, attempts, arrivedWallMs } = record;
    const queuePosition = { departmentId, priority, skills, trigger, arrivedWallMs };
    const nowWallMs = this.#options.clock.wallMs();
    this.#add(this.#options.nextCallId(), queuePosition, {
      number,
      trunkId,
      reason,
      ofCallId,
      homeNodeId,
      attempts,
      dueWallMs: nowWallMs - arrivedWallMs > RESTORED_AGE_MS_MAX ? arrivedWallMs : nowWallMs,
    });
    this.#recorded.add(entryId);
    this.#options.onRecord({ ...record, generation: record.generation + 1, state: 'done' });
  }

  /**
   * Hands off the callback requests of an address that has moved to the partner.
   * @param onLeaving Called for each entry before it is removed.
   */
  handOff(homeNodeId: string, onLeaving: (entryId: string) => void): void {
    const entryIds = this.listPendingIds(homeNodeId);
    for (const entryId of entryIds) onLeaving(entryId);
    this.#leaveQueue(...entryIds);
  }

  /**
   * Handles an ACD effect.
   * @returns Whether it concerned a callback request.
   */
  onDispatch(effect: CallbackEffect): boolean {
    const rings = [...this.#rings.values()].filter(({ kept }) => kept.entryId === effect.callId);
    const kept = this.#pending.get(effect.callId);
    if (effect.kind === 'withdraw')
      for (const ring of rings)
        if (ring.seatId === effect.seatId) this.#drop(ring, effect.why === 'answeredElsewhere');
    if (kept === undefined) return rings.length > 0;
    if (effect.kind === 'offer') this.#offer(kept, effect.offerId, effect.seatId);
    else if (effect.kind === 'connect') this.#connect(kept, effect.offerId, effect.seatId);
    else if (effect.kind === 'expired') this.#expired(kept);
    return true;
  }

  /** Handles an event of a seat that is ringing for a callback. */
  onLeg(event: LegEvent): void {
    const ring = this.#rings.get(event.legId);
    if (ring === undefined) return;
    if (event.kind === 'ringing') this.#rings.set(event.legId, { ...ring, hasRung: true });
    else if (event.kind === 'answered') void this.#answered(ring, event.sdp);
    else if (event.kind === 'failed' || event.kind === 'ended') {
      const { kept, seatId } = ring;
      const status = event.kind === 'failed' ? event.status : undefined;
      this.#log.info({ entry: kept.entryId, seat: seatId, status }, 'seat did not answer the callback offer');
      this.#refused(ring, !ring.hasRung && isPhoneResponse(status) ? 'unrung' : undefined);
    }
    this.#options.onRingChanged();
  }

  /** Handles the end of a callback attempt, or of a call in which a callback was requested. */
  callClosed(call: CallState): void {
    const { callId, callback, homeNodeId } = call;
    if (callback === undefined) {
      this.#onOriginalCallClosed(callId);
      return;
    }
    const {
      entryId,
      queuePosition,
      number,
      trunkId,
      reason,
      ofCallId,
      attempts,
      isLast,
      status = 0,
    } = callback;
    const isEmergency = queuePosition.trigger !== undefined;
    const retryMs = isEmergency ? EMERGENCY_RETRY_MS : RETRY_MS;
    const dueWallMs = this.#options.clock.wallMs() + retryMs;
    const again = {
      number,
      trunkId,
      reason,
      ofCallId,
      homeNodeId,
      attempts,
      dueWallMs,
      ...(isLast && { isLast }),
      ...(isEmergency && { attemptCallId: callId }),
    };
    if (this.#hasReached(call, callback)) this.#record({ entryId, queuePosition, callback: again }, 'done');
    else if (attempts < (isLast === true ? 1 : ATTEMPTS_MAX) && (isEmergency || !NO_SUCH_NUMBER.has(status)))
      this.#add(entryId, queuePosition, again, findUnheardSeatId(call));
    else if (isEmergency) this.#add(entryId, queuePosition, { ...again, ...GIVEN_UP });
    else this.#record({ entryId, queuePosition, callback: again }, 'givenUp');
  }

  /** Whether the attempt has served its request. The answer to an emergency callback may be a mailbox's. */
  #hasReached(call: CallState, { queuePosition, number }: CallbackRequest): boolean {
    if (call.endReason === 'transferred' || call.emergencyOutcome !== undefined) return true;
    if (call.answeredWallMs === undefined) return false;
    // A conversation that was cut off gets a request of its own (`CallbackCalls.onEnded`).
    return (
      queuePosition.trigger === undefined ||
      hasTalked(call, this.#options.clock.wallMs()) ||
      this.awaitsEmergency(number)
    );
  }

  /**
   * Closes a callback that is being handled in some other way.
   * @returns false if no such callback is pending on this node.
   */
  giveUp(entryId: string): boolean {
    const kept = this.#pending.get(entryId);
    if (kept === undefined) return false;
    this.#leaveQueue(entryId);
    this.#record(kept, 'givenUp');
    return true;
  }

  /**
   * Makes a callback due only after this time, because an agent has taken it from the task list.
   * @returns false if it is not pending on this node, is an emergency, or a seat is ringing for it.
   */
  hold(entryId: string, forMs: number): boolean {
    const kept = this.#pending.get(entryId);
    const isRinging = [...this.#rings.values()].some((ring) => ring.kept.entryId === entryId);
    if (kept === undefined || kept.queuePosition.trigger !== undefined || isRinging) return false;
    this.#leaveQueue(entryId);
    const dueWallMs = this.#options.clock.wallMs() + forMs;
    this.#add(entryId, kept.queuePosition, { ...kept.callback, dueWallMs });
    return true;
  }

  /** Schedules the first attempt now that the call in which the callback was requested has ended. */
  #onOriginalCallClosed(callId: string): void {
    const callbacks = [...this.#pending.values()];
    const kept = callbacks.find(
      ({ callback }) => callback.ofCallId === callId && callback.reason === 'requested',
    );
    if (kept === undefined) return;
    this.#leaveQueue(kept.entryId);
    const dueWallMs = this.#options.clock.wallMs() + FIRST_ATTEMPT_DELAY_MS;
    this.#add(kept.entryId, kept.queuePosition, { ...kept.callback, dueWallMs });
  }

  /**
   * Handles an expired request. If the department closed before an agent was free, the request is renewed for when it
   * opens.
   */
  #expired(kept: PendingCallback): void {
    this.#pending.delete(kept.entryId);
    if (this.#closedUntil(kept) === undefined) this.#record(kept, 'givenUp');
    else this.#add(kept.entryId, kept.queuePosition, kept.callback);
  }

  /**
   * Returns the opening time that a callback must wait for. Emergencies and calls dropped on the same day ignore
   * business hours.
   */
  #closedUntil({
    queuePosition,
    callback,
  }: Pick<PendingCallback, 'queuePosition' | 'callback'>): number | undefined {
    const { clock, closedUntil } = this.#options;
    const isFromToday = localTimeOf(queuePosition.arrivedWallMs).date === localTimeOf(clock.wallMs()).date;
    const ignoresHours = queuePosition.trigger !== undefined || (callback.reason === 'lost' && isFromToday);
    return ignoresHours ? undefined : closedUntil(queuePosition.departmentId);
  }

  #leaveQueue(...entryIds: readonly string[]): void {
    for (const entryId of entryIds) this.#pending.delete(entryId);
    const events = entryIds.map((callId) => ({ kind: 'entryLeft', callId, why: 'elsewhere' }) as const);
    this.#options.queue.apply({ kind: 'batch', events });
  }

  /**
   * Merges a caller's earlier callback requests on both nodes into one queue position, with the earliest arrival time
   * and highest priority.
   */
  #mergePositions(queuePosition: QueuePosition, number: string, called?: CallbackRequest): QueuePosition {
    const { queue, node, publishCallbackOver } = this.#options;
    const entries = Object.values(queue.state.entries).filter(({ callback }) =>
      this.#isSame(callback, number),
    );
    this.onOver(number);
    // Send this before the partner learns of the new entry; otherwise it would cancel both.
    if (entries.some(({ mediaNode }) => mediaNode !== node)) publishCallbackOver(number);
    const before = entries.map(({ arrivedWallMs, priority, emergency, callback }) => ({
      arrivedWallMs,
      priority,
      trigger: emergency?.trigger,
      reason: callback?.reason,
    }));
    if (called !== undefined) before.push({ ...called.queuePosition, reason: called.reason });
    const isPromised = before.some(({ reason }) => reason === 'requested');
    return {
      ...queuePosition,
      ...(isPromised ? { isPromised } : {}),
      arrivedWallMs: Math.min(
        queuePosition.arrivedWallMs,
        ...before.map(({ arrivedWallMs }) => arrivedWallMs),
      ),
      priority: Math.max(queuePosition.priority, ...before.map(({ priority }) => priority)),
      trigger: queuePosition.trigger ?? before.find(({ trigger }) => trigger !== undefined)?.trigger,
    };
  }

  /**
   * An abandoned emergency for which the queue has no room is left to the list of emergencies.
   * @param unheardSeatId A seat that has answered this caller without a sound. Its colleagues get the callback first.
   */
  #add(entryId: string, wanted: QueuePosition, asked: Callback, unheardSeatId?: string): void {
    const { queue, node: mediaNode } = this.#options;
    const queuePosition = this.#mergePositions(wanted, asked.number);
    const dueWallMs = Math.max(asked.dueWallMs, this.#closedUntil({ queuePosition, callback: asked }) ?? 0);
    const callback = { ...asked, dueWallMs, ...(this.#isBarred(asked) && GIVEN_UP) };
    // A retry keeps its place, although another request may have filled the queue during the attempt.
    const isRetry = callback.attempts > 0 && callback.isGivenUp !== true;
    if (callback.reason === 'abandoned' && !isRetry && this.#isFull(callback, queuePosition.trigger)) {
      this.#log.warn({ call: callback.ofCallId }, 'the callback queue is full; the call stays a missed call');
      this.#record({ entryId, queuePosition, callback }, 'leftOut');
      return;
    }
    this.#log.info(
      { entry: entryId, call: callback.ofCallId, reason: callback.reason },
      'callback request queued',
    );
    const kept = { entryId, queuePosition, callback };
    this.#pending.set(entryId, kept);
    this.#record(kept, 'waiting');
    const { departmentId, priority, skills, arrivedWallMs, trigger } = queuePosition;
    const entry = {
      callId: entryId,
      departmentId,
      priority,
      skills,
      arrivedWallMs,
      mediaNode,
      callback,
      ...(unheardSeatId !== undefined && { skippedUntil: { [unheardSeatId]: dueWallMs + UNHEARD_SKIP_MS } }),
    };
    queue.apply({ kind: 'entryArrived', entry, ...(trigger === undefined ? {} : { trigger }) });
  }

  #record({ entryId, queuePosition, callback }: PendingCallback, state: CallbackUpdate['state']): void {
    // A flood brings any number of requests that the store never shows as waiting.
    if (state !== 'leftOut' || callback.attempts > 0) this.#recorded.add(entryId);
    const { departmentId: department, priority, skills, trigger, arrivedWallMs } = queuePosition;
    const { ofCallId: callId, number, trunkId, reason, homeNodeId, attempts } = callback;
    this.#options.onRecord({
      entryId,
      callId,
      department,
      priority,
      skills,
      trigger,
      number,
      trunkId,
      reason,
      homeNodeId,
      arrivedWallMs,
      state,
      attempts,
    });
  }

  #offer(kept: PendingCallback, offerId: string, seatId: string): void {
    const { findRoute, queue } = this.#options;
    if (this.#closedUntil(kept) !== undefined) {
      this.#leaveQueue(kept.entryId);
      this.#add(kept.entryId, kept.queuePosition, kept.callback);
      return;
    }
    const state = this.#openCall(kept, seatId);
    // Show the patient's number on the agent's phone.
    const { number, trunkId } = kept.callback;
    const patient = { ...state.caller, party: { kind: 'trunk', trunkId, number } as const };
    const route = findRoute({ kind: 'seat', seatId }, { ...state, caller: patient });
    if (route === undefined) {
      queue.apply({ kind: 'offerRefused', offerId, seatId });
      return;
    }
    const ring = { kept, offerId, seatId, state, hasRung: false };
    this.#rings.set(state.caller.legId, ring);
    this.#options.legs.claim(state.caller.legId, this);
    void this.#ring(ring, route);
  }

  #openCall({ entryId, queuePosition, callback }: PendingCallback, seatId: string): CallState {
    const { nextCallId, newMediaCallId, clock } = this.#options;
    const { homeNodeId, number, trunkId, reason, ofCallId, attempts, isLast } = callback;
    const callId = nextCallId();
    const opened = openCall(
      {
        callId,
        homeNodeId,
        direction: 'outbound',
        party: { kind: 'seat', seatId },
        dialled: number,
        mediaCallId: newMediaCallId(callId),
        sdp: '',
        sipCallId: '',
      },
      clock.wallMs(),
    );
    const again = {
      entryId,
      queuePosition,
      number,
      trunkId,
      reason,
      ofCallId,
      attempts: attempts + 1,
      ...(isLast && { isLast }),
    };
    return { ...opened, departmentId: queuePosition.departmentId, callback: again };
  }

  async #ring(ring: Ring, { media: profile, ...route }: Route): Promise<void> {
    const { media, signalling } = this.#options;
    const { legId } = ring.state.caller;
    try {
      const { mediaCallId, homeNodeId } = ring.state;
      const leg = { mediaCallId, legTag: legId, homeNodeId, isEmergency: isUrgent(ring.state) };
      const sdp = await media.offerAlone(leg, profile);
      // The offer may have been withdrawn in the meantime.
      if (this.#rings.has(legId)) signalling.call({ ...route, legId, sdp });
    } catch (error) {
      this.#log.error({ err: error, leg: legId }, 'failed to create an SDP offer for the seat');
      if (this.#rings.has(legId)) this.#refused(ring);
    }
  }

  async #answered(ring: Ring, sdp: string): Promise<void> {
    const { media, queue } = this.#options;
    const { offerId, seatId } = ring;
    const { caller, mediaCallId } = ring.state;
    try {
      await media.answerAlone({ mediaCallId, legTag: caller.legId }, sdp);
    } catch (error) {
      this.#log.error({ err: error, leg: caller.legId }, 'failed to set up media for the seat that answered');
      if (this.#rings.has(caller.legId)) this.#refused(ring);
      return;
    }
    if (!this.#rings.has(caller.legId)) return;
    const answered = { ...ring, state: { ...ring.state, caller: { ...caller, sdp, isAnswered: true } } };
    this.#rings.set(caller.legId, answered);
    queue.apply({ kind: 'offerAccepted', offerId, seatId });
    // Another seat answered first.
    if (this.#rings.has(caller.legId)) this.#drop(answered);
  }

  #connect(kept: PendingCallback, offerId: string, seatId: string): void {
    this.#pending.delete(kept.entryId);
    const ring = [...this.#rings.values()].find((one) => one.offerId === offerId && one.seatId === seatId);
    if (ring === undefined) return;
    this.#removeRing(ring.state.caller.legId);
    this.#record(kept, 'calling');
    this.#options.open(ring.state);
  }

  #removeRing(legId: string): void {
    this.#rings.delete(legId);
    this.#options.legs.release(legId, this);
  }

  #refused(ring: Ring, why?: 'unrung'): void {
    const { offerId, seatId } = ring;
    this.#drop(ring);
    this.#options.queue.apply({ kind: 'offerRefused', offerId, seatId, why });
  }

  #drop({ state }: Ring, isTaken = false): void {
    const { signalling, media } = this.#options;
    this.#removeRing(state.caller.legId);
    signalling.end(state.caller.legId, isTaken);
    media.close(state.mediaCallId).catch((error: unknown) => {
      this.#log.debug({ err: error }, 'failed to close the rtpengine session of the callback offer');
    });
  }
}
