/**
 * Runs one call: executes the effects of its state machine (call/next-call-state.ts) in rtpengine and SIP, and feeds
 * the results back as events. A call's rtpengine commands run one at a time, and nothing waits for the store. A failed
 * effect becomes an event or a log line and never affects another call.
 */
import type { Clock } from '../../../cluster/base/clock.js';
import { isOperatingError } from '../../../cluster/base/errors.js';
import type { Log } from '../../../cluster/base/log.js';
import type {
  CallEffect,
  CallEvent,
  CallState,
  CallTransition,
  EndReason,
  Leg,
  Target,
} from './model/call-types.js';
import type { JoinedLeg, MediaLeg, MediaPort, MediaProfile, MediaStatistics } from '../ports/media-port.js';
import { staysConnected } from './model/call-draft.js';
import { isUrgent } from './model/shown-number.js';
import { nextCallState } from './model/next-call-state.js';
import { mediaErrors } from '../media/errors.js';
import {
  answerSameMedia,
  codecOf,
  isAtOtherPort,
  isHold,
  isSameKey,
  isSrtpPassthrough,
  profileOf,
  withAgreedCodec,
} from '../media/sdp.js';
import type { OutgoingCall, SignallingPort, EarlyMedia } from '../ports/signalling-port.js';
import type { CallServices } from './call-services.js';
import { shiftTimestamps } from './model/clock-offset.js';
import type { PromptResolver } from '../prompts/prompt-resolver.js';

/** How to reach a target, and the media profile to offer it. */
export type Route = Omit<OutgoingCall, 'legId' | 'sdp'> & { readonly media: MediaProfile };

export interface CallSessionOptions {
  readonly media: MediaPort;
  readonly signalling: SignallingPort;
  readonly house: CallServices;
  readonly prompts: PromptResolver;
  /** How long a free seat rings before the caller is answered and greeted; 0 answers immediately. */
  readonly ringFirstMs: number;
  readonly clock: Clock;
  readonly log: Log;
}

/** Repeat count for music on hold, high enough to outlast any wait. */
const MOH_REPEATS = 1000;
/** By this time the ACD has offered a seat, including one of the partner's. */
const OFFER_DELAY_MS = 50;
/**
 * Pause before the next seat is tried. A hung rtpengine fails immediately, so without it a caller would be offered to
 * every seat on both nodes within milliseconds, overloading the partner too (measured: 1645 offers in eight outages of
 * 2 s).
 */
const NEXT_SEAT_DELAY_MS = 500;
/** Delay before the greeting; no person answers faster than this. */
const GREETING_AFTER_MS = 300;
/** Delay before a rekey, because our INVITE is rejected if it crosses the party's (RFC 3261 14.2). */
const REKEY_AFTER_MS = 200;
/** A phone answers a re-INVITE within this time. */
const REINVITE_TIMEOUT_MS = 1000;
/** Within this time a party has accepted new media or is unreachable. */
const MEDIA_RENEWAL_TIMEOUT_MS = 2000;
/** Interval times tries exceeds the longest time until a phone re-registers. */
const RETRY_MS = 1000;
const TRIES = 130;
/** Fewer tries for a party that joins from another call, because others are waiting. */
const JOIN_TRIES = 3;
/** How long a phone may still be ringing for a node that has failed. */
const OLD_RING_MS = 2000;
/** The engine cancels the INVITEs of a crashed call control after 5 s (sip-engine-json.ts). */
const OLD_INVITE_MS = 6000;
/** Maximum ringback time for an unanswered emergency; below the shortest timeout of any carrier network. */
const RING_MS_MAX = 45_000;
/** Upper limit on the wait for each file of a closing announcement. */
const CLOSING_ANNOUNCEMENT_MS_MAX = 15_000;
/** A shared abort reason; otherwise each abort creates an error with a stack trace. */
const GONE = new Error('the caller has gone');

function statusOf(error: unknown): number {
  if (isOperatingError(error, 'MEDIA_NO_CODEC')) return 488;
  return isOperatingError(error) ? 503 : 500;
}

function isRelayUnavailable(error: unknown): boolean {
  return isOperatingError(error, 'MEDIA_NO_ANSWER') || isOperatingError(error, 'MEDIA_UNREACHABLE');
}

/**
 * Whether the failure is transient: the party has its own offer pending (491) or lost its connection to a failed node
 * (503).
 */
function isTransientFailure(error: unknown): boolean {
  return (
    isOperatingError(error, 'SIGNALLING_REFUSED') && [491, 503].includes(Number(error.details['status']))
  );
}

/** Whether the call is connected and neither party is on hold. */
export function isTwoWayAudio({ name, caller, other }: CallState): boolean {
  return name === 'talking' && !caller.isHolding && other?.isHolding === false;
}

function isSrtp({ sdp }: Leg): boolean {
  return sdp.includes('RTP/SAVP');
}

/**
 * Returns the rtpengine tags of the legs that use SRTP. If both do, rtpengine may still use a separate key with each.
 */
export function srtpLegTags({ caller, other }: CallState): readonly string[] {
  return [caller, other].flatMap((leg) => (leg !== undefined && isSrtp(leg) ? [leg.legId] : []));
}

type Handlers = {
  readonly [K in CallEffect['kind']]: (effect: Extract<CallEffect, { kind: K }>) => void;
};

