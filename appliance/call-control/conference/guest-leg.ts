/** The dialog and the rtpengine session of one guest. Its state is in `CallState.conference`. */
import { isOperatingError } from '#cluster/base/errors.js';
import type { Clock } from '#cluster/base/clock.js';
import type { Log } from '#cluster/base/log.js';
import type { CallSession, Route } from '../calls/call-session.js';
import type { LegOwner } from '../calls/leg-router.js';
import { guestsOf } from '../calls/model/call-guests.js';
import type { Guest } from '../calls/model/call-types.js';
import { isUrgent } from '../calls/model/shown-number.js';
import { answerSameMedia } from '../media/sdp/answers.js';
import { withAgreedCodec } from '../media/sdp/codecs.js';
import { isHold } from '../media/sdp/direction.js';
import { hasMoved, isAtOtherPort } from '../media/sdp/endpoint.js';
import { isSameKey } from '../media/sdp/srtp.js';
import type { MediaLeg, MediaPort } from '../ports/media-port.js';
import type { LegEvent, SignallingPort } from '../ports/signalling-port.js';
import type { RtpEndpoint } from '../ports/tap-port.js';

export interface GuestLegOptions {
  readonly media: Pick<MediaPort, 'answerAlone' | 'close' | 'joinMixer' | 'offerAlone'>;
  readonly signalling: Pick<SignallingPort, 'call' | 'lastSentSdp' | 'renegotiate'>;
  readonly mixer: RtpEndpoint;
  /** Called when `source` has changed. */
  readonly onSource: () => void;
  readonly clock: Clock;
  readonly log: Log;
}

/** rtpengine may need a moment after a takeover or a restart. */
const CONNECT_TRIES = 5;
const CONNECT_RETRY_MS = 1000;

export class GuestLeg implements LegOwner {
  /** The guest as it was added or adopted. */
  readonly guest: Guest;
  /** The mixer's peer for this guest; undefined until the guest has answered. */
  source: RtpEndpoint | undefined;
  readonly #call: CallSession;
  readonly #options: GuestLegOptions;
  readonly #media: MediaLeg;
  /** Serialises the rtpengine commands. Never rejects. */
  #commands: Promise<unknown> = Promise.resolve();
  #onFailed: ((status: number) => void) | undefined;

  constructor(call: CallSession, guest: Guest, options: GuestLegOptions) {
    this.guest = guest;
    this.#call = call;
    this.#options = options;
    const { homeNodeId } = call.state;
    const { mediaCallId, leg } = guest;
    this.#media = { mediaCallId, legTag: leg.legId, homeNodeId, isEmergency: isUrgent(call.state) };
  }

  /** @param onFailed Called after the guest has been removed because the INVITE failed. */
  ring({ media: profile, ...route }: Route, onFailed: (status: number) => void): void {
    const { media, signalling } = this.#options;
    this.#onFailed = onFailed;
    this.#leaveOnError(async () => {
      const sdp = await media.offerAlone(this.#media, profile);
      if (this.#current !== undefined) signalling.call({ ...route, legId: this.#media.legTag, sdp });
    });
  }

  onLeg(event: LegEvent): void {
    const { legId } = event;
    if (event.kind === 'answered') {
      const { sdp } = event;
      this.#call.apply({ kind: 'guestNegotiated', legId, sdp, isHold: false });
      this.#leaveOnError(() => this.#options.media.answerAlone(this.#media, sdp));
      this.connect();
    } else if (event.kind === 'ended') this.#call.apply({ kind: 'guestLeft', legId });
    else if (event.kind === 'failed') {
      this.#call.apply({ kind: 'guestLeft', legId, status: event.status });
      this.#onFailed?.(event.status);
    }
  }

  async renew(legId: string, sdp: string, ours: string): Promise<string | undefined> {
    const before = this.#current?.leg.sdp;
    if (before === undefined) return undefined;
    const answer =
      answerSameMedia(ours, before, sdp) ??
      (await this.#inOrder(() => this.#joinMixer(sdp, hasMoved(before, sdp))));
    this.#call.apply({ kind: 'guestNegotiated', legId, sdp, isHold: isHold(sdp) });
    return answer;
  }

  /** Connects a guest who has answered to the mixer. Repeat it after a takeover or a loss of rtpengine's sessions. */
  connect(): void {
    const { clock } = this.#options;
    this.#leaveOnError(async () => {
      for (let tries = 1; ; tries += 1) {
        try {
          await this.#connect();
          return;
        } catch (error) {
          if (tries === CONNECT_TRIES || isOperatingError(error, 'SIGNALLING_GONE')) throw error;
          await clock.sleep(CONNECT_RETRY_MS);
        }
      }
    });
  }

  closeMedia(): void {
    const { media, log } = this.#options;
    this.#inOrder(() => media.close(this.#media.mediaCallId)).catch((error: unknown) => {
      log.debug({ err: error, leg: this.#media.legTag }, "failed to close the guest's rtpengine session");
    });
  }

  /** The guest's current state; undefined if the guest or the call has gone. */
  get #current(): Guest | undefined {
    const { state } = this.#call;
    return state.name === 'ended'
      ? undefined
      : guestsOf(state).find(({ leg }) => leg.legId === this.#media.legTag);
  }

  async #connect(): Promise<void> {
    const { signalling } = this.#options;
    const leg = this.#current?.leg;
    if (leg?.isAnswered !== true) return;
    const { legId } = leg;
    const sent = signalling.lastSentSdp(legId);
    const answer = await this.#joinMixer(withAgreedCodec(leg.sdp, sent));
    if (sent === undefined || (!isAtOtherPort(sent, answer) && isSameKey(leg.sdp, sent, answer))) return;
    // rtpengine had lost the session and has created it again (docs/developer/media-relay.md, trap P).
    const sdp = await signalling.renegotiate(legId, answer);
    this.#call.apply({ kind: 'guestNegotiated', legId, sdp, isHold: leg.isHolding });
    await this.#joinMixer(withAgreedCodec(sdp, answer));
  }

  /** @returns The SDP answer for the guest. */
  async #joinMixer(sdp: string, isMoved = false): Promise<string> {
    const { media, mixer, onSource } = this.#options;
    const { source, answer } = await media.joinMixer({ ...this.#media, hasMoved: isMoved }, sdp, mixer);
    this.source = source;
    onSource();
    return answer;
  }

  #inOrder<T>(act: () => Promise<T>): Promise<T> {
    const done = this.#commands.then(act);
    this.#commands = done.catch(() => undefined);
    return done;
  }

  #leaveOnError(act: () => Promise<void>): void {
    const legId = this.#media.legTag;
    this.#inOrder(act).catch((error: unknown) => {
      if (this.#current === undefined) return;
      this.#options.log.warn({ err: error, leg: legId }, "failed to set up the guest's audio; hanging up");
      this.#call.apply({ kind: 'guestLeft', legId, status: 503 });
    });
  }
}
