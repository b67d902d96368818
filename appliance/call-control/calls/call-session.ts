/**
 * One call at work: does what its machine says (calls/model/next-call-state.ts) at the relay and in SIP, and tells it what
 * came of it. Commands to the relay of one call go one after another; nothing here waits for the store, and an effect
 * that fails is an event of the machine or a line in the log, never the end of another call.
 */
import type { Clock } from '../../../cluster/base/clock.js';
import { isOperatingError } from '../../../cluster/base/errors.js';
import type { Log } from '../../../cluster/base/log.js';
import type {
  CallEffect,
  CallEvent,
  CallState,
  CallStep,
  CallTransition,
  EndReason,
  KeptPlace,
  Leg,
  Place,
  Target,
} from './model/call-types.js';
import type { JoinedLeg, MediaLeg, MediaPort, MediaProfile, MediaStatistics } from '../ports/media-port.js';
import { talksOn } from './model/call-draft.js';
import { isUrgent } from './model/shown-number.js';
import { nextCallState } from './model/next-call-state.js';
import { mediaErrors } from '../media/errors.js';
import {
  answerSameMedia,
  codecOf,
  isAtOtherPort,
  isHold,
  isSameKey,
  isSealedThrough,
  profileOf,
  withAgreedCodec,
} from '../media/sdp.js';
import type { OutgoingCall, SignallingPort, EarlyMedia } from '../ports/signalling-port.js';
import { moveTimes } from './model/clock-offset.js';
import type { PromptFiles } from '../prompts/prompt-resolver.js';

/** How a target is reached, and what it is offered. */
export type Route = Omit<OutgoingCall, 'legId' | 'sdp'> & { readonly media: MediaProfile };

/** What of the house a call needs; each answers at once. */
export interface CallHouse {
  /** Undefined: nobody can be reached there now. */
  findRoute(target: Target, state: CallState): Route | undefined;
  enqueue(callId: string, place: Place): void;
  leaveQueue(callId: string, why: 'abandoned' | 'elsewhere'): void;
  moveInQueue(callId: string, place: Place): void;
  /** Whoever has the call is called back from this place. */
  keepPlace(state: CallState, place: Place, reason: KeptPlace['reason']): void;
  raiseEmergency(callId: string, trigger: string): void;
  undoEmergency(callId: string): void;
  claimOffer(offerId: string, seatId: string): void;
  /** @param why forNow: it may have it in a moment; unrung: its phone did not ring; undefined: somebody there has refused it */
  refuseOffer(offerId: string, seatId: string, why: 'forNow' | 'unrung' | undefined): void;
  outsideFailed(callId: string): void;
  /** Nothing is heard of the party, and nobody reaches him. */
  partyLost(legId: string): void;
  seatBusy(seatId: string, callId: string): void;
  seatFree(seatId: string, callId: string, needsWrapUp: boolean): void;
  /** The partner takes calls, and can ring somebody. */
  hasPartnerForCalls(): boolean;
  /** A leg of the call is known by this id from now on. */
  ownLeg(legId: string, call: RunningCall): void;
  /** For another call of this one at the relay. */
  newMediaCallId(callId: string): string;
  /** What whoever is answered by nobody hears first: files, one after another. */
  greeting(state: CallState): readonly string[];
  onState(state: CallState): void;
  onStep(state: CallState, step: CallStep): void;
  onClosed(state: CallState, reason: EndReason, statistics: MediaStatistics | undefined): void;
}

export interface RunningCallOptions {
  readonly media: MediaPort;
  readonly signalling: SignallingPort;
  readonly house: CallHouse;
  readonly prompts: PromptFiles;
  /** How long a free seat rings before the caller is answered and greeted; 0: he is answered at once. */
  readonly ringFirstMs: number;
  readonly clock: Clock;
  readonly log: Log;
}

/** Music is played again and again for as long as anybody waits. */
const MUSIC_TIMES = 1000;
/** The queue has offered a seat by then, also one of the partner's. */
const OFFERED_MS = 50;
/**
 * A relay that hangs refuses at once. Without a pause whoever waits would be offered to every seat of both nodes within
 * milliseconds, which overloads the partner too (measured: 1645 offers in eight outages of 2 s).
 */
const NEXT_SEAT_MS = 500;
/** No person answers sooner. */
const GREETING_AFTER_MS = 300;
/** An INVITE of ours that crosses one of theirs is refused (RFC 3261 14.2). */
const REKEY_AFTER_MS = 200;
/** A telephone answers a re-INVITE by then. */
const ANSWER_MS_MAX = 1000;
/** Who gets other media has it by then, or cannot be reached. */
const RENEWED_MS_MAX = 2000;
/** Together more than phones wait until they register again. */
const AGAIN_MS = 1000;
const TRIES = 130;
/** Of a party that comes from another call, while others wait for it. */
const JOIN_TRIES = 3;
/** Of a phone that rang when its node died. */
const OLD_RING_MS = 2000;
/** The engine gives up after 5 s whoever rang for a call control that died (sip-engine-json.ts). */
const OLD_INVITE_MS = 6000;
/** Of an emergency that nobody takes: before the shortest patience of a network. */
const RING_MS_MAX = 45_000;
/** How long a farewell may take when nobody knows its length. */
const FAREWELL_MS_MAX = 15_000;
/** Without a reason each abort makes one, with a stack trace. */
const GONE = new Error('the caller has gone');

function statusOf(error: unknown): number {
  if (isOperatingError(error, 'MEDIA_NO_CODEC')) return 488;
  return isOperatingError(error) ? 503 : 500;
}

function isRelayIll(error: unknown): boolean {
  return isOperatingError(error, 'MEDIA_NO_ANSWER') || isOperatingError(error, 'MEDIA_UNREACHABLE');
}

/** It has an offer of its own under way (491), or lost its connection with the node that died (503). */
function isForNow(error: unknown): boolean {
  return (
    isOperatingError(error, 'SIGNALLING_REFUSED') && [491, 503].includes(Number(error.details['status']))
  );
}

/** Both parties are to be heard. */
export function isTalk({ name, caller, other }: CallState): boolean {
  return name === 'talking' && !caller.isHolding && other?.isHolding === false;
}