export class CallSession {
  readonly #options: CallSessionOptions;
  readonly #log: Log;
  readonly #events: CallEvent[] = [];
  #state: CallState;
  #isRunning = false;
  /** Serialises this call's rtpengine commands. */
  #relay: Promise<unknown> = Promise.resolve();
  /**
   * Serialises operations that give both parties new media. A phone that gets two offers at once keeps the wrong one.
   */
  #renewal: Promise<void> = Promise.resolve();
  #renewals = 0;
  /** Legs that are on music on hold. */
  readonly #music = new Set<string>();
  /** Legs to which rtpengine is playing a file. */
  readonly #playing = new Set<string>();
  /** Those of the legs whose own media is blocked towards the party that holds them. */
  readonly #silenced = new Set<string>();
  /** Legs whose rtpengine media has changed and that have not accepted the re-INVITE yet. */
  readonly #reinvitePending = new Set<string>();
  #isGreeted = false;
  /** Files to play once the caller has been answered and greeted. */
  readonly #afterGreeting: string[] = [];
  /**
   * The announcements queued for the caller before music resumes. Played concurrently, they would cut each other off.
   */
  #announcements: { readonly files: string[]; readonly stopped: AbortController } | undefined;
  /** Legs that exchange media directly with the caller, bypassing rtpengine. */
  readonly #directMediaLegs = new Set<string>();
  #adoptedMs = -Infinity;
  /**
   * The rtpengine session offered in each ringing leg's INVITE. A leg gets a separate session while the other parties
   * stay connected.
   */
  readonly #offeredAt = new Map<string, string>();
  /** The leg whose early media the caller has heard. */
  #earlyLegId: string | undefined;
  /** The new media call ID of a pending SRTP rekey. */
  #pendingRekeyId: string | undefined;
  #isHandedOff = false;
  /** The pending or completed answer to the caller; undefined if none was requested. */
  #answering: Promise<boolean> | undefined;
  #closingAnnouncement: Promise<void> = Promise.resolve();
  readonly #hasHungUp = new AbortController();

  readonly #handlers: Handlers = {
    ringBack: () => {
      const { signalling, house } = this.#options;
      const { legId } = this.#state.caller;
      signalling.ringBack(legId);
      // Without a partner, a seat ringing here is more reliable than an external line that may be down.
      if (isUrgent(this.#state) && house.hasPartnerForCalls()) signalling.keepServing(legId);
      if (this.#state.place !== undefined) this.#answerInTime();
    },
    playEarlyMedia: ({ legId, early }) => void this.#logOnError(() => this.#playEarlyMedia(legId, early)),
    greetCaller: () => {
      this.#options.clock.schedule(OFFER_DELAY_MS, () => {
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
      this.#closingAnnouncement = this.#logOnError(() => this.#playClosingAnnouncement(legId, reason));
    },
    ring: ({ legId, target }) => {
      this.#ring(legId, target).catch((error: unknown) => {
        this.#abort(error);
      });
    },
    join: ({ legId, sdp }) => void this.#join(legId, sdp),
    rejoin: ({ legId }) => void this.#join(legId, undefined),
    endLeg: ({ legId, isTaken }) => {
      this.#options.signalling.end(legId, isTaken);
    },
    startMusic: ({ legId }) => void this.#logOnError(() => this.#startMusic(legId)),
    stopMusic: ({ legId }) => void this.#logOnError(() => this.#stopMusic(legId)),
    enqueue: ({ place }) => {
      this.#options.house.enqueue(this.#state.callId, place);
    },
    leaveQueue: ({ why }) => {
      this.#options.house.leaveQueue(this.#state.callId, why);
    },
    requestCallback: ({ place }) => {
      this.#options.house.requestCallback(this.#state, place, 'asked');
    },
    claimOffer: ({ offerId, seatId }) => {
      this.#options.house.claimOffer(offerId, seatId);
    },
    refuseOffer: ({ offerId, seatId, status, isUnrung }) => {
      const why = this.#isTransientStatus(status) ? 'forNow' : isUnrung === true ? 'unrung' : undefined;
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
    unblockMedia: () => void this.#logOnError(() => this.#unblock()),
    restoreTalk: () => void this.#renew(() => this.#restoreBridge()),
    rebuildMedia: () => {
      const { mediaCallId } = this.#state;
      void this.#renew(async () => {
        // A rekey may have replaced the session in the meantime, or the call may have ended.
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

  constructor(state: CallState, options: CallSessionOptions) {
    this.#state = state;
    this.#options = options;
    this.#log = options.log.child({ call: state.callId });
  }

  get state(): CallState {
    return this.#state;
  }

  apply(event: CallEvent): void {
    // Ignore events after a handoff; otherwise the partner would read the call as ended.
    if (this.#isHandedOff) return;
    // Abort any announcement, because the caller has gone.
    if (event.kind === 'legEnded' && event.legId === this.#state.caller.legId) this.#hasHungUp.abort(GONE);
    this.#events.push(event);
    if (this.#isRunning) return;
    this.#isRunning = true;
    try {
      for (let next = this.#events.shift(); next !== undefined; next = this.#events.shift()) this.#step(next);
    } catch (error) {
      this.#abort(error);
    } finally {
      this.#isRunning = false;
    }
  }

  /**
   * Ends this call after an internal error. Thrown from a SIP event or a timer, the error would crash the process that
   * handles every call.
   */
  #abort(error: unknown): void {
    const { media, signalling, house } = this.#options;
    const { caller, other, joining, ringing, callId, mediaCallId } = this.#state;
    this.#log.error({ err: error }, 'the call is given up');
    this.#events.length = 0;
    this.#state = { ...this.#state, name: 'ended', endReason: 'internalError' };
    this.#forgetOffers();
    const legs = [caller, other, joining?.leg, ...Object.values(ringing)];
    for (const leg of legs) if (leg !== undefined) signalling.end(leg.legId);
    // The ACD itself may be at fault, so the other components must release the call regardless.
    this.#safely(() => {
      house.leaveQueue(callId, 'elsewhere');
    });
    this.#safely(() => {
      house.onClosed(this.#state, 'internalError', undefined);
    });
    void this.#logOnError(async () => {
      await media.close(mediaCallId);
    });
  }

  /** Resumes a call adopted from another process. Its caller is not greeted again. */
  resume({ state, effects }: CallTransition): void {
    this.#isGreeted = true;
    this.#adoptedMs = this.#options.clock.monotonicMs();
    this.#options.media.adopt(state.mediaCallId);
    this.#state = state;
    this.#options.house.onState(state);
    try {
      for (const effect of effects) this.#run(effect);
    } catch (error) {
      this.#abort(error);
    }
  }

  /**
   * Records that rtpengine was failing when the caller was answered. The caller gets a re-INVITE when bridged through
   * it.
   */
  answeredWithoutRelay(): void {
    this.#reinvitePending.add(this.#state.caller.legId);
  }

  /** Applies only to direct calls, which have no alternative target. The ACD has other seats and retries a busy one. */
  get #oldInviteUntilMs(): number {
    return this.#state.place === undefined ? this.#adoptedMs + OLD_INVITE_MS : -Infinity;
  }

