/** One leg of a simulated phone. It sends and receives real RTP but is signalled directly, without SIP. */
import type { CallSession } from '#appliance/call-control/calls/call-session.js';
import type { Clock } from '#cluster/base/clock.js';
import type { Rng } from '#cluster/base/rng.js';
import type { Codec } from '#cluster/base/tone.js';
import type { MediaTicker } from '#ops/softphone/media-ticker.js';
import { UaMedia } from '#ops/softphone/ua-media.js';
import { SWEEP_SSRC } from '../port-sweep.js';
import { ADDRESS } from './local-rtpengine.js';

export interface Telephone {
  readonly name: string;
  /** Frequency of the tone that it sends. */
  readonly hz: number;
  /** Codecs in order of preference. */
  readonly codecs: readonly Codec[];
  readonly isSecure: boolean;
  /** Puts a new SRTP key in every SDP, including answers. */
  readonly alwaysRekeys: boolean;
  /** Is behind a gateway that sends DTMF in band. */
  readonly hasInbandDtmf?: boolean;
  readonly isBehindNat?: boolean;
  /** Sequence number of the first RTP packet. Random by default. */
  readonly firstSequence?: number;
}

export interface Change {
  readonly isHolding?: boolean;
  /** Moves the media to another port. */
  readonly isMoved?: boolean;
  readonly hasNewKey?: boolean;
  /** Switches to these codecs, on another port. */
  readonly codecs?: readonly Codec[];
}

interface LineOptions {
  readonly legId: string;
  readonly clock: Clock;
  readonly rng: Rng;
  readonly ticker: MediaTicker;
}

/** The address that a phone behind NAT puts in its SDP. Nothing listens there. */
export const BEHIND_NAT = '127.168.1.2';

const DECLINED_MS = 1000;

export class Line {
  readonly legId: string;
  readonly #options: LineOptions;
  #media: UaMedia | undefined;
  /** Media of a carrier announcement that is played before the answer. */
  #announcer: UaMedia | undefined;
  #refused = 0;
  telephone: Telephone | undefined;
  /** The call that this leg currently belongs to. */
  call: CallSession | undefined;
  /** The last SDP offer or answer received from rtpengine. */
  remoteSdp: string | undefined;
  isRinging = false;
  isHolding = false;
  /** True while this leg's own re-INVITE is in progress. */
  isChanging = false;
  isClosed = false;

  constructor(options: LineOptions) {
    this.legId = options.legId;
    this.#options = options;
  }

  get name(): string {
    return this.telephone?.name ?? '';
  }

  /** Whether a packet of a port sweep has reached this line. */
  get hasHeardSweep(): boolean {
    return this.#media?.rtp.report().ssrcs.includes(SWEEP_SSRC) === true;
  }

  async open(): Promise<UaMedia> {
    if (this.#media !== undefined) return this.#media;
    this.#media = this.#newMedia(undefined);
    await this.#media.open();
    return this.#media;
  }

  /** @param codecs Defaults to the phone's codecs. */
  #newMedia(codecs: readonly Codec[] | undefined): UaMedia {
    const { telephone } = this;
    if (telephone === undefined) throw new Error('the line belongs to no phone');
    const { clock, rng, ticker } = this.#options;
    const { hz, isSecure, hasInbandDtmf = false, firstSequence } = telephone;
    const media = new UaMedia({
      address: ADDRESS,
      codecs: codecs ?? telephone.codecs,
      isSecure,
      hz,
      rtpEvery: 1,
      firstSequence,
      hasInbandDtmf,
      loseEvery: 0,
      rtcpIntervalMs: 0,
      clock,
      rng,
      onKey: () => undefined,
    });
    ticker.add(media.rtp);
    return media;
  }

  offer(): string {
    return this.#advertise(this.#media?.offer() ?? '');
  }

