/**
 * Runs one call: executes the effects of its state machine (model/next-call-state.ts) in rtpengine and SIP, and feeds
 * the results back as events. A call's rtpengine commands run one at a time, and nothing waits for the store. A failed
 * effect becomes an event or a log line and never affects another call.
 *
 * `CallBridge`, `PromptPlayer` and `MediaRecovery` execute the media effects. They share this session's command queue
 * through a `CallContext`.
 */
import type { Clock } from '#cluster/base/clock.js';
import type { Log } from '#cluster/base/log.js';
import type { CallEffect, CallEvent, CallState, CallTransition, EndReason, Leg } from './model/call-types.js';
import type { Audio, MediaLeg, MediaPort, MediaProfile, MediaStatistics } from '../ports/media-port.js';
import { isUrgent } from './model/shown-number.js';
import { nextCallState } from './model/next-call-state.js';
import { withAgreedCodec } from '../media/sdp/codecs.js';
import type { OutgoingCall, SignallingPort } from '../ports/signalling-port.js';
import { CallBridge } from './call-bridge.js';
import type { CallContext } from './call-context.js';
import { MediaMixing, type CallMixing } from './call-mixing.js';
import type { CallServices } from './call-services.js';
import { DtmfRelay, type Digit } from './dtmf-relay.js';
import { MediaRecovery } from './media-recovery.js';
import { MediaTaps, type CallTaps } from './media-taps.js';
import { PromptPlayer } from './prompt-player.js';
import { RestoredSession } from './restored-session.js';
import { shiftTimestamps } from './model/clock-offset.js';
import { guestLegsOf } from './model/call-guests.js';
import type { PromptResolver } from '../prompts/prompt-resolver.js';

/** How to reach a target, and the media profile to offer it. */
export type Route = Omit<OutgoingCall, 'legId' | 'sdp'> & {
  readonly media: MediaProfile;
  /** An answer counts only once the party has pressed a key (acceptance-prompt.ts). */
  readonly needsAcceptance?: true;
};

export interface CallSessionOptions {
  readonly media: MediaPort;
  readonly signalling: SignallingPort;
  readonly services: CallServices;
  readonly prompts: PromptResolver;
  /** How long a free seat rings before the caller is answered and greeted; 0 answers immediately. */
  readonly ringFirstMs: number;
  readonly clock: Clock;
  readonly log: Log;
}

type Handlers = {
  readonly [K in CallEffect['kind']]: (effect: Extract<CallEffect, { kind: K }>) => void;
};

export class CallSession {
  readonly #options: CallSessionOptions;
  readonly #log: Log;
  readonly #bridge: CallBridge;
  readonly #player: PromptPlayer;
  readonly #recovery: MediaRecovery;
  readonly #restored: RestoredSession;
  readonly #taps: MediaTaps;
  readonly #mixing: MediaMixing;
  readonly #dtmf: DtmfRelay;
  readonly #events: CallEvent[] = [];
  #state: CallState;
  #isRunning = false;
  /** Serialises this call's rtpengine commands. */
  #relay: Promise<unknown> = Promise.resolve();
  #isHandedOff = false;

