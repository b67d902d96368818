/**
 * Makes each DTMF digit of a call count once and reach the other party. rtpengine converts between RFC 4733 events and
 * in-band tones by itself. This class forwards the digits that arrive by SIP INFO, and sets up again what rtpengine does
 * not keep across a transfer or a restore (docs/developer/media-relay.md, "DTMF").
 */
import { isOperatingError } from '#cluster/base/errors.js';
import { codecOf, hasOneEventType, offerOwnEventType } from '../media/sdp/codecs.js';
import { needsConversion } from '../media/sdp/conversion.js';
import type { CallContext } from './call-context.js';
import type { CallSessionOptions } from './call-session.js';
import type { MediaRecovery } from './media-recovery.js';
import { staysConnected } from './model/call-draft.js';
import { connectedLegs, isCallerWaiting, isTwoWayAudio } from './model/call-media.js';
import type { Leg } from './model/call-types.js';

export interface Digit {
  readonly legId: string;
  readonly key: string;
  readonly transport: 'info' | 'rtp' | 'tone';
  readonly durationMs?: number | undefined;
}

interface Press {
  readonly digit: Digit;
  readonly atMs: number;
  /** The transports by which the press has arrived. */
  readonly transports: Set<Digit['transport']>;
}

/**
 * Some phones and gateways send each key press in several ways: by INFO, as an event and as a tone. The later one starts
 * within this time of the end of the first.
 */
const SAME_PRESS_MS = 250;
/** The longest duration that one event can have (RFC 4733 2.5.1.3). A longer one is not trusted. */
const PRESS_MS_MAX = 8192;
/** rtpengine reports a digit that it was told to play like any other, within this time of its end. */
const ECHO_MS = 1000;
const DURATION_MS = { min: 100, usual: 160, max: 2000 } as const;
const PAUSE_MS = 100;
const PREPARE_TRIES = 3;
const RESTORE_TRIES = 10;
const RESTORE_RETRY_MS = 1000;
/** Longer than any number that a person or an automatic dialler enters. */
const PENDING_MAX = 64;

export class DtmfRelay {
  readonly #call: CallContext;
  readonly #options: CallSessionOptions;
  readonly #recovery: MediaRecovery;
  /** The recent key presses that have counted, oldest first. */
  #presses: readonly Press[] = [];
  /** Until when a report from rtpengine is that of a played digit, keyed by leg ID and digit. */
  readonly #echoes = new Map<string, number>();
  #forwarding: Promise<void> = Promise.resolve();
  #pending = 0;
  /** The bridge in which rtpengine can play digits; empty after a digit in RTP (trap Y). */
  #playsFor = '';
  /** The legs that have sent digits in RTP. */
  readonly #rtpSenders = new Set<string>();
  /** The legs whose event type has been compared with the one that they were offered. */
  readonly #compared = new Set<string>();
  /** The leg whose telephone events are hidden from rtpengine while its INFO digits are played (trap Y). */
  #eventlessLegId: string | undefined;
  /** The session in which the waiting caller's digits are detected. */
  #detectsIn: string | undefined;

  constructor(call: CallContext, options: CallSessionOptions, recovery: MediaRecovery) {
    this.#call = call;
    this.#options = options;
    this.#recovery = recovery;
  }