  #advertise(sdp: string): string {
    return this.telephone?.isBehindNat === true ? sdp.replaceAll(ADDRESS, BEHIND_NAT) : sdp;
  }

  ring(telephone: Telephone, sdp: string): void {
    Object.assign(this, { telephone, remoteSdp: sdp, isRinging: true });
  }

  /** Accepts an SDP offer and returns the answer. */
  async acceptOffer(sdp: string): Promise<string> {
    const media = await this.open();
    this.remoteSdp = sdp;
    if (this.telephone?.alwaysRekeys === true) media.changeKey();
    if (!media.acceptOffer(sdp)) throw new Error(`${this.name} supports no codec in ${sdp}`);
    return this.#advertise(media.answer());
  }

  /** Applies an SDP answer. Returns false if it is unusable. */
  acceptAnswer(sdp: string): boolean {
    this.remoteSdp = sdp;
    return this.#media?.acceptAnswer(sdp) === true;
  }

  async answer(): Promise<void> {
    const sdp = await this.acceptOffer(this.remoteSdp ?? '');
    this.#end(this.#announcer);
    this.isRinging = false;
    this.call?.apply({ kind: 'legAnswered', legId: this.legId, sdp });
  }

  /** Sends early media, as a carrier does before the answer. */
  async sendEarlyMedia(): Promise<void> {
    const early = { status: 183, sdp: await this.acceptOffer(this.remoteSdp ?? '') } as const;
    this.call?.apply({ kind: 'legRinging', legId: this.legId, early });
  }

  /** Sends early media from a separate media server, in a codec that the answering party does not support. */
  async announce(codec: Codec): Promise<void> {
    const { telephone } = this;
    if (telephone !== undefined)
      this.telephone = { ...telephone, codecs: telephone.codecs.filter((one) => one !== codec) };
    this.#announcer = this.#newMedia([codec]);
    await this.#announcer.open();
    this.#announcer.acceptOffer(this.remoteSdp ?? '');
    const early = { status: 183, sdp: this.#announcer.answer() } as const;
    this.call?.apply({ kind: 'legRinging', legId: this.legId, early });
  }

  press(key: string): void {
    this.#media?.rtp.press(key);
  }

  /** Rejects the call. Its early media continues for a moment. */
  decline(status: number): void {
    this.isRinging = false;
    this.#options.clock.schedule(DECLINED_MS, () => {
      this.close();
    });
    this.call?.apply({ kind: 'legFailed', legId: this.legId, status });
  }

  /**
   * Sends a re-INVITE.
   * @returns False if it was not accepted, for example with 491 while another leg is being bridged.
   */
  async change({ isHolding = this.isHolding, hasNewKey = false, ...change }: Change): Promise<boolean> {
    const [former, telephone] = [this.#media, this.telephone];
    const { codecs = telephone?.codecs ?? [], isMoved = change.codecs !== undefined } = change;
    if (telephone !== undefined) this.telephone = { ...telephone, codecs };
    if (isMoved) this.#media = undefined;
    const media = await this.open();
    if (hasNewKey || this.telephone?.alwaysRekeys === true) media.changeKey();
    media.direction = isHolding ? 'sendonly' : 'sendrecv';
    this.isChanging = true;
    const answer = await this.call?.renew(this.legId, this.offer(), this.remoteSdp ?? '');
    this.isChanging = false;
    if (answer === undefined) {
      if (isMoved) this.#end(media);
      Object.assign(this, { telephone });
      this.#media = former;
      // The stream continues with its previous key.
      if (former !== undefined) former.direction = this.isHolding ? 'sendonly' : 'sendrecv';
      return false;
    }
    this.isHolding = isHolding;
    if (isMoved) this.#end(former);
    return this.acceptAnswer(answer);
  }

  /**
   * Describes the audio received since the previous call of this method, such as `1050 Hz`, including any rejected
   * packets.
   */
  heard(): string {
    const rtp = this.#media?.rtp;
    if (rtp === undefined) return 'nothing';
    const { heard, refused } = rtp.report();
    const strange = refused - this.#refused;
    this.#refused = refused;
    rtp.reset();
    const tones = [...new Set(heard.map(({ hz }) => `${String(hz)} Hz`))];
    // Tolerate one rejected packet, which may have been in flight during a rekey.
    return (
      [...tones, ...(strange > 1 ? [`${String(strange)} unexpected packets`] : [])].join(' and ') || 'nothing'
    );
  }

  close(): void {
    this.isClosed = true;
    this.isRinging = false;
    this.#end(this.#media);
    this.#end(this.#announcer);
  }

  #end(media: UaMedia | undefined): void {
    if (media === undefined) return;
    this.#options.ticker.remove(media.rtp);
    media.rtp.close();
  }
}
