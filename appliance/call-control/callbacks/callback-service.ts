/**
 * Who is called back: his place stays in the queue with the clock it had, and when it is his turn a seat rings. The
 * call-taker who answers hears music while the patient is called; from then on it is a call like any other.
 *
 *     kept ──his turn──► a seat rings ──answered──► calling ──he answers──► done
 *      ▲ ▲                   │ nobody                  │
 *      │ └───────────────────┘                         │ he does not: after a while, a few times
 *      └───────────────────────────────────────────────┘ ──► given up
 *
 * An emergency that is given up keeps its place, without being called, until somebody says that he takes care of it.
 *
 * A place is a fact in live state; a process or a node that dies costs the ring of that moment at most.
 */
import type { Clock } from '../../../cluster/base/clock.js';
import type { Log } from '../../../cluster/base/log.js';
import type { CallbackRecord } from '../../../cluster/store/cdr/cdr-port.js';
import type { CallState, KeptPlace, Place, Target } from '../calls/model/call-types.js';
import type { MediaPort } from '../ports/media-port.js';
import { openCall } from '../calls/model/next-call-state.js';
import { isUrgent, shownNumber } from '../calls/model/shown-number.js';
import type { LegEvent, SignallingPort } from '../ports/signalling-port.js';
import type { Dispatcher } from '../acd/acd.js';
import { localTimeOf } from '../routing/local-time.js';
import { moveTimes } from '../calls/model/clock-offset.js';
import type { DispatchEffect } from '../acd/model/dispatch-types.js';
import type { Callback, QueueEntry } from '../acd/model/queue-entry.js';
import type { Route } from '../calls/call-session.js';
import type { CallbackNote } from '../cdr/call-observer.js';

export interface CallbackDeskOptions {
  readonly node: string;
  readonly queue: Pick<Dispatcher, 'apply' | 'state'>;
  readonly media: Pick<MediaPort, 'offerAlone' | 'answerAlone' | 'close'>;
  readonly signalling: Pick<SignallingPort, 'call' | 'end'>;
  readonly findRoute: (target: Target, state: CallState) => Route | undefined;
  /** Of the department: when it opens; undefined: it is open. */
  readonly closedUntil: (departmentId: string) => number | undefined;
  /** By the rules of the house. */
  readonly mayCall: (number: string, isUrgent: boolean) => boolean;
  /** Of a number that a carrier has written in its own way. */
  readonly normalise: (number: string) => string;
  /** The partner has nobody to call at this number any more. */
  readonly tellOver: (number: string) => void;
  readonly nextCallId: () => string;
  /** Of the relay, for a call. */
  readonly newMediaCallId: (callId: string) => string;
  /** A call-taker has answered. @param state with the call-taker as caller: whom to dial is `callback` */
  readonly open: (state: CallState) => void;
  readonly onRecord: (record: CallbackNote) => void;
  readonly clock: Clock;
  readonly log: Log;
}

type DeskEffect = Extract<DispatchEffect, { readonly callId: string }>;

interface Kept {
  readonly entryId: string;
  readonly place: Place;
  readonly callback: Callback;
}

/** A seat that rings for a place. */
interface Ring {
  readonly kept: Kept;
  readonly offerId: string;
  readonly seatId: string;
  /** As it begins when the seat answers. */
  readonly state: CallState;
  readonly hasRung: boolean;
}

/** He has hardly put down the phone. */
const FIRST_AFTER_MS = 5000;
/** He has heard by then that he will be called back, should his node die before it can tell that his call is over. */
const OWN_CALL_MS_MAX = 60_000;
const AGAIN_AFTER_MS = 300_000;
/** An emergency: in which a phone finds its network again, or a hand the phone; all attempts are made in a few minutes. */
const URGENT_AGAIN_AFTER_MS = 20_000;
const ATTEMPTS_MAX = 3;
/** Not found, gone, incomplete, nowhere (RFC 3261 21.4.5, 21.4.10, 21.4.22, 21.6.3): it will not be there later. */
const NO_SUCH_NUMBER: ReadonlySet<number> = new Set([404, 410, 484, 604]);
const NEVER_WALL_MS = Number.MAX_SAFE_INTEGER;
/** Above whatever a routing document gives: whose line was cut comes first. */
const LOST_PRIORITY = 1_000_000;