  /**
   * Handles a received digit.
   * @returns false if it repeats a key press that has already counted.
   */
  onDigit(digit: Digit): boolean {
    const { legId, key, transport } = digit;
    const atMs = this.#options.clock.monotonicMs();
    if (transport !== 'info' && atMs < (this.#echoes.get(`${legId} ${key}`) ?? -Infinity)) return false;
    if (transport === 'rtp') {
      this.#playsFor = '';
      this.#rtpSenders.add(legId);
    }
    const earlier = this.#findSamePress(digit, atMs);
    earlier?.transports.add(transport);
    if (earlier !== undefined) return false;
    const press = { digit, atMs, transports: new Set([transport]) };
    const recent = this.#presses.filter((one) => atMs - one.atMs < PRESS_MS_MAX);
    this.#presses = [...recent.slice(-PENDING_MAX), press];
    if (transport !== 'info' || this.#findListener(legId) === undefined) return true;
    if (this.#pending >= PENDING_MAX) {
      this.#call.log.warn({ leg: legId }, 'too many DTMF digits are waiting; the digit is not forwarded');
      return true;
    }
    this.#pending += 1;
    const waited = this.#options.clock.sleep(SAME_PRESS_MS);
    this.#forwarding = Promise.all([waited, this.#forwarding]).then(async () => {
      if (press.transports.size === 1) await this.#call.logOnError(() => this.#forward(digit));
      this.#pending -= 1;
      if (this.#pending === 0) await this.#restoreEvents();
    });
    return true;
  }

  /** Two digits by the same transport are always two presses, however close they are. */
  #findSamePress({ legId, key, transport, durationMs = 0 }: Digit, atMs: number): Press | undefined {
    const startMs = transport === 'info' || durationMs > PRESS_MS_MAX ? atMs : atMs - durationMs;
    return this.#presses.find(
      (press) =>
        press.digit.legId === legId &&
        press.digit.key === key &&
        !press.transports.has(transport) &&
        startMs - press.atMs < SAME_PRESS_MS,
    );
  }