  readonly #handlers: Handlers = {
    ringBack: () => {
      this.#bridge.ringBack();
    },
    playEarlyMedia: ({ legId, early }) =>
      void this.#logOnError(() => this.#bridge.playEarlyMedia(legId, early)),
    greetCaller: () => {
      this.#bridge.scheduleGreeting();
    },
    answerCaller: () => {
      this.#bridge.answerCaller();
    },
    answerIfPossible: () => {
      this.#bridge.answerIfPossible();
    },
    announce: ({ prompt }) => {
      this.#player.announce(this.#options.prompts.spoken(prompt), 'wait');
    },
    runApplication: () => {
      this.#options.services.runApplication(this.#state.callId);
    },
    refuseCaller: ({ status }) => {
      this.#options.signalling.refuse(this.#state.caller.legId, status);
    },
    closingAnnouncement: ({ legId, reason }) => {
      this.#player.startClosingAnnouncement(legId, reason);
    },
    ring: ({ legId, target }) => {
      this.#bridge.ring(legId, target).catch((error: unknown) => {
        this.#abort(error);
      });
    },
    join: ({ legId, sdp }) => void this.#bridge.join(legId, sdp),
    rejoin: ({ legId }) => void this.#bridge.join(legId, undefined),
    endLeg: ({ legId, isTaken }) => {
      this.#options.signalling.end(legId, isTaken);
    },
    startMusic: ({ legId }) => void this.#logOnError(() => this.#player.startMusic(legId)),
    stopMusic: ({ legId }) => void this.#logOnError(() => this.#player.stopMusic(legId)),
    enqueue: ({ queuePosition }) => {
      this.#options.services.enqueue(this.#state.callId, queuePosition);
    },
    sendToMainQueue: () => {
      const departmentId = this.#options.services.mainDepartment();
      const arrivedWallMs = this.#state.openedWallMs;
      const queuePosition = { departmentId, priority: 0, skills: [], arrivedWallMs, trigger: undefined };
      this.apply({ kind: 'queued', queuePosition });
    },
    leaveQueue: ({ why }) => {
      this.#options.services.leaveQueue(this.#state.callId, why);
    },
    requestCallback: ({ queuePosition }) => {
      this.#options.services.requestCallback(this.#state, queuePosition, 'requested');
    },
    claimOffer: ({ offerId, seatId }) => {
      this.#options.services.claimOffer(offerId, seatId);
    },
    refuseOffer: ({ offerId, seatId, status, isUnrung }) => {
      const why = this.#bridge.findTransientReason(status) ?? (isUnrung === true ? 'unrung' : undefined);
      this.#options.services.refuseOffer(offerId, seatId, why);
    },
    externalFailed: () => {
      this.#options.services.externalFailed(this.#state.callId);
    },
    moveInQueue: ({ queuePosition }) => {
      this.#options.services.moveInQueue(this.#state.callId, queuePosition);
    },
    raiseEmergency: ({ trigger, sinceWallMs }) => {
      this.#options.services.raiseEmergency(this.#state.callId, trigger, sinceWallMs);
    },
    undoEmergency: () => {
      this.#options.services.undoEmergency(this.#state.callId);
    },
    seatBusy: ({ seatId }) => {
      this.#options.services.seatBusy(seatId, this.#state.callId);
    },
    seatFree: ({ seatId, needsWrapUp }) => {
      this.#options.services.seatFree(seatId, this.#state.callId, needsWrapUp);
    },
    notifyTransfer: ({ legId, status }) => {
      this.#options.signalling.notifyReferral(legId, status);
    },
    unblockMedia: () => void this.#logOnError(() => this.#player.unblock()),
    restoreBridge: ({ returnedLegId }) => {
      this.#recovery.restoreBridge(returnedLegId);
    },
    rebuildMedia: () => {
      this.#recovery.rebuild();
    },
    note: ({ step }) => {
      this.#options.services.onStep(this.#state, step);
    },
    close: ({ reason }) => void this.#close(reason),
    ignored: ({ event, why }) => {
      this.#log.debug({ event, why }, 'event ignored');
    },
  };

  constructor(state: CallState, options: CallSessionOptions) {
    this.#state = state;
    this.#options = options;
    this.#log = options.log.child({ call: state.callId });
    const call: CallContext = {
      state: () => this.#state,
      apply: (event) => {
        this.apply(event);
      },
      inOrder: (act) => this.#inOrder(act),
      offerInOrder: (act) => this.#inOrder(() => this.#taps.withoutWaitingCopies(act)),
      mediaLeg: (legId) => this.#mediaLeg(legId),
      agreed: (leg) => this.#agreed(leg),
      isHere: (legId) => this.#isHere(legId),
      onCodecChanged: (legId) => {
        this.#taps.onCodecChanged(legId);
      },
      onBridged: () => {
        this.#mixing.onBridged();
      },
      logOnError: (act) => this.#logOnError(act),
      log: this.#log,
    };
    this.#player = new PromptPlayer(call, options);
    this.#recovery = new MediaRecovery(call, options, this.#player);
    this.#restored = new RestoredSession(call, options, this.#recovery);
    this.#taps = new MediaTaps(call, options, this.#recovery);
    this.#mixing = new MediaMixing(call, options, this.#recovery);
    this.#dtmf = new DtmfRelay(call, options, this.#recovery);
    this.#bridge = new CallBridge(call, options, {
      dtmf: this.#dtmf,
      player: this.#player,
      recovery: this.#recovery,
      ownLeg: (legId) => {
        options.services.ownLeg(legId, this);
      },
    });
  }

  get state(): CallState {
    return this.#state;
  }

  get taps(): CallTaps {
    return this.#taps;
  }

  get mixing(): CallMixing {
    return this.#mixing;
  }

  apply(event: CallEvent): void {
    // Ignore events after a handoff; otherwise the partner would read the call as ended.
    if (this.#isHandedOff) return;
    if (event.kind === 'legAnswered' && this.#bridge.asksForAcceptance(event)) return;
    // Abort any announcement, because the caller has gone.
    if (event.kind === 'legEnded' && event.legId === this.#state.caller.legId)
      this.#player.abortClosingAnnouncement();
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
    const { media, signalling, services } = this.#options;
    const { caller, other, joining, ringing, callId, mediaCallId } = this.#state;
    this.#log.error({ err: error }, 'call aborted after an internal error');
    this.#events.length = 0;
    this.#state = { ...this.#state, name: 'ended', endReason: 'internalError' };
    this.#bridge.forgetOffers();
    const legs = [caller, other, joining?.leg, ...Object.values(ringing)];
    for (const leg of legs) if (leg !== undefined) signalling.end(leg.legId);
    // The ACD itself may be at fault, so the other components must release the call regardless.
    this.#safely(() => {
      services.leaveQueue(callId, 'elsewhere');
    });
    this.#safely(() => {
      services.onClosed(this.#state, 'internalError', undefined);
    });
    void this.#logOnError(async () => {
      await media.close(mediaCallId);
    });
  }

  /** Resumes a call adopted from another process. Its caller is not greeted again. */
  resume({ state, effects }: CallTransition): void {
    this.#player.skipGreeting();
    this.#bridge.markAdopted();
    this.#options.media.adopt(state.mediaCallId, Object.keys(this.#state.ringing).length > 0);
    this.#state = state;
    this.#options.services.onState(state);
    try {
      this.#restored.onRestored();
      this.#taps.onRestored();
      this.#taps.update();
      this.#mixing.update();
      for (const effect of effects) this.#run(effect);
      this.#dtmf.onRestored();
    } catch (error) {
      this.#abort(error);
    }
  }

  /**
   * Records that rtpengine was failing when the caller was answered. The caller gets a re-INVITE when bridged through
   * it.
   */
  answeredWithoutRelay(): void {
    this.#recovery.requireReinvite(this.#state.caller.legId);
  }

  onClockSet(byMs: number): void {
    this.#state = shiftTimestamps(this.#state, byMs);
    this.#options.services.onState(this.#state);
  }

  /**
   * Stops handling a call that continues elsewhere; later events are ignored.
   * @returns The call's leg IDs.
   */
  handOff(): readonly string[] {
    const { caller, other, joining, ringing } = this.#state;
    this.#isHandedOff = true;
    this.#player.abortClosingAnnouncement();
    this.#player.forgetMusic();
    this.#events.length = 0;
    this.#bridge.forgetOffers();
    // Clear the ringing legs so that an offer still being prepared sends no INVITE.
    this.#state = { ...this.#state, name: 'ended', ringing: {} };
    const legs = [caller, other, joining?.leg, ...Object.values(ringing), ...guestLegsOf(this.#state)];
    return legs.flatMap((leg) => (leg === undefined ? [] : [leg.legId]));
  }

  /** Handles an SDP offer in a re-INVITE or UPDATE; see {@link MediaRecovery.answerOffer}. */
  renew(legId: string, sdp: string, ours: string): Promise<string | undefined> {
    const prompt = this.#bridge.findPrompt(legId);
    if (prompt !== undefined) return prompt.renew(sdp);
    return this.#bridge.hasEarlyAnswer(legId)
      ? this.#bridge.answerEarlyOffer(sdp)
      : this.#recovery.answerOffer(legId, sdp, ours);
  }

  /** Handles a DTMF digit; see {@link DtmfRelay.onDigit}. */
  onDigit(digit: Digit): boolean {
    const prompt = this.#bridge.findPrompt(digit.legId);
    prompt?.onKey(digit.key);
    return prompt === undefined && this.#dtmf.onDigit(digit);
  }

  /** Sends the party the call's current service address; see {@link MediaRecovery.refreshContact}. */
  refreshContact(legId: string): Promise<void> {
    return this.#recovery.refreshContact(legId);
  }

  /** Renews the SRTP keys; see {@link MediaRecovery.rekey}. */
  rekey(rekeyId: string, triesLeft?: number): Promise<void> {
    return this.#recovery.rekey(rekeyId, triesLeft);
  }

  /** Plays an announcement to a waiting caller; see {@link PromptPlayer.announce}. */
  announce(files: readonly Audio[], ifBusy: 'wait' | 'skip'): void {
    this.#player.announce(files, ifBusy);
  }

  /** Plays the prompts of a call application; see {@link PromptPlayer.playPrompts}. */
  playPrompts(audio: readonly Audio[], stopped: AbortSignal): Promise<void> {
    return this.#player.playPrompts(audio, stopped);
  }

  /** Plays a notice that takes precedence over other playback; see {@link PromptPlayer.playNotice}. */
  playNotice(files: readonly string[], stopped: AbortSignal): Promise<void> {
    return this.#mixing.suspendDuring(() => this.#player.playNotice(files, stopped));
  }

  /** Restores playback and checks the taps after an rtpengine restart; see {@link PromptPlayer.restorePlayback}. */
  restorePlayback(): void {
    this.#player.restorePlayback();
    this.#restored.onRestored();
    this.#taps.onRestored();
    this.#dtmf.onRestored();
  }

  #step(event: CallEvent): void {
    const { clock, services } = this.#options;
    const { state, effects } = nextCallState(this.#state, event, clock.wallMs());
    this.#state = state;
    services.onState(state);
    this.#taps.update();
    this.#mixing.update();
    for (const effect of effects) this.#run(effect);
    this.#dtmf.update();
    this.#player.forgetDepartedLegs();
    this.#bridge.forgetOffers(Object.keys(state.ringing).concat(state.joining?.leg.legId ?? []));
    this.#recovery.update(state);
  }

  #run(effect: CallEffect): void {
    // The table has a handler for each effect kind, but TypeScript cannot correlate the two types.
    (this.#handlers[effect.kind] as (effect: CallEffect) => void)(effect);
  }

  async #close(reason: EndReason): Promise<void> {
    const { media, services } = this.#options;
    const state = this.#state;
    this.#player.forgetMusic();
    let statistics: MediaStatistics | undefined;
    await this.#logOnError(async () => {
      await this.#player.closingAnnouncement;
      statistics = await this.#inOrder(() => media.close(state.mediaCallId));
    });
    this.#safely(() => {
      services.onClosed(state, reason, statistics);
    });
  }

  #mediaLeg(legId: string): MediaLeg {
    const { mediaCallId, homeNodeId } = this.#state;
    return { mediaCallId, legTag: legId, homeNodeId, isEmergency: isUrgent(this.#state) };
  }

  #agreed({ legId, sdp }: Pick<Leg, 'legId' | 'sdp'>): string {
    return withAgreedCodec(sdp, this.#options.signalling.lastSentSdp(legId));
  }

  #isHere(legId: string): boolean {
    const { name, caller, other, joining } = this.#state;
    return name !== 'ended' && [caller, other, joining?.leg].some((leg) => leg?.legId === legId);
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
      this.#log.error({ err: error }, 'cleanup failed after the call ended');
    }
  }

  async #logOnError(act: () => Promise<void>): Promise<void> {
    try {
      await act();
    } catch (error) {
      this.#log.warn({ err: error }, 'media or signalling operation failed; the call continues');
    }
  }
}