export function numberOf(call: CallState): string {
  const { party } = call.caller;
  return party.kind === 'trunk' ? shownNumber(party, call) : '';
}

/** Its own answer: not silence, and not a way to it that was ill. */
function isOfPhone(status: number | undefined): boolean {
  return status !== undefined && status !== 408 && (status < 500 || status >= 600);
}

export class CallbackDesk {
  readonly #options: CallbackDeskOptions;
  readonly #log: Log;
  /** Of this node, by id of the place. */
  readonly #places = new Map<string, Kept>();
  /** By leg id. */
  readonly #rings = new Map<string, Ring>();
  /** Ids of places; a day has a few hundred. What the store says of them may be older than what was done here. */
  readonly #recorded = new Set<string>();

  constructor(options: CallbackDeskOptions) {
    this.#options = options;
    this.#log = options.log.child({ part: 'callbacks' });
  }

  /** @returns false when nobody knows his number, or may use it */
  canKeep(state: CallState): boolean {
    const number = numberOf(state);
    return /^\+?\d{3,20}$/.test(number) && this.#options.mayCall(number, isUrgent(state));
  }

  /** The caller of this call keeps his place although he goes. */
  keep(state: CallState, place: Place, reason: KeptPlace['reason']): void {
    const { party } = state.caller;
    if (party.kind !== 'trunk' || !this.canKeep(state)) return;
    const { nextCallId, clock } = this.#options;
    this.#add(nextCallId(), place, {
      number: numberOf(state),
      trunkId: party.trunkId,
      reason,
      ofCallId: state.callId,
      home: state.home,
      attempts: 0,
      dueWallMs: clock.wallMs() + (reason === 'lost' ? 0 : OWN_CALL_MS_MAX),
    });
  }

  /** Whether the call is one to this number that he has not answered yet. */
  isCalling({ name, callback, answeredWallMs }: CallState, number: string): boolean {
    const isUnderWay = name === 'seeking' && answeredWallMs === undefined;
    return isUnderWay && number !== '' && this.#isSame(callback, number);
  }

  /** Whether it is he who is to be called back. */
  isOf(callback: Pick<Callback, 'number'>, caller: CallState): boolean {
    return this.#isSame(callback, numberOf(caller));
  }

  /** Whether an emergency is to be called back at this number. */
  awaitsEmergency(number: string): boolean {
    return Object.values(this.#options.queue.state.entries).some(
      ({ callback, emergency }) => emergency !== undefined && this.#isSame(callback, number),
    );
  }

  /**
   * Who was to be called back has called again: he need not be any more, and waits where he would have waited.
   * @param called the call back that he has forestalled
   */
  takeUp(state: CallState, place: Place, called?: KeptPlace): Place {
    const number = numberOf(state);
    return number === '' ? place : this.#takeOver(place, number, called);
  }

  /** Two talk: whoever has called again, or was called back, need not be called any more. */
  onAnswered(state: CallState): void {
    const number = state.callback?.number ?? (state.direction === 'inbound' ? numberOf(state) : '');
    if (number === '') return;
    this.onOver(number);
    this.#options.tellOver(number);
  }

  /** He has been served, or has his place elsewhere. */
  onOver(number: string): void {
    for (const kept of this.#places.values()) {
      if (!this.#isSame(kept.callback, number)) continue;
      this.#leaveQueue(kept.entryId);
      this.#record(kept, 'done');
    }
  }

  #isSame(callback: Pick<Callback, 'number'> | undefined, number: string): boolean {
    const { normalise } = this.#options;
    return callback !== undefined && normalise(callback.number) === normalise(number);
  }

  /** A call whose line was cut, when its node died or later: he has not hung up. */
  keepLost(state: CallState): void {
    const { departmentId, openedWallMs, direction } = state;
    if (departmentId === undefined || direction !== 'inbound') return;
    const known = state.place ?? { departmentId, priority: 0, skills: [], arrivedWallMs: openedWallMs };
    const trigger = state.place?.trigger ?? (state.isEmergency ? 'lost' : undefined);
    this.keep(state, { ...known, priority: known.priority + LOST_PRIORITY, trigger }, 'lost');
  }

  /** A place of the process before, or of the partner whose address has come here. */
  restore(entry: QueueEntry): void {
    const { callback, callId: entryId, departmentId, priority, skills, arrivedWallMs, emergency } = entry;
    if (callback === undefined || this.#places.has(entryId)) return;
    const place = { departmentId, priority, skills, arrivedWallMs, trigger: emergency?.trigger };
    this.#places.set(entryId, { entryId, place, callback });
    const ours = { ...entry, mediaNode: this.#options.node, offer: undefined };
    this.#options.queue.apply({ kind: 'entryRestored', entry: ours });
  }

  onClockSet(byMs: number): void {
    for (const [entryId, kept] of this.#places) this.#places.set(entryId, moveTimes(kept, byMs));
  }

  /** Seats that ring for one of them. */
  get ringing(): readonly string[] {
    return [...this.#rings.values()].map(({ seatId }) => seatId);
  }

  /** This process has written down what became of it. */
  hasRecorded(entryId: string): boolean {
    return this.#recorded.has(entryId);
  }

  /**
   * A place out of the store: live state is gone with the power of both nodes, and generations have begun anew with it. The
   * store would refuse whatever becomes of the place as older than what it has: it goes on under another id.
   */
  recall(record: CallbackRecord): void {
    const { entryId, callId: ofCallId, department: departmentId, priority, skills, trigger } = record;
    const { number, trunkId, reason, home, attempts, arrivedWallMs } = record;
    const place = { departmentId, priority, skills, trigger, arrivedWallMs };
    this.#add(this.#options.nextCallId(), place, {
      number,
      trunkId,
      reason,
      ofCallId,
      home,
      attempts,
      dueWallMs: arrivedWallMs,
    });
    this.#recorded.add(entryId);
    this.#options.onRecord({ ...record, generation: record.generation + 1, state: 'done' });
  }

  /** The address has gone to the partner. @param onLeaving hears of each place before it goes */
  letGo(home: string, onLeaving: (entryId: string) => void): void {
    for (const [entryId, { callback }] of this.#places) {
      if (callback.home !== home) continue;
      onLeaving(entryId);
      this.#leaveQueue(entryId);
    }
  }

  /** @returns whether it is about a place of the desk's */
  onDispatch(effect: DeskEffect): boolean {
    const rings = [...this.#rings.values()].filter(({ kept }) => kept.entryId === effect.callId);
    const kept = this.#places.get(effect.callId);
    if (effect.kind === 'withdraw')
      for (const ring of rings)
        if (ring.seatId === effect.seatId) this.#drop(ring, effect.why === 'answeredElsewhere');
    if (kept === undefined) return rings.length > 0;
    if (effect.kind === 'offer') this.#offer(kept, effect.offerId, effect.seatId);
    else if (effect.kind === 'connect') this.#connect(kept, effect.offerId, effect.seatId);
    else if (effect.kind === 'expired') this.#expired(kept);
    return true;
  }

  /** @returns whether it is a leg of the desk's */
  onLeg(event: LegEvent): boolean {
    const ring = this.#rings.get(event.legId);
    if (ring === undefined) return false;
    if (event.kind === 'ringing') this.#rings.set(event.legId, { ...ring, hasRung: true });
    else if (event.kind === 'answered') void this.#answered(ring, event.sdp);
    else if (event.kind === 'failed' || event.kind === 'ended') {
      const { kept, seatId } = ring;
      const status = event.kind === 'failed' ? event.status : undefined;
      this.#log.info({ entry: kept.entryId, seat: seatId, status }, 'the seat did not take it');
      this.#refused(ring, !ring.hasRung && isOfPhone(status) ? 'unrung' : undefined);
    }
    return true;
  }

  /** A call is over that was to call somebody back, or in which he has asked for that. */
  callClosed({ callId, callback, answeredWallMs, endReason, home }: CallState): void {
    if (callback === undefined) {
      this.#hasHungUp(callId);
      return;
    }
    const { entryId, place, number, trunkId, reason, ofCallId, attempts, status = 0 } = callback;
    const isEmergency = place.trigger !== undefined;
    const dueWallMs = this.#options.clock.wallMs() + (isEmergency ? URGENT_AGAIN_AFTER_MS : AGAIN_AFTER_MS);
    const again = { number, trunkId, reason, ofCallId, home, attempts, dueWallMs };
    const isOnTheLine = answeredWallMs !== undefined || endReason === 'transferred';
    if (isOnTheLine) this.#record({ entryId, place, callback: again }, 'done');
    else if (attempts < ATTEMPTS_MAX && (isEmergency || !NO_SUCH_NUMBER.has(status)))
      this.#add(entryId, place, again);
    else if (isEmergency) this.#add(entryId, place, { ...again, dueWallMs: NEVER_WALL_MS, isGivenUp: true });
    else this.#record({ entryId, place, callback: again }, 'givenUp');
  }

  /** Somebody takes care of him in another way. @returns false when he does not wait here to be called back */
  giveUp(entryId: string): boolean {
    const kept = this.#places.get(entryId);
    if (kept === undefined) return false;
    this.#leaveQueue(entryId);
    this.#record(kept, 'givenUp');
    return true;
  }

  /** Until now he was busy in his own call. */
  #hasHungUp(callId: string): void {
    const places = [...this.#places.values()];
    const kept = places.find(({ callback }) => callback.ofCallId === callId && callback.reason === 'asked');
    if (kept === undefined) return;
    this.#leaveQueue(kept.entryId);
    const dueWallMs = this.#options.clock.wallMs() + FIRST_AFTER_MS;
    this.#add(kept.entryId, kept.place, { ...kept.callback, dueWallMs });
  }

  /** It may have closed before anybody was free for him: then his day begins when it opens. */
  #expired(kept: Kept): void {
    this.#places.delete(kept.entryId);
    if (this.#closedUntil(kept) === undefined) this.#record(kept, 'givenUp');
    else this.#add(kept.entryId, kept.place, kept.callback);
  }

  /** Nobody is called at night who has asked for it by day; an emergency is, and whose line was cut on the same day. */
  #closedUntil({ place, callback }: Pick<Kept, 'place' | 'callback'>): number | undefined {
    const { clock, closedUntil } = this.#options;
    const isOfToday = localTimeOf(place.arrivedWallMs).date === localTimeOf(clock.wallMs()).date;
    const isAwaited = place.trigger !== undefined || (callback.reason === 'lost' && isOfToday);
    return isAwaited ? undefined : closedUntil(place.departmentId);
  }

  #leaveQueue(entryId: string): void {
    this.#places.delete(entryId);
    this.#options.queue.apply({ kind: 'entryLeft', callId: entryId, why: 'elsewhere' });
  }

  /** Each has one place, at one of the nodes: with the clock and the rank of those that he had before. */
  #takeOver(place: Place, number: string, called?: KeptPlace): Place {
    const { queue, node, tellOver } = this.#options;
    const entries = Object.values(queue.state.entries).filter(({ callback }) =>
      this.#isSame(callback, number),
    );
    this.onOver(number);
    // Said before the partner hears of the new place: it would give up both.
    if (entries.some(({ mediaNode }) => mediaNode !== node)) tellOver(number);
    const before = entries.map(({ arrivedWallMs, priority, emergency, callback }) => ({
      arrivedWallMs,
      priority,
      trigger: emergency?.trigger,
      reason: callback?.reason,
    }));
    if (called !== undefined) before.push({ ...called.place, reason: called.reason });
    const isPromised = before.some(({ reason }) => reason === 'asked');
    return {
      ...place,
      ...(isPromised ? { isPromised } : {}),
      arrivedWallMs: Math.min(place.arrivedWallMs, ...before.map(({ arrivedWallMs }) => arrivedWallMs)),
      priority: Math.max(place.priority, ...before.map(({ priority }) => priority)),
      trigger: place.trigger ?? before.find(({ trigger }) => trigger !== undefined)?.trigger,
    };
  }

  #add(entryId: string, wanted: Place, asked: Callback): void {
    const { queue, node: mediaNode } = this.#options;
    const place = this.#takeOver(wanted, asked.number);
    const dueWallMs = Math.max(asked.dueWallMs, this.#closedUntil({ place, callback: asked }) ?? 0);
    const callback = { ...asked, dueWallMs };
    this.#log.info({ entry: entryId, call: callback.ofCallId, reason: callback.reason }, 'a place is kept');
    const kept = { entryId, place, callback };
    this.#places.set(entryId, kept);
    this.#record(kept, 'waiting');
    const { departmentId, priority, skills, arrivedWallMs, trigger } = place;
    const entry = {
      callId: entryId,
      departmentId,
      priority,
      skills,
      arrivedWallMs,
      mediaNode,
      callback,
    };
    queue.apply({ kind: 'entryArrived', entry, ...(trigger === undefined ? {} : { trigger }) });
  }

  #record({ entryId, place, callback }: Kept, state: CallbackNote['state']): void {
    this.#recorded.add(entryId);
    const { departmentId: department, priority, skills, trigger, arrivedWallMs } = place;
    const { ofCallId: callId, number, trunkId, reason, home, attempts } = callback;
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
      home,
      arrivedWallMs,
      state,
      attempts,
    });
  }

  #offer(kept: Kept, offerId: string, seatId: string): void {
    const { findRoute, queue } = this.#options;
    if (this.#closedUntil(kept) !== undefined) {
      this.#leaveQueue(kept.entryId);
      this.#add(kept.entryId, kept.place, kept.callback);
      return;
    }
    const state = this.#openCall(kept, seatId);
    // The seat sees whom it is about.
    const { number, trunkId } = kept.callback;
    const patient = { ...state.caller, party: { kind: 'trunk', trunkId, number } as const };
    const route = findRoute({ kind: 'seat', seatId }, { ...state, caller: patient });
    if (route === undefined) {
      queue.apply({ kind: 'offerRefused', offerId, seatId });
      return;
    }
    const ring = { kept, offerId, seatId, state, hasRung: false };
    this.#rings.set(state.caller.legId, ring);
    void this.#ring(ring, route);
  }

  #openCall({ entryId, place, callback }: Kept, seatId: string): CallState {
    const { nextCallId, newMediaCallId, clock } = this.#options;
    const { home, number, trunkId, reason, ofCallId, attempts } = callback;
    const callId = nextCallId();
    const opened = openCall(
      {
        callId,
        home,
        direction: 'outbound',
        party: { kind: 'seat', seatId },
        dialled: number,
        mediaCallId: newMediaCallId(callId),
        sdp: '',
        sipCallId: '',
      },
      clock.wallMs(),
    );
    const again = { entryId, place, number, trunkId, reason, ofCallId, attempts: attempts + 1 };
    return { ...opened, departmentId: place.departmentId, callback: again };
  }

  async #ring(ring: Ring, { media: profile, ...route }: Route): Promise<void> {
    const { media, signalling } = this.#options;
    const { legId } = ring.state.caller;
    try {
      const { mediaCallId, home } = ring.state;
      const leg = { mediaCallId, legTag: legId, home, isEmergency: isUrgent(ring.state) };
      const sdp = await media.offerAlone(leg, profile);
      // It may have been withdrawn meanwhile.
      if (this.#rings.has(legId)) signalling.call({ ...route, legId, sdp });
    } catch (error) {
      this.#log.error({ err: error, leg: legId }, 'nothing can be offered to the seat');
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
      this.#log.error({ err: error, leg: caller.legId }, 'the seat has no media');
      if (this.#rings.has(caller.legId)) this.#drop(ring);
      return;
    }
    if (!this.#rings.has(caller.legId)) return;
    const answered = { ...ring, state: { ...ring.state, caller: { ...caller, sdp, isAnswered: true } } };
    this.#rings.set(caller.legId, answered);
    queue.apply({ kind: 'offerAccepted', offerId, seatId });
    // Somebody else was quicker.
    if (this.#rings.has(caller.legId)) this.#drop(answered);
  }

  #connect(kept: Kept, offerId: string, seatId: string): void {
    this.#places.delete(kept.entryId);
    const ring = [...this.#rings.values()].find((one) => one.offerId === offerId && one.seatId === seatId);
    if (ring === undefined) return;
    this.#rings.delete(ring.state.caller.legId);
    this.#record(kept, 'calling');
    this.#options.open(ring.state);
  }

  #refused(ring: Ring, why?: 'unrung'): void {
    const { offerId, seatId } = ring;
    this.#drop(ring);
    this.#options.queue.apply({ kind: 'offerRefused', offerId, seatId, why });
  }

  #drop({ state }: Ring, isTaken = false): void {
    const { signalling, media } = this.#options;
    this.#rings.delete(state.caller.legId);
    signalling.end(state.caller.legId, isTaken);
    media.close(state.mediaCallId).catch((error: unknown) => {
      this.#log.debug({ err: error }, 'the relay has nothing of the ring');
    });
  }
}