  /**
   * Call this after each transition. Starts detection for a caller who is now in a queue or an IVR flow, or waits for a
   * consultation. The placeholder peer also ends that caller's audio to the consulting agent.
   */
  update(): void {
    const { mediaCallId } = this.#call.state();
    const isAlone = isCallerWaiting(this.#call.state());
    const before = this.#detectsIn;
    this.#detectsIn = isAlone ? mediaCallId : undefined;
    if (isAlone && before !== mediaCallId) void this.#call.logOnError(() => this.detectCallerDigits());
    if (this.#options.media.needsOneEventType === true) this.#agreeOnEventTypes();
  }

  /** Between different codecs, rtpengine converts digits whatever their types. */
  #agreeOnEventTypes(): void {
    const state = this.#call.state();
    const legs = isTwoWayAudio(state) ? connectedLegs(state) : [];
    for (const { legId, sdp } of legs.filter((leg) => !this.#compared.has(leg.legId))) {
      this.#compared.add(legId);
      const isDifferent =
        offerOwnEventType(this.#options.signalling.lastSentSdp(legId) ?? '', sdp) !== undefined;
      const codecs = new Set(legs.map((leg) => codecOf(this.#call.agreed(leg))));
      if (isDifferent && codecs.size === 1) this.#recovery.agreeOnEventType(legId);
    }
  }

  /** Records that the caller has just been given the placeholder peer. */
  onOpenedAlone(mediaCallId: string): void {
    this.#detectsIn = mediaCallId;
  }

  /** Call this after a takeover or an rtpengine restart. A restored session neither detects tones nor converts. */
  onRestored(): void {
    this.#playsFor = '';
    const state = this.#call.state();
    // Events are still reported, and after a node failure every rtpengine command delays the other calls.
    const sdp = this.#call.agreed(state.caller);
    this.#detectsIn = codecOf(sdp) === undefined || hasOneEventType(sdp) ? state.mediaCallId : undefined;
    this.update();
    const [one, other] = connectedLegs(state).map(this.#call.agreed);
    if (one !== undefined && other !== undefined && needsConversion(one, other))
      void this.#restoreConversion();
  }

  /** Retries, because rtpengine is busiest just after a restore. */
  async #restoreConversion(): Promise<void> {
    for (let tries = 0; tries < RESTORE_TRIES && connectedLegs(this.#call.state()).length > 0; tries += 1) {
      if (await this.#recovery.renewBridge()) return;
      await this.#options.clock.sleep(RESTORE_RETRY_MS);
    }
  }

  /**
   * Gives the waiting caller the placeholder peer. rtpengine reports DTMF only while the caller's last offer has an
   * answer (trap J), and detects tones only while the caller is not blocked.
   * @param offered An offer to another party, which must have succeeded first.
   */
  detectCallerDigits(offered?: Promise<unknown>): Promise<void> {
    const { media } = this.#options;
    return this.#call.offerInOrder(async () => {
      await offered;
      const state = this.#call.state();
      const { name, caller, wasSilenced } = state;
      if (name !== 'waiting' || staysConnected(state)) return;
      const [leg, sdp] = [this.#call.mediaLeg(caller.legId), this.#call.agreed(caller)];
      this.#recovery.checkPort(await media.openAlone(leg, sdp));
      if (wasSilenced) await media.unblock([leg]);
    });
  }

  /** Returns the party that hears this leg now. */
  #findListener(legId: string): Leg | undefined {
    const legs = connectedLegs(this.#call.state());
    const isHeard = legs.some((leg) => leg.legId === legId) && !legs.some(({ isHolding }) => isHolding);
    return isHeard ? legs.find((leg) => leg.legId !== legId) : undefined;
  }

  /** Identifies the bridge. A rekey, a transfer or a new offer changes it, and may remove the transcoders. */
  #describeBridge(): string {
    const state = this.#call.state();
    return [state.mediaCallId, ...connectedLegs(state).flatMap(({ legId, sdp }) => [legId, sdp])].join(' ');
  }

  /**
   * Gives the bridge new transcoders if it needs them. Without them rtpengine accepts and reports a digit, but does not
   * send it (trap Y).
   * @returns Whether a digit can be played now.
   */
  async #prepareBridge(legId: string): Promise<boolean> {
    const eventlessLegId = this.#rtpSenders.has(legId) ? legId : undefined;
    if (eventlessLegId !== this.#eventlessLegId) this.#playsFor = '';
    this.#eventlessLegId = eventlessLegId;
    for (let tries = 0; tries < PREPARE_TRIES && this.#playsFor !== this.#describeBridge(); tries += 1) {
      // Set first, so that a digit in RTP or a restore during the renewal causes another one.
      this.#playsFor = this.#describeBridge();
      if (!(await this.#recovery.renewBridge(eventlessLegId))) this.#playsFor = '';
      // Let the new transcoder receive audio, into which the digit is inserted.
      await this.#options.clock.sleep(PAUSE_MS);
    }
    return this.#playsFor === this.#describeBridge();
  }

  async #restoreEvents(): Promise<void> {
    if (this.#eventlessLegId === undefined) return;
    this.#eventlessLegId = undefined;
    this.#playsFor = '';
    await this.#restoreConversion();
  }

  /** @returns false if the digit was not played. */
  async #play(legId: string, key: string, durationMs: number): Promise<boolean> {
    const { media, clock } = this.#options;
    try {
      await this.#call.inOrder(() => {
        this.#echoes.set(`${legId} ${key}`, clock.monotonicMs() + durationMs + ECHO_MS);
        return media.playDtmf(this.#call.mediaLeg(legId), key, durationMs);
      });
      return true;
    } catch (error) {
      // A slow rtpengine may still play the digit.
      if (isOperatingError(error, 'MEDIA_TIMEOUT')) throw error;
      // rtpengine inserts a digit into the sender's audio, so it fails if the sender has not sent any.
      this.#call.log.info({ err: error, leg: legId }, 'failed to play a DTMF digit');
      return false;
    }
  }

  async #forward({ legId, key, durationMs: wanted = DURATION_MS.usual }: Digit): Promise<void> {
    const { signalling, clock } = this.#options;
    if (this.#findListener(legId) === undefined) return;
    const durationMs = Math.min(Math.max(wanted, DURATION_MS.min), DURATION_MS.max);
    const isPrepared = await this.#prepareBridge(legId);
    const listener = this.#findListener(legId);
    if (listener === undefined) return;
    if (!isPrepared || !(await this.#play(legId, key, durationMs))) {
      this.#call.log.info({ leg: legId }, 'forwarding a DTMF digit by INFO');
      signalling.sendDtmf(listener.legId, key, durationMs);
    }
    await clock.sleep(durationMs + PAUSE_MS);
  }
}