function isSrtp({ sdp }: Leg): boolean {
  return sdp.includes('RTP/SAVP');
}

/** @returns their tags at the relay. Where both do, it may still have a key of its own with each. */
export function encryptingIn({ caller, other }: CallState): readonly string[] {
  return [caller, other].flatMap((leg) => (leg !== undefined && isSrtp(leg) ? [leg.legId] : []));
}

type Handlers = {
  readonly [K in CallEffect['kind']]: (effect: Extract<CallEffect, { kind: K }>) => void;
};

export class RunningCall {
  readonly #options: RunningCallOptions;
  readonly #log: Log;
  readonly #events: CallEvent[] = [];
  #state: CallState;
  #isRunning = false;
  /** Commands to the relay, in order. */
  #relay: Promise<unknown> = Promise.resolve();
  /** All that gives both parties media anew, in order: a phone that is offered two at a time keeps the wrong one. */
  #renewal: Promise<void> = Promise.resolve();
  #renewals = 0;
  /** Who hears music now. */
  readonly #music = new Set<string>();
  /** To whom the relay plays something. */
  readonly #playing = new Set<string>();
  /** Of those, who is not heard by whoever holds him. */
  readonly #silenced = new Set<string>();
  /** Their media is elsewhere at the relay, and they have not taken that yet. */
  readonly #untold = new Set<string>();
  #isGreeted = false;
  /** Files that the caller is to hear once he is answered. */
  readonly #afterGreeting: string[] = [];
  /** What the caller hears before music goes on: files played together would cut each other off. */
  #speech: { readonly files: string[]; readonly stopped: AbortController } | undefined;
  /** Legs that send to the caller without the relay. */
  readonly #passed = new Set<string>();
  #adoptedMs = -Infinity;
  /** The relay's call whose ports are in the INVITE of each leg that rings: while others talk on it has one for itself. */
  readonly #offeredAt = new Map<string, string>();
  /** Whom the caller has heard before anybody answered. */
  #earlyLegId: string | undefined;
  /** Of the relay's call for which keys are due. */
  #freshId: string | undefined;
  #isLetGo = false;
  /** Undefined: it was not asked for. */
  #answering: Promise<boolean> | undefined;
  #farewell: Promise<void> = Promise.resolve();
  readonly #hasHungUp = new AbortController();