  /**
   * Whether the failure is transient: rtpengine or the phone's connection failed, or the phone is still ringing from
   * before a takeover.
   */
  #isTransientStatus(status: number): boolean {
    const isFresh = this.#options.clock.monotonicMs() - this.#adoptedMs < OLD_RING_MS;
    return (status >= 500 && status < 600) || (status === 486 && isFresh);
  }

  onClockSet(byMs: number): void {
    this.#state = shiftTimestamps(this.#state, byMs);
    this.#options.house.onState(this.#state);
  }

  /**
   * Stops handling a call that continues elsewhere; later events are ignored.
   * @returns The call's leg IDs.
   */
  handOff(): readonly string[] {
    const { caller, other, joining, ringing } = this.#state;
    this.#isHandedOff = true;
    this.#hasHungUp.abort(GONE);
    this.#music.clear();
    this.#events.length = 0;
    this.#forgetOffers();
    // Clear the ringing legs so that an offer still being prepared sends no INVITE.
    this.#state = { ...this.#state, name: 'ended', ringing: {} };
    const legs = [caller, other, joining?.leg, ...Object.values(ringing)];
    return legs.flatMap((leg) => (leg === undefined ? [] : [leg.legId]));
  }

  /**
   * Handles an SDP offer in a re-INVITE or UPDATE.
   * @param ours The SDP last sent on this leg.
   * @returns The SDP answer, or undefined while a leg is being bridged or media is being rebuilt; the request is then
   *   rejected with 491 (RFC 3261 section 14).
   * @throws Any rtpengine error.
   */
  async renew(legId: string, sdp: string, ours: string): Promise<string | undefined> {
    const { caller, other, joining } = this.#state;
    // rtpengine would bridge the leg using its previous SDP.
    if (joining?.leg.legId === legId) return undefined;
    const leg = caller.legId === legId ? caller : other;
    if (leg?.legId !== legId) return ours;
    const same = this.#reinvitePending.has(legId) ? undefined : answerSameMedia(ours, leg.sdp, sdp);
    if (same === undefined) return this.#renewAtRelay(leg, sdp);
    this.apply({ kind: 'legRenegotiated', legId, sdp, isHold: isHold(sdp) });
    return same;
  }

  /**
   * Passes a party's new offer to rtpengine.
   * @returns undefined while both parties are getting new media, or while a third party is joining. An offer from one
   *   of three parties crashes rtpengine 10.5.3 and with it the media of all calls (measured).
   */
  async #renewAtRelay(leg: Leg, sdp: string): Promise<string | undefined> {
    if (this.#isRenewing) return undefined;
    const { legId } = leg;
    const previousCodec = codecOf(this.#agreed(leg));
    // Both parties may offer at once, so read the state only after the first offer has been applied.
    return this.#inOrder(async () => {
      const { name, caller, other, joining } = this.#state;
      const isTalking = name === 'talking' && other !== undefined;
      if (!isTalking && (other ?? joining) !== undefined) return undefined;
      const counterpart = legId === caller.legId ? other : caller;
      const party = isTalking && counterpart ? this.#asJoined(counterpart) : undefined;
      const answer = await this.#options.media.renew(this.#mediaLeg(legId), sdp, party);
      this.#reinvitePending.delete(legId);
      this.apply({ kind: 'legRenegotiated', legId, sdp, isHold: isHold(sdp) });
      // Restart playback, which otherwise continues in its original codec.
      if (codecOf(answer) !== previousCodec) void this.#logOnError(() => this.#playMusic(legId));
      return answer;
    });
  }

  /**
   * Describes the peer for `renew`. If the parties use each other's SRTP keys, a new key is sent to the peer; rtpengine
   * handles all other changes itself.
   */
  #asJoined(party: Leg): JoinedLeg {
    const { legId, sdp } = party;
    const { signalling, clock } = this.#options;
    const agreed = this.#agreed(party);
    const answerTo = async (offer: string): Promise<string> => {
      const lastSdp = signalling.lastSentSdp(legId);
      if (lastSdp === undefined || isSameKey(sdp, lastSdp, offer)) return agreed;
      const reinvite = this.#reinvite(legId, offer, 0).catch((error: unknown) => {
        this.#log.warn({ err: error, leg: legId }, 'the other party does not take the new key');
      });
      // Limit the wait, because the offering party and all rtpengine commands of this call are blocked meanwhile.
      const answered = await Promise.race([reinvite, clock.sleep(REINVITE_TIMEOUT_MS)]);
      if (typeof answered === 'string') return answered;
      void reinvite
        .then(() => clock.sleep(RETRY_MS))
        .then(() => {
          this.#requestMediaRebuild(legId);
        });
      return agreed;
    };
    return { leg: this.#mediaLeg(legId), sdp: agreed, answerTo };
  }

  /** Rebuilds both parties' media, which corrects any stale SDP that they hold. */
  #requestMediaRebuild(legId: string): void {
    if (this.#state.name === 'talking' && this.#isHere(legId)) this.apply({ kind: 'mediaLost' });
  }

  /** Returns the party's SDP reduced to the codec in use. */
  #agreed({ legId, sdp }: Pick<Leg, 'legId' | 'sdp'>): string {
    return withAgreedCodec(sdp, this.#options.signalling.lastSentSdp(legId));
  }

  /**
   * Plays an announcement to a waiting caller; music on hold resumes afterwards.
   * @param ifBusy `skip` drops a time-sensitive announcement if the caller is hearing another one or is not answered
   *   yet.
   */
  announce(files: readonly string[], ifBusy: 'wait' | 'skip'): void {
    const { caller } = this.#state;
    if (!this.#music.has(caller.legId)) {
      if (ifBusy === 'wait') this.#afterGreeting.push(...files);
    } else if (ifBusy === 'wait' || this.#announcements === undefined)
      void this.#logOnError(() => this.#playAnnouncements(caller.legId, files));
  }

  /**
   * Restores playback after an rtpengine restart. rtpengine saves the bridges but not the playback, and restores the
   * media blocks of its last save.
   */
  restorePlayback(): void {
    if (this.#state.wasSilenced) void this.#logOnError(() => this.#unblock());
    for (const legId of this.#music) void this.#logOnError(() => this.#playMusic(legId));
  }

  #step(event: CallEvent): void {
    const { clock, house } = this.#options;
    const { state, effects } = nextCallState(this.#state, event, clock.wallMs());
    this.#state = state;
    house.onState(state);
    for (const effect of effects) this.#run(effect);
    // Music for a leg that has left would block the remaining legs.
    for (const legId of this.#music) if (!this.#isHere(legId)) this.#music.delete(legId);
    this.#forgetOffers(Object.keys(state.ringing).concat(state.joining?.leg.legId ?? []));
    if (this.#pendingRekeyId !== undefined && isTwoWayAudio(state)) this.#rekeyLater(this.#pendingRekeyId);
  }

  /** Delays the rekey, because a party that has just resumed from hold has not received our answer yet. */
  #rekeyLater(rekeyId: string): void {
    this.#pendingRekeyId = undefined;
    this.#options.clock.schedule(REKEY_AFTER_MS, () => void this.rekey(rekeyId));
  }

  #run(effect: CallEffect): void {
    // The table has a handler for each effect kind, but TypeScript cannot correlate the two types.
    (this.#handlers[effect.kind] as (effect: CallEffect) => void)(effect);
  }

  #greet(): void {
    const { signalling, clock, ringFirstMs } = this.#options;
    if (!this.#needsGreeting()) return;
    const answer = (): void => {
      if (this.#needsGreeting()) this.#answering = this.#answerCaller(this.#state.caller);
    };
    if (ringFirstMs > OFFER_DELAY_MS && Object.keys(this.#state.ringing).length > 0) {
      signalling.ringBack(this.#state.caller.legId);
      clock.schedule(ringFirstMs - OFFER_DELAY_MS, answer);
    } else answer();
  }

  /**
   * Answers the caller with music on hold shortly before the carrier would give up ringing; mobile networks do so after
   * a minute. The time counts from the original INVITE, even if the call was adopted from a failed process or node.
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

  /**
   * Whether an ordinary caller is queued and not answered yet. An emergency keeps hearing ringback until a person
   * answers.
   */
  #needsGreeting(): boolean {
    const { name, caller, place } = this.#state;
    const isWaiting = name === 'seeking' && place !== undefined && place.trigger === undefined;
    return isWaiting && !caller.isAnswered && this.#answering === undefined;
  }

  /**
   * Answers the caller.
   * @returns Whether the 200 OK was sent.
   */
  async #answerCaller({ legId, sdp }: Leg): Promise<boolean> {
    const { media, signalling } = this.#options;
    const { mediaCallId } = this.#state;
    try {
      const answer = await this.#inOrder(() => media.openAlone(this.#mediaLeg(legId), sdp));
      const isOut = await signalling.answer(legId, answer);
      if (isOut) this.apply({ kind: 'callerAnswered' });
      this.#rebuildIfSessionChanged(isOut, mediaCallId);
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
      const sdp = await (staysConnected(this.#state)
        ? this.#offerInSeparateSession(legId, profile)
        : this.#offerInSession(legId, profile));
      // The offer may have been withdrawn in the meantime.
      if (this.#state.ringing[legId] !== undefined)
        signalling.call({ ...rest, legId, sdp, oldInviteUntilMs: this.#oldInviteUntilMs });
    } catch (error) {
      this.#log.error({ err: error, leg: legId }, 'nothing can be offered to the leg');
      const { caller, ringing } = this.#state;
      // The caller's own offer is at fault, so no other seat could take it. After a 488 the caller may try another
      // offer.
      if (isOperatingError(error, 'MEDIA_NO_CODEC') && !caller.isAnswered)
        this.apply({ kind: 'callerAnswerFailed', status: 488 });
      else if (!this.#canUseDirectMedia(error, profile)) {
        this.#sendElsewhere(error);
        const isQueued = this.#state.place !== undefined && !isUrgent(this.#state);
        if (isQueued && isRelayUnavailable(error)) await this.#options.clock.sleep(NEXT_SEAT_DELAY_MS);
        this.apply({ kind: 'legFailed', legId, status: statusOf(error) });
      } else if (ringing[legId] !== undefined) {
        this.#directMediaLegs.add(legId);
        signalling.call({ ...rest, legId, sdp: caller.sdp });
      }
    }
  }

  #offerInSession(legId: string, profile: MediaProfile): Promise<string> {
    this.#offeredAt.set(legId, this.#state.mediaCallId);
    const offered = this.#offerFromCaller(legId, profile);
    void this.#logOnError(() => this.#keepDtmfDetection(offered));
    return offered;
  }

  /**
   * Re-answers the waiting caller's media. rtpengine reports DTMF only while the caller's last offer has an answer
   * (measured), so the placeholder peer supplies one.
   */
  #keepDtmfDetection(offered: Promise<unknown>): Promise<void> {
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
   * Rebuilds the media if the caller's port has changed. An offer that waited for an rtpengine that restarted empty
   * recreates the session under its old ID, so the loss goes undetected and the caller would keep sending to the old
   * port.
   * @param answer The SDP that rtpengine would now give the caller.
   */
  #checkPort(answer: string): void {
    const { legId, isAnswered } = this.#state.caller;
    if (!isAnswered || this.#isRenewing || this.#reinvitePending.has(legId)) return;
    if (!isAtOtherPort(this.#options.signalling.lastSentSdp(legId) ?? '', answer)) return;
    this.#log.warn({ leg: legId }, 'the relay has the caller at another port than he was told');
    this.apply({ kind: 'mediaLost' });
  }

  #offerFromCaller(legId: string, profile: MediaProfile): Promise<string> {
    const { caller } = this.#state;
    const [own, sdp] = [this.#mediaLeg(caller.legId), this.#agreed(caller)];
    return this.#inOrder(() => this.#options.media.offerFrom(own, sdp, legId, profile));
  }

  /**
   * Offers from a separate session. An offer from the connected session would cut the patient's audio to the current
   * agent (measured).
   */
  #offerInSeparateSession(legId: string, profile: MediaProfile): Promise<string> {
    const mediaCallId = `${this.#state.mediaCallId}-${legId}`;
    this.#offeredAt.set(legId, mediaCallId);
    return this.#options.media.offerAlone({ ...this.#mediaLeg(legId), mediaCallId }, profile);
  }

  /**
   * Releases the sessions that were created for ringing legs.
   * @param except Legs that still need theirs.
   */
  #forgetOffers(except: readonly string[] = []): void {
    for (const [legId, mediaCallId] of this.#offeredAt) {
      if (except.includes(legId)) continue;
      this.#offeredAt.delete(legId);
      if (mediaCallId === this.#state.mediaCallId) continue;
      void this.#logOnError(async () => {
        await this.#options.media.close(mediaCallId);
      });
    }
  }

  /**
   * Whether an emergency can bypass a failing rtpengine with direct media, which requires matching RTP profiles (rule
   * 19c).
   */
  #canUseDirectMedia(error: unknown, profile: MediaProfile): boolean {
    const { place, caller } = this.#state;
    return (
      isRelayUnavailable(error) && place?.trigger !== undefined && isSrtp(caller) === (profile === 'srtp')
    );
  }

  /**
   * Sends an emergency that no seat can take without rtpengine to the partner, unless another seat is still ringing
   * here.
   */
  #sendElsewhere(error: unknown): void {
    const { signalling, house } = this.#options;
    const { name, caller, ringing } = this.#state;
    const isLast = name === 'seeking' && Object.keys(ringing).length <= 1;
    if (isRelayUnavailable(error) && isUrgent(this.#state) && isLast && house.hasPartnerForCalls())
      signalling.sendElsewhere(caller.legId);
  }

  /**
   * Bridges the caller with a leg.
   * @param answered The leg's SDP answer; undefined if the leg comes from another call.
   */
  async #join(legId: string, answered: string | undefined): Promise<void> {
    const { signalling } = this.#options;
    try {
      await this.#untilRenewed();
      const { caller, mediaCallId } = this.#state;
      const isDirectMedia = this.#directMediaLegs.has(legId);
      const isElsewhere = (this.#offeredAt.get(legId) ?? mediaCallId) !== mediaCallId;
      const sdp = answered === undefined || isElsewhere ? await this.#inviteIntoSession(legId) : answered;
      const answer = isDirectMedia ? sdp : await this.#connect(caller, legId, sdp);
      // A caller who was already answered with rtpengine's SDP needs a re-INVITE with the other party's.
      if (isDirectMedia && caller.isAnswered) await signalling.renegotiate(caller.legId, sdp);
      else if (this.#reinvitePending.has(caller.legId))
        void this.#logOnError(async () => {
          await this.#reinvite(caller.legId, answer);
        });
      if (!(await this.#ensureCallerAnswered(caller, answer, mediaCallId))) return;
      this.apply({ kind: 'joined', legId, sdp });
      if (!isDirectMedia) this.#checkPort(answer);
    } catch (error) {
      this.#log.error({ err: error, leg: legId }, 'the parties cannot be joined');
      this.apply({ kind: 'joinFailed', legId, status: statusOf(error) });
    }
  }

  /**
   * Offers this call's media to a party whose media is in another session.
   * @returns The party's answer.
   */
  async #inviteIntoSession(legId: string): Promise<string> {
    const { joining } = this.#state;
    const offer = await this.#offerFromCaller(legId, profileOf(joining?.leg.sdp ?? ''));
    return this.#reinvite(legId, offer, JOIN_TRIES);
  }

  /**
   * Answers the caller if necessary.
   * @returns false if the caller left meanwhile, which is reported as an ended leg.
   */
  async #ensureCallerAnswered(
    { legId, isAnswered }: Leg,
    answer: string,
    mediaCallId: string,
  ): Promise<boolean> {
    // A seat may answer while our own 200 OK is still in progress.
    if (isAnswered || this.#answering !== undefined) return isAnswered || (await this.#answering) === true;
    const isOut = await this.#options.signalling.answer(legId, answer);
    this.#rebuildIfSessionChanged(isOut, mediaCallId);
    return isOut;
  }

  /** Rebuilds the media if rtpengine lost the session while the caller was being answered with its ports. */
  #rebuildIfSessionChanged(isOut: boolean, mediaCallId: string): void {
    if (isOut && this.#state.mediaCallId !== mediaCallId)
      this.#options.clock.schedule(0, () => {
        this.apply({ kind: 'mediaLost' });
      });
  }

  async #playEarlyMedia(legId: string, { status, sdp }: EarlyMedia): Promise<void> {
    const { caller } = this.#state;
    const { signalling } = this.#options;
    try {
      const heard = this.#connect(caller, legId, sdp);
      this.#earlyLegId = legId;
      const answer = await heard;
      // The leg may have answered or ended in the meantime.
      if (this.#state.ringing[legId] !== undefined)
        signalling.ringBack(caller.legId, { status, sdp: answer });
    } catch (error) {
      // Fall back to plain ringback without the early media.
      signalling.ringBack(caller.legId);
      throw error;
    }
  }

  /**
   * Bridges the two legs in rtpengine.
   * @returns The SDP answer for the caller.
   */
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
      // Offer again: a second answer to the same offer may name another codec, which rtpengine would not transcode
      // (measured).
      if (wasHeardEarly) await media.offerFrom(own, this.#agreed(caller), legId, profileOf(sdp));
      const answer = await media.joinTo(own, caller.sdp, joined, sdp, former);
      // The new leg may inherit the block of a leg that left while blocked, and the party that held that leg is blocked
      // too.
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
      // Delay the greeting, so that a caller who is connected immediately does not hear a fragment of it.
      await this.#options.clock.sleep(GREETING_AFTER_MS);
      await this.#playAnnouncements(legId, [
        ...this.#options.house.greeting(this.#state),
        ...this.#afterGreeting,
      ]);
    } else await this.#playMusic(legId);
  }

  async #playMusic(legId: string): Promise<void> {
    const { media, prompts } = this.#options;
    await this.#inOrder(async () => {
      if (!this.#music.has(legId)) return;
      this.#playing.add(legId);
      await media.play(this.#mediaLeg(legId), this.#silence(legId), {
        file: prompts.music,
        repeatTimes: MOH_REPEATS,
      });
    });
  }

  async #stopMusic(legId: string): Promise<void> {
    if (!this.#music.delete(legId)) return;
    if (legId === this.#state.caller.legId) {
      this.#announcements?.stopped.abort();
      this.#announcements = undefined;
    }
    const { media } = this.#options;
    await this.#inOrder(async () => {
      if (this.#playing.delete(legId)) await media.stopPlaying(this.#mediaLeg(legId), this.#unsilence(legId));
    });
  }

  /** Plays files in order and then resumes music on hold. Stops when the caller is connected. */
  async #playAnnouncements(legId: string, files: readonly string[]): Promise<void> {
    if (!this.#music.has(legId)) return;
    if (this.#announcements !== undefined) {
      this.#announcements.files.push(...files);
      return;
    }
    const speech = { files: [...files], stopped: new AbortController() };
    this.#announcements = speech;
    try {
      await this.#playFiles(legId, speech.files, speech.stopped.signal);
    } finally {
      if (this.#announcements === speech) this.#announcements = undefined;
    }
    if (!speech.stopped.signal.aborted) await this.#playMusic(legId);
  }

  /**
   * Plays the queued files.
   * @param files May grow during playback.
   */
  async #playFiles(legId: string, files: string[], stopped: AbortSignal): Promise<void> {
    for (let file = files.shift(); file !== undefined; file = files.shift()) {
      if (!this.#music.has(legId) || stopped.aborted) return;
      this.#playing.add(legId);
      const lengthMs = await this.#playFile(legId, file, () => this.#silence(legId));
      await this.#options.clock.sleep(lengthMs, stopped).catch(() => undefined);
    }
  }

  /**
   * Plays one file.
   * @returns Its duration, or 0 if it cannot be played; later files are still played.
   */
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

  async #playClosingAnnouncement(legId: string, reason: string): Promise<void> {
    const { prompts, signalling, clock } = this.#options;
    this.#music.delete(legId);
    try {
      for (const file of prompts.spoken(reason)) {
        if (this.#hasHungUp.signal.aborted) return;
        const lengthMs = await this.#playFile(legId, file, () => []);
        await clock
          .sleep(Math.min(lengthMs, CLOSING_ANNOUNCEMENT_MS_MAX), this.#hasHungUp.signal)
          .catch(() => undefined);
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

  /**
   * Restores the bridge, because an offer to another party has disconnected the caller's media from its peer
   * (measured).
   */
  async #restoreBridge(): Promise<void> {
    const { caller, other, wasSilenced } = this.#state;
    if (other === undefined) return;
    const { media, signalling } = this.#options;
    const [own, sdp] = [this.#mediaLeg(caller.legId), this.#agreed(caller)];
    const answer = await this.#inOrder(() => media.renew(own, sdp, this.#asJoined(other)));
    if (wasSilenced && isTwoWayAudio(this.#state)) await this.#unblock();
    const lastSdp = signalling.lastSentSdp(caller.legId);
    if (lastSdp === undefined || isSameKey(caller.sdp, lastSdp, answer)) return;
    const answered = await this.#reinvite(caller.legId, answer);
    // A phone may answer with a new key that the other party does not know.
    if (!isSameKey(answered, caller.sdp, answered)) this.#requestMediaRebuild(caller.legId);
  }

  /** Recreates a session that rtpengine has lost; all parties get new ports. */
  async #rebuild(): Promise<void> {
    const { media, house } = this.#options;
    const { callId, caller, mediaCallId: lost } = this.#state;
    // Use a new ID: the partner's rtpengine may still have the lost session and would keep its ports if the call moved
    // there.
    const mediaCallId = house.newMediaCallId(callId);
    try {
      if (caller.isAnswered) await this.#moveAll(caller, mediaCallId);
      // A ringing leg is offered the new session when it answers.
      else this.apply({ kind: 'mediaRenewed', mediaCallId, legId: caller.legId, sdp: caller.sdp });
    } finally {
      // A hang-up in the meantime has closed only the session that the call had at that moment.
      await media.close(this.#state.mediaCallId === mediaCallId ? lost : mediaCallId);
    }
  }

  async #moveAll({ legId, sdp }: Leg, mediaCallId: string): Promise<void> {
    const { media } = this.#options;
    const own = { ...this.#mediaLeg(legId), mediaCallId };
    const offer = await this.#inOrder(() => media.offerAlone(own, profileOf(sdp)));
    const answered = await this.#reinviteCaller(legId, offer);
    await this.#inOrder(() => media.answerAlone(own, answered));
    try {
      const { other } = this.#state;
      if (other !== undefined) await this.#bridgeInNewSession(own, answered, other);
    } finally {
      // Record the new session only now; otherwise a process that adopts the call after a failure would assume that it
      // is complete.
      this.apply({ kind: 'mediaRenewed', mediaCallId, legId, sdp: answered });
      this.restorePlayback();
    }
  }

  /**
   * Bridges the other party into the new session.
   * @param own The caller's leg, so far alone in that session.
   * @param sdp The caller's answer.
   */
  async #bridgeInNewSession(own: MediaLeg, sdp: string, other: Leg): Promise<void> {
    const { media } = this.#options;
    const joined = { ...own, legTag: other.legId };
    const agreed = this.#agreed({ legId: own.legTag, sdp });
    const offer = await this.#inOrder(() => media.offerFrom(own, agreed, other.legId, profileOf(other.sdp)));
    const answered = await this.#reinvite(other.legId, offer);
    await this.#inOrder(() => media.joinTo(own, sdp, joined, answered, undefined));
  }

  /**
   * Sends the caller a re-INVITE, and ends a caller who is unreachable and sends no media so that the queue position is
   * not held indefinitely.
   */
  async #reinviteCaller(legId: string, sdp: string): Promise<string> {
    try {
      return await this.#reinvite(legId, sdp);
    } catch (error) {
      // The caller hung up unnoticed. The entry would otherwise stay queued, and the agent who answered would hear
      // silence.
      if (isOperatingError(error, 'SIGNALLING_GONE')) this.apply({ kind: 'legEnded', legId });
      else if (isTransientFailure(error) && this.#state.name === 'seeking')
        this.#options.house.partyLost(legId);
      throw error;
    }
  }

  /**
   * Sends a re-INVITE that gives the party the call's current service address; its media is unchanged. Never rejects.
   */
  refreshContact(legId: string): Promise<void> {
    return this.#logOnError(async () => {
      await this.#reinvite(legId, undefined);
    });
  }

  /**
   * Sends a re-INVITE with the party's new media, retrying on transient failures.
   * @param sdp The offer; undefined repeats the previous one.
   * @returns The party's answer.
   */
  async #reinvite(legId: string, sdp: string | undefined, tries = TRIES): Promise<string> {
    if (sdp !== undefined) this.#reinvitePending.add(legId);
    for (let triesLeft = tries; ; triesLeft -= 1) {
      try {
        const answered = await this.#options.signalling.renegotiate(legId, sdp);
        this.#reinvitePending.delete(legId);
        const { mediaCallId } = this.#state;
        if (answered !== '') this.apply({ kind: 'mediaRenewed', mediaCallId, legId, sdp: answered });
        return answered;
      } catch (error) {
        if (!isTransientFailure(error) || triesLeft === 0) throw error;
        await this.#options.clock.sleep(RETRY_MS);
        // If the leg has moved to another call, a retry would break its media there.
        if (!this.#isHere(legId)) throw error;
      }
    }
  }

  #isHere(legId: string): boolean {
    const { name, caller, other, joining } = this.#state;
    return name !== 'ended' && [caller, other, joining?.leg].some((leg) => leg?.legId === legId);
  }

  /**
   * Renews the SRTP keys after a restart of rtpengine or call control, or after a takeover with a stale replica
   * (copied-counters.ts; continuity rule 17). One party is rekeyed, or both if rtpengine has a separate key with each.
   * This needs a new rtpengine session, because keys and counters restart only with new ports (RFC 4568 7.1.4). A held
   * or queued call keeps its music and is rekeyed once two parties are talking. A phone whose connection was lost with
   * the node is retried until it reconnects. Never rejects.
   * @param rekeyId The ID of the new rtpengine session.
   */
  rekey(rekeyId: string, triesLeft = TRIES): Promise<void> {
    return this.#renew(() => this.#rekey(rekeyId, triesLeft));
  }

  async #rekey(rekeyId: string, triesLeft: number): Promise<void> {
    const { caller, other, mediaCallId, rekeyDueMediaCallId } = this.#state;
    if (mediaCallId === rekeyId) return;
    // Record that a rekey is due: the call may move to the partner first, where wrong counters would look continuous.
    if (rekeyDueMediaCallId !== mediaCallId && srtpLegTags(this.#state).length > 0)
      this.apply({ kind: 'countLost' });
    if (other === undefined || !isTwoWayAudio(this.#state)) {
      this.#pendingRekeyId = rekeyId;
      return;
    }
    const renewKeys = this.#planRekey(rekeyId, caller, other);
    if (renewKeys === undefined) return;
    try {
      await renewKeys();
    } catch (error) {
      if (!(isTransientFailure(error) || isRelayUnavailable(error)) || triesLeft === 0) throw error;
      const { clock, house } = this.#options;
      // Use a new ID, because it is unknown what a hung rtpengine did with the command.
      const nextId = isRelayUnavailable(error) ? house.newMediaCallId(this.#state.callId) : rekeyId;
      clock.schedule(RETRY_MS, () => void this.rekey(nextId, triesLeft - 1));
    } finally {
      // A hang-up in the meantime has closed only the session that the call had at that moment.
      const unused = this.#state.mediaCallId === rekeyId ? mediaCallId : rekeyId;
      await this.#inOrder(() => this.#options.media.close(unused));
    }
  }

  /** Returns the operation that renews the keys that rtpengine holds; undefined if it holds none. */
  #planRekey(rekeyId: string, caller: Leg, other: Leg): (() => Promise<void>) | undefined {
    if (isSrtp(caller) && isSrtp(other)) {
      const lastSdp = this.#options.signalling.lastSentSdp(caller.legId) ?? other.sdp;
      // If the parties use each other's keys, rtpengine keeps no counters, so none can be lost.
      return isSrtpPassthrough(lastSdp, other.sdp)
        ? undefined
        : () => this.#rekeyBoth(rekeyId, caller, other);
    }
    if (isSrtp(caller)) return () => this.#rekeyOne(rekeyId, caller, other);
    return isSrtp(other) ? () => this.#rekeyOne(rekeyId, other, caller) : undefined;
  }

  async #rekeyOne(rekeyId: string, srtp: Leg, rtp: Leg): Promise<void> {
    const { media, signalling } = this.#options;
    const plain = { ...this.#replacementLeg(rtp, rekeyId), isPortUnannounced: true };
    const encrypted = this.#replacementLeg(srtp, rekeyId);
    const offer = await this.#inOrder(() => media.offerFrom(plain, rtp.sdp, srtp.legId, 'srtp'));
    const sdp = await signalling.renegotiate(srtp.legId, offer);
    const answer = await this.#inOrder(() => media.joinTo(plain, rtp.sdp, encrypted, sdp, undefined));
    this.apply({ kind: 'mediaRenewed', mediaCallId: rekeyId, legId: srtp.legId, sdp });
    await this.#reinvite(rtp.legId, answer);
  }

  /**
   * Rekeys the caller first, without a peer, and then offers the result to the other party. The caller's side then
   * stays unchanged (measured).
   */
  async #rekeyBoth(rekeyId: string, caller: Leg, other: Leg): Promise<void> {
    const { media, signalling } = this.#options;
    const own = this.#replacementLeg(caller, rekeyId);
    const first = await this.#inOrder(() => media.offerAlone(own, 'srtp'));
    const sdp = await signalling.renegotiate(caller.legId, first);
    await this.#inOrder(() => media.answerAlone(own, sdp));
    this.apply({ kind: 'mediaRenewed', mediaCallId: rekeyId, legId: caller.legId, sdp });
    try {
      await this.#bridgeInNewSession(own, sdp, other);
    } catch (error) {
      // The parties are now in different sessions, so rebuild the media for both.
      this.apply({ kind: 'mediaLost' });
      throw error;
    }
  }

  get #isRenewing(): boolean {
    return this.#renewals > 0;
  }

  /**
   * Waits for a media renewal, because rtpengine knows a party's new media only once the party has answered.
   * @throws MEDIA_UNREACHABLE on timeout.
   */
  async #untilRenewed(): Promise<void> {
    if (!this.#isRenewing) return;
    const isLate = this.#options.clock.sleep(MEDIA_RENEWAL_TIMEOUT_MS).then(() => true);
    if ((await Promise.race([this.#renewal, isLate])) === true)
      throw mediaErrors.MEDIA_UNREACHABLE({ command: 'offer' });
  }

  #renew(act: () => Promise<void>): Promise<void> {
    this.#renewals += 1;
    this.#renewal = this.#renewal
      .then(() => this.#logOnError(act))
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
    await this.#logOnError(async () => {
      await this.#closingAnnouncement;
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

  /**
   * A connected call without audio takes priority over music, because after a node failure a hundred commands are
   * queued for rtpengine (ADR 42).
   */
  #replacementLeg({ legId }: Leg, rekeyId: string): MediaLeg {
    return { ...this.#mediaLeg(legId), mediaCallId: rekeyId, isReplacement: true };
  }

  #otherLegs(legId: string): readonly MediaLeg[] {
    const { caller, other } = this.#state;
    return [caller, ...(other === undefined ? [] : [other])]
      .filter((leg) => leg.legId !== legId)
      .map((leg) => this.#mediaLeg(leg.legId));
  }

  /**
   * Returns the legs to block while this leg hears playback. During hold that includes the leg itself, because the
   * holding party must hear nothing (RFC 3264 8.4).
   */
  #silence(legId: string): readonly MediaLeg[] {
    const others = this.#otherLegs(legId);
    const { caller, other } = this.#state;
    if (!caller.isHolding && other?.isHolding !== true) return others;
    this.#silenced.add(legId);
    return [this.#mediaLeg(legId), ...others];
  }

  /** Returns the legs to unblock after playback; the peer may have changed in the meantime. */
  #unsilence(legId: string): readonly MediaLeg[] {
    const others = this.#otherLegs(legId);
    return this.#silenced.delete(legId) ? [this.#mediaLeg(legId), ...others] : others;
  }

  #inOrder<T>(act: () => Promise<T>): Promise<T> {
    const done = this.#relay.then(act, act);
    this.#relay = done.catch(() => undefined);
    return done;
  }

  /** Logs an error during cleanup. No caller could handle it, and throwing would crash the process. */
  #safely(act: () => void): void {
    try {
      act();
    } catch (error) {
      this.#log.error({ err: error }, 'the end of the call was not taken by all');
    }
  }

  async #logOnError(act: () => Promise<void>): Promise<void> {
    try {
      await act();
    } catch (error) {
      this.#log.warn({ err: error }, 'the call goes on without it');
    }
  }
}