  readonly #handlers: Handlers = {
    ringBack: () => {
      const { signalling, house } = this.#options;
      const { legId } = this.#state.caller;
      signalling.ringBack(legId);
      // Without a partner a seat that rings here is surer than a line that may be dead.
      if (isUrgent(this.#state) && house.hasPartnerForCalls()) signalling.keepServing(legId);
      if (this.#state.place !== undefined) this.#answerInTime();
    },
    hearEarly: ({ legId, early }) => void this.#quietly(() => this.#hearEarly(legId, early)),
    greetCaller: () => {
      this.#options.clock.schedule(OFFERED_MS, () => {
        this.#greet();
      });
    },
    answerCaller: () => {
      this.#answering ??= this.#answerCaller(this.#state.caller);
    },
    refuseCaller: ({ status }) => {
      this.#options.signalling.refuse(this.#state.caller.legId, status);
    },
    farewell: ({ legId, reason }) => {
      this.#farewell = this.#quietly(() => this.#sayFarewell(legId, reason));
    },
    ring: ({ legId, target }) => {
      this.#ring(legId, target).catch((error: unknown) => {
        this.#giveUp(error);
      });
    },
    join: ({ legId, sdp }) => void this.#join(legId, sdp),
    rejoin: ({ legId }) => void this.#join(legId, undefined),
    endLeg: ({ legId, isTaken }) => {
      this.#options.signalling.end(legId, isTaken);
    },
    startMusic: ({ legId }) => void this.#quietly(() => this.#startMusic(legId)),
    stopMusic: ({ legId }) => void this.#quietly(() => this.#stopMusic(legId)),
    enqueue: ({ place }) => {
      this.#options.house.enqueue(this.#state.callId, place);
    },
    leaveQueue: ({ why }) => {
      this.#options.house.leaveQueue(this.#state.callId, why);
    },
    keepPlace: ({ place }) => {
      this.#options.house.keepPlace(this.#state, place, 'asked');
    },
    claimOffer: ({ offerId, seatId }) => {
      this.#options.house.claimOffer(offerId, seatId);
    },
    refuseOffer: ({ offerId, seatId, status, isUnrung }) => {
      const why = this.#isWayIll(status) ? 'forNow' : isUnrung === true ? 'unrung' : undefined;
      this.#options.house.refuseOffer(offerId, seatId, why);
    },
    outsideFailed: () => {
      this.#options.house.outsideFailed(this.#state.callId);
    },
    moveInQueue: ({ place }) => {
      this.#options.house.moveInQueue(this.#state.callId, place);
    },
    raiseEmergency: ({ trigger }) => {
      this.#options.house.raiseEmergency(this.#state.callId, trigger);
    },
    undoEmergency: () => {
      this.#options.house.undoEmergency(this.#state.callId);
    },
    seatBusy: ({ seatId }) => {
      this.#options.house.seatBusy(seatId, this.#state.callId);
    },
    seatFree: ({ seatId, needsWrapUp }) => {
      this.#options.house.seatFree(seatId, this.#state.callId, needsWrapUp);
    },
    notifyTransfer: ({ legId, status }) => {
      this.#options.signalling.notifyReferral(legId, status);
    },
    unblockMedia: () => void this.#quietly(() => this.#unblock()),
    restoreTalk: () => void this.#renew(() => this.#restoreTalk()),
    rebuildMedia: () => {
      const { mediaCallId } = this.#state;
      void this.#renew(async () => {
        // Fresh keys may have given the call another one at the relay meanwhile, or it may be over.
        const { name, mediaCallId: known } = this.#state;
        if (name !== 'ended' && known === mediaCallId) await this.#rebuild();
      });
    },
    note: ({ step }) => {
      this.#options.house.onStep(this.#state, step);
    },
    close: ({ reason }) => void this.#close(reason),
    ignored: ({ event, why }) => {
      this.#log.debug({ event, why }, 'nothing to do');
    },
  };

  constructor(state: CallState, options: RunningCallOptions) {
    this.#state = state;
    this.#options = options;
    this.#log = options.log.child({ call: state.callId });
  }

  get state(): CallState {
    return this.#state;
  }

  apply(event: CallEvent): void {
    // The partner would read that it has ended.
    if (this.#isLetGo) return;
    // Nobody is left to hear the end of it.
    if (event.kind === 'legEnded' && event.legId === this.#state.caller.legId) this.#hasHungUp.abort(GONE);
    this.#events.push(event);
    if (this.#isRunning) return;
    this.#isRunning = true;
    try {
      for (let next = this.#events.shift(); next !== undefined; next = this.#events.shift()) this.#step(next);
    } catch (error) {
      this.#giveUp(error);
    } finally {
      this.#isRunning = false;
    }
  }

  /** A fault of ours ends this one call: out of an event of SIP or of a timer it would end the process, and with it all. */
  #giveUp(error: unknown): void {
    const { media, signalling, house } = this.#options;
    const { caller, other, joining, ringing, callId, mediaCallId } = this.#state;
    this.#log.error({ err: error }, 'the call is given up');
    this.#events.length = 0;
    this.#state = { ...this.#state, name: 'ended', endReason: 'internalError' };
    this.#forgetOffers();
    const legs = [caller, other, joining?.leg, ...Object.values(ringing)];
    for (const leg of legs) if (leg !== undefined) signalling.end(leg.legId);
    // It may be the queue that is at fault: whatever else has the call lets it go all the same.
    this.#safely(() => {
      house.leaveQueue(callId, 'elsewhere');
    });
    this.#safely(() => {
      house.onClosed(this.#state, 'internalError', undefined);
    });
    void this.#quietly(async () => {
      await media.close(mediaCallId);
    });
  }

  /** A call of a process that is gone: its caller has been greeted. */
  goOn({ state, effects }: CallTransition): void {
    this.#isGreeted = true;
    this.#adoptedMs = this.#options.clock.monotonicMs();
    this.#options.media.adopt(state.mediaCallId);
    this.#state = state;
    this.#options.house.onState(state);
    try {
      for (const effect of effects) this.#run(effect);
    } catch (error) {
      this.#giveUp(error);
    }
  }

  /** The relay was ill when the caller was answered: he hears of it as soon as somebody talks to him over it. */
  answeredWithoutRelay(): void {
    this.#untold.add(this.#state.caller.legId);
  }

  /** The queue has other seats, and offers one that is busy again. Nobody stands in for who was dialled. */
  get #oldInviteUntilMs(): number {
    return this.#state.place === undefined ? this.#adoptedMs + OLD_INVITE_MS : -Infinity;
  }

  /** The relay, or the connection with the phone; or the phone has not heard yet that the ring before a takeover is over. */
  #isWayIll(status: number): boolean {
    const isFresh = this.#options.clock.monotonicMs() - this.#adoptedMs < OLD_RING_MS;
    return (status >= 500 && status < 600) || (status === 486 && isFresh);
  }

  onClockSet(byMs: number): void {
    this.#state = moveTimes(this.#state, byMs);
    this.#options.house.onState(this.#state);
  }

  /** Somebody else goes on with it: nothing is done any more, whatever still comes. @returns its legs */
  letGo(): readonly string[] {
    const { caller, other, joining, ringing } = this.#state;
    this.#isLetGo = true;
    this.#hasHungUp.abort(GONE);
    this.#music.clear();
    this.#events.length = 0;
    this.#forgetOffers();
    // An offer that is still being made for a seat leads to no INVITE.
    this.#state = { ...this.#state, name: 'ended', ringing: {} };
    const legs = [caller, other, joining?.leg, ...Object.values(ringing)];
    return legs.flatMap((leg) => (leg === undefined ? [] : [leg.legId]));
  }

  /**
   * A party has offered anew.
   * @param ours what it was offered or answered last
   * @returns the answer for it; undefined: not now, he or somebody else is being brought to the call
   * @throws what the relay throws
   */
  async renew(legId: string, sdp: string, ours: string): Promise<string | undefined> {
    const { caller, other, joining } = this.#state;
    // The relay would join him with what he offered before.
    if (joining?.leg.legId === legId) return undefined;
    const leg = caller.legId === legId ? caller : other;
    if (leg?.legId !== legId) return ours;
    const same = this.#untold.has(legId) ? undefined : answerSameMedia(ours, leg.sdp, sdp);
    if (same === undefined) return this.#renewAtRelay(leg, sdp);
    this.apply({ kind: 'legRenegotiated', legId, sdp, isHold: isHold(sdp) });
    return same;
  }

  /**
   * @returns undefined: somebody else is on his way (an offer from one of three ends rtpengine 10.5.3, and with it the media of all
   * calls, measured), or both get other media just now
   */
  async #renewAtRelay(leg: Leg, sdp: string): Promise<string | undefined> {
    if (this.#isRenewing) return undefined;
    const { legId } = leg;
    const spoken = codecOf(this.#agreed(leg));
    // Both may offer at the same time: the second one meets what the first has changed.
    return this.#inOrder(async () => {
      const { name, caller, other, joining } = this.#state;
      const isTalking = name === 'talking' && other !== undefined;
      if (!isTalking && (other ?? joining) !== undefined) return undefined;
      const counterpart = legId === caller.legId ? other : caller;
      const party = isTalking && counterpart ? this.#asJoined(counterpart) : undefined;
      const answer = await this.#options.media.renew(this.#mediaLeg(legId), sdp, party);
      this.#untold.delete(legId);
      this.apply({ kind: 'legRenegotiated', legId, sdp, isHold: isHold(sdp) });
      // What is played goes on in the codec in which it began.
      if (codecOf(answer) !== spoken) void this.#quietly(() => this.#playMusic(legId));
      return answer;
    });
  }

  /** Where two have each other's key, a new one of the one is told to the other; all else the relay does by itself. */
  #asJoined(party: Leg): JoinedLeg {
    const { legId, sdp } = party;
    const { signalling, clock } = this.#options;
    const agreed = this.#agreed(party);
    const answerTo = async (offer: string): Promise<string> => {
      const told = signalling.toldTo(legId);
      if (told === undefined || isSameKey(sdp, told, offer)) return agreed;
      const telling = this.#tell(legId, offer, 0).catch((error: unknown) => {
        this.#log.warn({ err: error, leg: legId }, 'the other party does not take the new key');
      });
      // Who has offered waits, and with him all that this call asks of the relay.
      const answered = await Promise.race([telling, clock.sleep(ANSWER_MS_MAX)]);
      if (typeof answered === 'string') return answered;
      void telling
        .then(() => clock.sleep(AGAIN_MS))
        .then(() => {
          this.#loseMedia(legId);
        });
      return agreed;
    };
    return { leg: this.#mediaLeg(legId), sdp: agreed, answerTo };
  }

  /** Both parties get other media: that sets right whatever they have been told of each other. */
  #loseMedia(legId: string): void {
    if (this.#state.name === 'talking' && this.#isHere(legId)) this.apply({ kind: 'mediaLost' });
  }

  /** What the party speaks of all that it could. */
  #agreed({ legId, sdp }: Pick<Leg, 'legId' | 'sdp'>): string {
    return withAgreedCodec(sdp, this.#options.signalling.toldTo(legId));
  }

  /**
   * Something to say to who waits; music goes on after it.
   * @param ifBusy what is true only now is left out while he hears something else, or is not answered yet
   */
  announce(files: readonly string[], ifBusy: 'wait' | 'skip'): void {
    const { caller } = this.#state;
    if (!this.#music.has(caller.legId)) {
      if (ifBusy === 'wait') this.#afterGreeting.push(...files);
    } else if (ifBusy === 'wait' || this.#speech === undefined)
      void this.#quietly(() => this.#say(caller.legId, files));
  }

  /**
   * Whatever the relay played ended with it: it writes down who talks with whom, and not what they hear besides. Who was silenced
   * when it wrote last is so again.
   */
  playAgain(): void {
    if (this.#state.wasSilenced) void this.#quietly(() => this.#unblock());
    for (const legId of this.#music) void this.#quietly(() => this.#playMusic(legId));
  }

  #step(event: CallEvent): void {
    const { clock, house } = this.#options;
    const { state, effects } = nextCallState(this.#state, event, clock.wallMs());
    this.#state = state;
    house.onState(state);
    for (const effect of effects) this.#run(effect);
    // Music for a leg that has left would silence those who are still here.
    for (const legId of this.#music) if (!this.#isHere(legId)) this.#music.delete(legId);
    this.#forgetOffers(Object.keys(state.ringing).concat(state.joining?.leg.legId ?? []));
    if (this.#freshId !== undefined && isTalk(state)) this.#rekeyLater(this.#freshId);
  }

  /** Who has been taken back has not heard our answer to that yet. */
  #rekeyLater(freshId: string): void {
    this.#freshId = undefined;
    this.#options.clock.schedule(REKEY_AFTER_MS, () => void this.rekey(freshId));
  }

  #run(effect: CallEffect): void {
    // The table has a handler for the kind of each effect; TypeScript cannot tie the two together.
    (this.#handlers[effect.kind] as (effect: CallEffect) => void)(effect);
  }

  #greet(): void {
    const { signalling, clock, ringFirstMs } = this.#options;
    if (!this.#isUnheard()) return;
    const answer = (): void => {
      if (this.#isUnheard()) this.#answering = this.#answerCaller(this.#state.caller);
    };
    if (ringFirstMs > OFFERED_MS && Object.keys(this.#state.ringing).length > 0) {
      signalling.ringBack(this.#state.caller.legId);
      clock.schedule(ringFirstMs - OFFERED_MS, answer);
    } else answer();
  }

  /**
   * Networks give a call up that rings for long, mobile ones after a minute: whoever has waited in vain until shortly before is
   * answered, and hears music. They count from his INVITE, also when it has come here from a process or a node that died.
   */
  #answerInTime(): void {
    const { clock } = this.#options;
    const rungMs = Math.max(0, clock.wallMs() - this.#state.openedWallMs);
    clock.schedule(Math.max(0, RING_MS_MAX - rungMs), () => {
      const { name, caller, place } = this.#state;
      const isInTime = name === 'seeking' && place !== undefined && !caller.isAnswered;
      if (!isInTime || this.#answering !== undefined) return;
      this.#isGreeted = true;
      this.#answering = this.#answerCaller(caller);
    });
  }

  /** He waits, and nobody answers him: an emergency goes on hearing ringing until a person does. */
  #isUnheard(): boolean {
    const { name, caller, place } = this.#state;
    const isWaiting = name === 'seeking' && place !== undefined && place.trigger === undefined;
    return isWaiting && !caller.isAnswered && this.#answering === undefined;
  }

  /** @returns whether the 200 is out */
  async #answerCaller({ legId, sdp }: Leg): Promise<boolean> {
    const { media, signalling } = this.#options;
    const { mediaCallId } = this.#state;
    try {
      const answer = await this.#inOrder(() => media.openAlone(this.#mediaLeg(legId), sdp));
      const isOut = await signalling.answer(legId, answer);
      if (isOut) this.apply({ kind: 'callerAnswered' });
      this.#mendAnswer(isOut, mediaCallId);
      return isOut;
    } catch (error) {
      this.#log.error({ err: error }, 'the caller cannot be answered');
      this.apply({ kind: 'callerAnswerFailed', status: statusOf(error) });
      return false;
    }
  }

  async #ring(legId: string, target: Target): Promise<void> {
    const { signalling, house } = this.#options;
    const route = house.findRoute(target, this.#state);
    if (route === undefined) {
      this.apply({ kind: 'legFailed', legId, status: 480 });
      return;
    }
    house.ownLeg(legId, this);
    const { media: profile, ...rest } = route;
    try {
      await this.#untilRenewed();
      const sdp = await (talksOn(this.#state)
        ? this.#offerAside(legId, profile)
        : this.#offerTogether(legId, profile));
      // It may have been withdrawn meanwhile.
      if (this.#state.ringing[legId] !== undefined)
        signalling.call({ ...rest, legId, sdp, oldInviteUntilMs: this.#oldInviteUntilMs });
    } catch (error) {
      this.#log.error({ err: error, leg: legId }, 'nothing can be offered to the leg');
      const { caller, ringing } = this.#state;
      // It is the caller's own offer: no other seat could take it, but he may offer something else.
      if (isOperatingError(error, 'MEDIA_NO_CODEC') && !caller.isAnswered)
        this.apply({ kind: 'callerAnswerFailed', status: 488 });
      else if (!this.#canPass(error, profile)) {
        this.#sendElsewhere(error);
        const isQueued = this.#state.place !== undefined && !isUrgent(this.#state);
        if (isQueued && isRelayIll(error)) await this.#options.clock.sleep(NEXT_SEAT_MS);
        this.apply({ kind: 'legFailed', legId, status: statusOf(error) });
      } else if (ringing[legId] !== undefined) {
        this.#passed.add(legId);
        signalling.call({ ...rest, legId, sdp: caller.sdp });
      }
    }
  }

  #offerTogether(legId: string, profile: MediaProfile): Promise<string> {
    this.#offeredAt.set(legId, this.#state.mediaCallId);
    const offered = this.#offerFromCaller(legId, profile);
    void this.#quietly(() => this.#hearKeys(offered));
    return offered;
  }

  /** The relay tells the keys of who waits only while his last offer has an answer (measured): nobody gives one again. */
  #hearKeys(offered: Promise<unknown>): Promise<void> {
    return this.#inOrder(async () => {
      await offered;
      const { name, caller, place } = this.#state;
      const isHeard = caller.isAnswered || this.#answering !== undefined;
      if (name !== 'seeking' || place === undefined || !isHeard) return;
      this.#checkPort(
        await this.#options.media.openAlone(this.#mediaLeg(caller.legId), this.#agreed(caller)),
      );
    });
  }

  /**
   * An offer that has waited for a relay which came back empty opens the call anew under its old name, so that nobody misses it
   * there. The caller would go on sending to the port of before.
   * @param answer what the relay would tell him now
   */
  #checkPort(answer: string): void {
    const { legId, isAnswered } = this.#state.caller;
    if (!isAnswered || this.#isRenewing || this.#untold.has(legId)) return;
    if (!isAtOtherPort(this.#options.signalling.toldTo(legId) ?? '', answer)) return;
    this.#log.warn({ leg: legId }, 'the relay has the caller at another port than he was told');
    this.apply({ kind: 'mediaLost' });
  }

  #offerFromCaller(legId: string, profile: MediaProfile): Promise<string> {
    const { caller } = this.#state;
    const [own, sdp] = [this.#mediaLeg(caller.legId), this.#agreed(caller)];
    return this.#inOrder(() => this.#options.media.offerFrom(own, sdp, legId, profile));
  }

  /** An offer from the media of the talk would take the patient's away from who talks to him (measured). */
  #offerAside(legId: string, profile: MediaProfile): Promise<string> {
    const mediaCallId = `${this.#state.mediaCallId}-${legId}`;
    this.#offeredAt.set(legId, mediaCallId);
    return this.#options.media.offerAlone({ ...this.#mediaLeg(legId), mediaCallId }, profile);
  }

  /** @param except legs that still need theirs */
  #forgetOffers(except: readonly string[] = []): void {
    for (const [legId, mediaCallId] of this.#offeredAt) {
      if (except.includes(legId)) continue;
      this.#offeredAt.delete(legId);
      if (mediaCallId === this.#state.mediaCallId) continue;
      void this.#quietly(async () => {
        await this.#options.media.close(mediaCallId);
      });
    }
  }

  /** An emergency without a relay: both parties send to each other, as far as they speak the same (rule 19c). */
  #canPass(error: unknown, profile: MediaProfile): boolean {
    const { place, caller } = this.#state;
    return isRelayIll(error) && place?.trigger !== undefined && isSrtp(caller) === (profile === 'srtp');
  }

  /** An emergency that no seat can take without a relay has that of the partner, unless somebody rings here all the same. */
  #sendElsewhere(error: unknown): void {
    const { signalling, house } = this.#options;
    const { name, caller, ringing } = this.#state;
    const isLast = name === 'seeking' && Object.keys(ringing).length <= 1;
    if (isRelayIll(error) && isUrgent(this.#state) && isLast && house.hasPartnerForCalls())
      signalling.sendElsewhere(caller.legId);
  }

  /** @param answered undefined: the party has had media in another call */
  async #join(legId: string, answered: string | undefined): Promise<void> {
    const { signalling } = this.#options;
    try {
      await this.#untilRenewed();
      const { caller, mediaCallId } = this.#state;
      const isPassed = this.#passed.has(legId);
      const isElsewhere = (this.#offeredAt.get(legId) ?? mediaCallId) !== mediaCallId;
      const sdp = answered === undefined || isElsewhere ? await this.#bringIn(legId) : answered;
      const answer = isPassed ? sdp : await this.#connect(caller, legId, sdp);
      // Who has been answered by the relay before hears of the other party by a re-INVITE.
      if (isPassed && caller.isAnswered) await signalling.renegotiate(caller.legId, sdp);
      else if (this.#untold.has(caller.legId))
        void this.#quietly(async () => {
          await this.#tell(caller.legId, answer);
        });
      if (!(await this.#hasAnswer(caller, answer, mediaCallId))) return;
      this.apply({ kind: 'joined', legId, sdp });
      if (!isPassed) this.#checkPort(answer);
    } catch (error) {
      this.#log.error({ err: error, leg: legId }, 'the parties cannot be joined');
      this.apply({ kind: 'joinFailed', legId, status: statusOf(error) });
    }
  }

  /** A party that has media elsewhere is offered that of this call. @returns its answer */
  async #bringIn(legId: string): Promise<string> {
    const { joining } = this.#state;
    const offer = await this.#offerFromCaller(legId, profileOf(joining?.leg.sdp ?? ''));
    return this.#tell(legId, offer, JOIN_TRIES);
  }

  /** @returns false: he has gone while he was answered, and is told of as ended */
  async #hasAnswer({ legId, isAnswered }: Leg, answer: string, mediaCallId: string): Promise<boolean> {
    // A seat may be quicker than our own 200.
    if (isAnswered || this.#answering !== undefined) return isAnswered || (await this.#answering) === true;
    const isOut = await this.#options.signalling.answer(legId, answer);
    this.#mendAnswer(isOut, mediaCallId);
    return isOut;
  }

  /** The relay may have lost the call while the caller was answered with its ports. */
  #mendAnswer(isOut: boolean, mediaCallId: string): void {
    if (isOut && this.#state.mediaCallId !== mediaCallId)
      this.#options.clock.schedule(0, () => {
        this.apply({ kind: 'mediaLost' });
      });
  }

  async #hearEarly(legId: string, { status, sdp }: EarlyMedia): Promise<void> {
    const { caller } = this.#state;
    const { signalling } = this.#options;
    try {
      const heard = this.#connect(caller, legId, sdp);
      this.#earlyLegId = legId;
      const answer = await heard;
      // It may have been answered, or be over, meanwhile.
      if (this.#state.ringing[legId] !== undefined)
        signalling.ringBack(caller.legId, { status, sdp: answer });
    } catch (error) {
      // He hears that it rings, and not what is said.
      signalling.ringBack(caller.legId);
      throw error;
    }
  }

  /** @returns the answer for the caller */
  #connect(caller: Leg, legId: string, sdp: string): Promise<string> {
    const { media } = this.#options;
    const { other, wasSilenced } = this.#state;
    const [own, joined, before] = [
      this.#mediaLeg(caller.legId),
      this.#mediaLeg(legId),
      other?.legId ?? this.#earlyLegId,
    ];
    const former = before === undefined || before === legId ? undefined : this.#mediaLeg(before);
    const wasHeardEarly = this.#earlyLegId === legId;
    this.#earlyLegId = undefined;
    return this.#inOrder(async () => {
      // A second answer to the same offer may name another codec, which the relay would not translate (measured).
      if (wasHeardEarly) await media.offerFrom(own, this.#agreed(caller), legId, profileOf(sdp));
      const answer = await media.joinTo(own, caller.sdp, joined, sdp, former);
      // The relay may give him the place of one who has gone while he was silenced, and whoever held that one is silent, too.
      if (wasSilenced) await media.unblock([own, joined]);
      return answer;
    });
  }

  async #startMusic(legId: string): Promise<void> {
    if (this.#music.has(legId)) return;
    this.#music.add(legId);
    const { caller, answeredWallMs, direction } = this.#state;
    const isNew = answeredWallMs === undefined && legId === caller.legId && direction === 'inbound';
    if (isNew && !this.#isGreeted) {
      this.#isGreeted = true;
      // What is answered at once needs no greeting, and half a word of it would only irritate.
      await this.#options.clock.sleep(GREETING_AFTER_MS);
      await this.#say(legId, [...this.#options.house.greeting(this.#state), ...this.#afterGreeting]);
    } else await this.#playMusic(legId);
  }

  async #playMusic(legId: string): Promise<void> {
    const { media, prompts } = this.#options;
    await this.#inOrder(async () => {
      if (!this.#music.has(legId)) return;
      this.#playing.add(legId);
      await media.play(this.#mediaLeg(legId), this.#silence(legId), {
        file: prompts.music,
        repeatTimes: MUSIC_TIMES,
      });
    });
  }

  async #stopMusic(legId: string): Promise<void> {
    if (!this.#music.delete(legId)) return;
    if (legId === this.#state.caller.legId) {
      this.#speech?.stopped.abort();
      this.#speech = undefined;
    }
    const { media } = this.#options;
    await this.#inOrder(async () => {
      if (this.#playing.delete(legId)) await media.stopPlaying(this.#mediaLeg(legId), this.#unsilence(legId));
    });
  }

  /** One file after another, then music again; nothing more once somebody answers him. */
  async #say(legId: string, files: readonly string[]): Promise<void> {
    if (!this.#music.has(legId)) return;
    if (this.#speech !== undefined) {
      this.#speech.files.push(...files);
      return;
    }
    const speech = { files: [...files], stopped: new AbortController() };
    this.#speech = speech;
    try {
      await this.#sayAll(legId, speech.files, speech.stopped.signal);
    } finally {
      if (this.#speech === speech) this.#speech = undefined;
    }
    if (!speech.stopped.signal.aborted) await this.#playMusic(legId);
  }

  /** @param files more may come while they are said */
  async #sayAll(legId: string, files: string[], stopped: AbortSignal): Promise<void> {
    for (let file = files.shift(); file !== undefined; file = files.shift()) {
      if (!this.#music.has(legId) || stopped.aborted) return;
      this.#playing.add(legId);
      const lengthMs = await this.#playFile(legId, file, () => this.#silence(legId));
      await this.#options.clock.sleep(lengthMs, stopped).catch(() => undefined);
    }
  }

  /** @returns how long it is; 0 when it cannot be played: what comes after it is heard all the same */
  async #playFile(legId: string, file: string, others: () => readonly MediaLeg[]): Promise<number> {
    const { media } = this.#options;
    try {
      const { lengthMs } = await this.#inOrder(() => media.play(this.#mediaLeg(legId), others(), { file }));
      return lengthMs;
    } catch (error) {
      this.#log.error({ err: error, file }, 'a recording cannot be played');
      return 0;
    }
  }

  async #sayFarewell(legId: string, reason: string): Promise<void> {
    const { prompts, signalling, clock } = this.#options;
    this.#music.delete(legId);
    try {
      for (const file of prompts.spoken(reason)) {
        if (this.#hasHungUp.signal.aborted) return;
        const lengthMs = await this.#playFile(legId, file, () => []);
        await clock.sleep(Math.min(lengthMs, FAREWELL_MS_MAX), this.#hasHungUp.signal).catch(() => undefined);
      }
    } finally {
      signalling.end(legId);
    }
  }

  async #unblock(): Promise<void> {
    const { caller, other } = this.#state;
    const legs = [caller, other].flatMap((leg) => (leg === undefined ? [] : [this.#mediaLeg(leg.legId)]));
    await this.#inOrder(() => this.#options.media.unblock(legs));
  }

  /** An offer to somebody else has taken the caller's media from who talked before (measured). */
  async #restoreTalk(): Promise<void> {
    const { caller, other, wasSilenced } = this.#state;
    if (other === undefined) return;
    const { media, signalling } = this.#options;
    const [own, sdp] = [this.#mediaLeg(caller.legId), this.#agreed(caller)];
    const answer = await this.#inOrder(() => media.renew(own, sdp, this.#asJoined(other)));
    if (wasSilenced && isTalk(this.#state)) await this.#unblock();
    const told = signalling.toldTo(caller.legId);
    if (told === undefined || isSameKey(caller.sdp, told, answer)) return;
    const answered = await this.#tell(caller.legId, answer);
    // Phones may answer with another key of their own, which the other party does not know.
    if (!isSameKey(answered, caller.sdp, answered)) this.#loseMedia(caller.legId);
  }

  /** The relay has forgotten the call: everybody who is in it gets new ports. */
  async #rebuild(): Promise<void> {
    const { media, house } = this.#options;
    const { callId, caller, mediaCallId: lost } = this.#state;
    // By another name: the partner's relay may still have what was lost here, and keeps its ports when the call comes there.
    const mediaCallId = house.newMediaCallId(callId);
    try {
      if (caller.isAnswered) await this.#moveAll(caller, mediaCallId);
      // Whoever rings for him is offered it when he answers.
      else this.apply({ kind: 'mediaRenewed', mediaCallId, legId: caller.legId, sdp: caller.sdp });
    } finally {
      // Who has hung up meanwhile has closed the one that the call had then.
      await media.close(this.#state.mediaCallId === mediaCallId ? lost : mediaCallId);
    }
  }

  async #moveAll({ legId, sdp }: Leg, mediaCallId: string): Promise<void> {
    const { media } = this.#options;
    const own = { ...this.#mediaLeg(legId), mediaCallId };
    const offer = await this.#inOrder(() => media.offerAlone(own, profileOf(sdp)));
    const answered = await this.#tellWaiting(legId, offer);
    await this.#inOrder(() => media.answerAlone(own, answered));
    try {
      const { other } = this.#state;
      if (other !== undefined) await this.#bringTo(own, answered, other);
    } finally {
      // Not before: whoever goes on with the call after a death would take it for whole.
      this.apply({ kind: 'mediaRenewed', mediaCallId, legId, sdp: answered });
      this.playAgain();
    }
  }

  /** @param own of the caller, who has media there alone @param sdp what he answered */
  async #bringTo(own: MediaLeg, sdp: string, other: Leg): Promise<void> {
    const { media } = this.#options;
    const joined = { ...own, legTag: other.legId };
    const agreed = this.#agreed({ legId: own.legTag, sdp });
    const offer = await this.#inOrder(() => media.offerFrom(own, agreed, other.legId, profileOf(other.sdp)));
    const answered = await this.#tell(other.legId, offer);
    await this.#inOrder(() => media.joinTo(own, sdp, joined, answered, undefined));
  }

  /** Of whom nothing is heard, and whose carrier takes no connection any more, he must not keep a place for ever. */
  async #tellWaiting(legId: string, sdp: string): Promise<string> {
    try {
      return await this.#tell(legId, sdp);
    } catch (error) {
      // He has hung up, and nobody was told: he would have a place for ever, and the seat that takes him hears nobody.
      if (isOperatingError(error, 'SIGNALLING_GONE')) this.apply({ kind: 'legEnded', legId });
      else if (isForNow(error) && this.#state.name === 'seeking') this.#options.house.partyLost(legId);
      throw error;
    }
  }

  /** The party is told by which address of ours it reaches the call now; its media stays. Never rejects. */
  tellPlace(legId: string): Promise<void> {
    return this.#quietly(async () => {
      await this.#tell(legId, undefined);
    });
  }

  /**
   * The party is told where its media is now, again and again while it cannot take it.
   * @param sdp undefined: where it was @returns its answer
   */
  async #tell(legId: string, sdp: string | undefined, tries = TRIES): Promise<string> {
    if (sdp !== undefined) this.#untold.add(legId);
    for (let triesLeft = tries; ; triesLeft -= 1) {
      try {
        const answered = await this.#options.signalling.renegotiate(legId, sdp);
        this.#untold.delete(legId);
        const { mediaCallId } = this.#state;
        if (answered !== '') this.apply({ kind: 'mediaRenewed', mediaCallId, legId, sdp: answered });
        return answered;
      } catch (error) {
        if (!isForNow(error) || triesLeft === 0) throw error;
        await this.#options.clock.sleep(AGAIN_MS);
        // In another call he would lose the media that he has there.
        if (!this.#isHere(legId)) throw error;
      }
    }
  }

  #isHere(legId: string): boolean {
    const { name, caller, other, joining } = this.#state;
    return name !== 'ended' && [caller, other, joining?.leg].some((leg) => leg?.legId === legId);
  }

  /**
   * After a restart of relay or call control, or a takeover with a copy that was late (srtp-counter-sync.ts), whoever encrypts gets
   * fresh keys (continuity rule 17): one party, or both when the relay has a key of its own with each. Only a new call at the relay has new
   * ports, with which keys and counters begin anew (RFC 4568 7.1.4). Whoever is on hold or waits hears music as it is; the
   * keys are due when two parties talk. A phone whose connection has died with the node is asked again until it has a new
   * one. Never rejects.
   * @param freshId of the call at the relay
   */
  rekey(freshId: string, triesLeft = TRIES): Promise<void> {
    return this.#renew(() => this.#rekey(freshId, triesLeft));
  }

  async #rekey(freshId: string, triesLeft: number): Promise<void> {
    const { caller, other, mediaCallId, miscountedId } = this.#state;
    if (mediaCallId === freshId) return;
    // The call may go to the partner before it has them, to whom a count that goes on wrongly looks right.
    if (miscountedId !== mediaCallId && encryptingIn(this.#state).length > 0)
      this.apply({ kind: 'countLost' });
    if (other === undefined || !isTalk(this.#state)) {
      this.#freshId = freshId;
      return;
    }
    const renewKeys = this.#findKeys(freshId, caller, other);
    if (renewKeys === undefined) return;
    try {
      await renewKeys();
    } catch (error) {
      if (!(isForNow(error) || isRelayIll(error)) || triesLeft === 0) throw error;
      const { clock, house } = this.#options;
      // What a relay that hung has made of the order is not known.
      const nextId = isRelayIll(error) ? house.newMediaCallId(this.#state.callId) : freshId;
      clock.schedule(AGAIN_MS, () => void this.rekey(nextId, triesLeft - 1));
    } finally {
      // Who has hung up meanwhile has closed the one that the call had then.
      const unused = this.#state.mediaCallId === freshId ? mediaCallId : freshId;
      await this.#inOrder(() => this.#options.media.close(unused));
    }
  }

  /** @returns what renews those that the relay has; undefined: it has none */
  #findKeys(freshId: string, caller: Leg, other: Leg): (() => Promise<void>) | undefined {
    if (isSrtp(caller) && isSrtp(other)) {
      const told = this.#options.signalling.toldTo(caller.legId) ?? other.sdp;
      // Between two who have each other's key the relay counts nothing, and nothing can be lost.
      return isSealedThrough(told, other.sdp) ? undefined : () => this.#rekeyBoth(freshId, caller, other);
    }
    if (isSrtp(caller)) return () => this.#rekeyOne(freshId, caller, other);
    return isSrtp(other) ? () => this.#rekeyOne(freshId, other, caller) : undefined;
  }

  async #rekeyOne(freshId: string, srtp: Leg, rtp: Leg): Promise<void> {
    const { media, signalling } = this.#options;
    const plain = { ...this.#freshLeg(rtp, freshId), isUntold: true };
    const sealed = this.#freshLeg(srtp, freshId);
    const offer = await this.#inOrder(() => media.offerFrom(plain, rtp.sdp, srtp.legId, 'srtp'));
    const sdp = await signalling.renegotiate(srtp.legId, offer);
    const answer = await this.#inOrder(() => media.joinTo(plain, rtp.sdp, sealed, sdp, undefined));
    this.apply({ kind: 'mediaRenewed', mediaCallId: freshId, legId: srtp.legId, sdp });
    await this.#tell(rtp.legId, answer);
  }

  /** The caller first, as one who is alone: the other is offered what he answers. His own side stays as it is then (measured). */
  async #rekeyBoth(freshId: string, caller: Leg, other: Leg): Promise<void> {
    const { media, signalling } = this.#options;
    const own = this.#freshLeg(caller, freshId);
    const first = await this.#inOrder(() => media.offerAlone(own, 'srtp'));
    const sdp = await signalling.renegotiate(caller.legId, first);
    await this.#inOrder(() => media.answerAlone(own, sdp));
    this.apply({ kind: 'mediaRenewed', mediaCallId: freshId, legId: caller.legId, sdp });
    try {
      await this.#bringTo(own, sdp, other);
    } catch (error) {
      // One of them is at the new call, the other at the old one: both get another.
      this.apply({ kind: 'mediaLost' });
      throw error;
    }
  }

  get #isRenewing(): boolean {
    return this.#renewals > 0;
  }

  /** The relay knows a party that gets other media only when it has answered. @throws MEDIA_UNREACHABLE after a while */
  async #untilRenewed(): Promise<void> {
    if (!this.#isRenewing) return;
    const isLate = this.#options.clock.sleep(RENEWED_MS_MAX).then(() => true);
    if ((await Promise.race([this.#renewal, isLate])) === true)
      throw mediaErrors.MEDIA_UNREACHABLE({ command: 'offer' });
  }

  #renew(act: () => Promise<void>): Promise<void> {
    this.#renewals += 1;
    this.#renewal = this.#renewal
      .then(() => this.#quietly(act))
      .then(() => {
        this.#renewals -= 1;
      });
    return this.#renewal;
  }

  async #close(reason: EndReason): Promise<void> {
    const { media, house } = this.#options;
    const state = this.#state;
    this.#music.clear();
    let statistics: MediaStatistics | undefined;
    await this.#quietly(async () => {
      await this.#farewell;
      statistics = await this.#inOrder(() => media.close(state.mediaCallId));
    });
    this.#safely(() => {
      house.onClosed(state, reason, statistics);
    });
  }

  #mediaLeg(legId: string): MediaLeg {
    const { mediaCallId, home } = this.#state;
    return { mediaCallId, legTag: legId, home, isEmergency: isUrgent(this.#state) };
  }

  /** Who talks and hears nothing goes before music: after a death a hundred orders wait for the relay (ADR 42). */
  #freshLeg({ legId }: Leg, freshId: string): MediaLeg {
    return { ...this.#mediaLeg(legId), mediaCallId: freshId, isReplacement: true };
  }

  #otherLegs(legId: string): readonly MediaLeg[] {
    const { caller, other } = this.#state;
    return [caller, ...(other === undefined ? [] : [other])]
      .filter((leg) => leg.legId !== legId)
      .map((leg) => this.#mediaLeg(leg.legId));
  }

  /** Who must not be heard while the leg hears something: who holds it hears nobody, either (RFC 3264 8.4). */
  #silence(legId: string): readonly MediaLeg[] {
    const others = this.#otherLegs(legId);
    const { caller, other } = this.#state;
    if (!caller.isHolding && other?.isHolding !== true) return others;
    this.#silenced.add(legId);
    return [this.#mediaLeg(legId), ...others];
  }

  /** The same when it is over; another party may have come meanwhile. */
  #unsilence(legId: string): readonly MediaLeg[] {
    const others = this.#otherLegs(legId);
    return this.#silenced.delete(legId) ? [this.#mediaLeg(legId), ...others] : others;
  }

  #inOrder<T>(act: () => Promise<T>): Promise<T> {
    const done = this.#relay.then(act, act);
    this.#relay = done.catch(() => undefined);
    return done;
  }

  /** Nobody is left who could do anything about it; thrown it would end the process. */
  #safely(act: () => void): void {
    try {
      act();
    } catch (error) {
      this.#log.error({ err: error }, 'the end of the call was not taken by all');
    }
  }

  async #quietly(act: () => Promise<void>): Promise<void> {
    try {
      await act();
    } catch (error) {
      this.#log.warn({ err: error }, 'the call goes on without it');
    }
  }
}
