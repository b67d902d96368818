/** One leg of a telephone that is told of it without SIP, and sends and hears real RTP. */
import type { RunningCall } from '../../../appliance/call-control/calls/call-session.js';
import type { Clock } from '../../../cluster/base/clock.js';
import type { Rng } from '../../../cluster/base/rng.js';
import type { Codec } from '../../../cluster/base/tone.js';
import type { MediaTicker } from '../../../ops/softphone/media-ticker.js';
import { UaMedia } from '../../../ops/softphone/ua-media.js';
import { ADDRESS } from './own-relay.js';

export interface Telephone {
  readonly name: string;
  /** Its tone. */
  readonly hz: number;
  /** Preferred first. */
  readonly codecs: readonly Codec[];
  readonly isSecure: boolean;
  /** It writes a new key into each description, also when it answers. */
  readonly isRestless: boolean;
  /** It is behind a gateway that sends keys as tones. */
  readonly hasToneKeys?: boolean;
  /** Of its first packet. Default: any. */
  readonly firstSequence?: number;
}

export interface Change {
  readonly isHolding?: boolean;
  /** To another port. */
  readonly isMoved?: boolean;
  readonly hasNewKey?: boolean;
  /** It speaks these from now on, at another port. */
  readonly codecs?: readonly Codec[];
}

interface LineOptions {
  readonly legId: string;
  readonly clock: Clock;
  readonly rng: Rng;
  readonly ticker: MediaTicker;
}

const DECLINED_MS = 1000;

export class Line {
  readonly legId: string;
  readonly #options: LineOptions;
  #media: UaMedia | undefined;
  /** Of a carrier that announces something before anybody answers. */
  #announcer: UaMedia | undefined;
  #refused = 0;
  telephone: Telephone | undefined;
  /** In which it is now. */
  call: RunningCall | undefined;
  /** What the relay has offered or answered it last. */
  told: string | undefined;
  isRinging = false;
  isHolding = false;
  /** It has a re-INVITE of its own under way. */
  isChanging = false;
  isClosed = false;

  constructor(options: LineOptions) {
    this.legId = options.legId;
    this.#options = options;
  }

  get name(): string {
    return this.telephone?.name ?? '';
  }

  async open(): Promise<UaMedia> {
    if (this.#media !== undefined) return this.#media;
    this.#media = this.#newMedia(undefined);
    await this.#media.open();
    return this.#media;
  }

  /** @param codecs undefined: those of the telephone */
  #newMedia(codecs: readonly Codec[] | undefined): UaMedia {
    const { telephone } = this;
    if (telephone === undefined) throw new Error('no telephone has this line');
    const { clock, rng, ticker } = this.#options;
    const { hz, isSecure, hasToneKeys = false, firstSequence } = telephone;
    const media = new UaMedia({
      address: ADDRESS,
      codecs: codecs ?? telephone.codecs,
      isSecure,
      hz,
      rtpEvery: 1,
      firstSequence,
      hasToneKeys,
      loseEvery: 0,
      rtcpEveryMs: 0,
      clock,
      rng,
      onKey: () => undefined,
    });
    ticker.add(media.rtp);
    return media;
  }

  offer(): string {
    return this.#media?.offer() ?? '';
  }

  ring(telephone: Telephone, sdp: string): void {
    Object.assign(this, { telephone, told: sdp, isRinging: true });
  }

  /** @returns the answer to an offer of ours */
  async take(sdp: string): Promise<string> {
    const media = await this.open();
    this.told = sdp;
    if (this.telephone?.isRestless === true) media.changeKey();
    if (!media.acceptOffer(sdp)) throw new Error(`${this.name} speaks nothing of ${sdp}`);
    return media.answer();
  }

  /** @returns false: it understands nothing of what it was answered */
  hear(sdp: string): boolean {
    this.told = sdp;
    return this.#media?.acceptAnswer(sdp) === true;
  }

  async answer(): Promise<void> {
    const sdp = await this.take(this.told ?? '');
    this.#end(this.#announcer);
    this.isRinging = false;
    this.call?.apply({ kind: 'legAnswered', legId: this.legId, sdp });
  }

  /** A carrier that lets the caller hear something before anybody answers. */
  async soundEarly(): Promise<void> {
    const early = { status: 183, sdp: await this.take(this.told ?? '') } as const;
    this.call?.apply({ kind: 'legRinging', legId: this.legId, early });
  }

  /** The same, but from a machine of its own, and who answers then does not speak this codec. */
  async announce(codec: Codec): Promise<void> {
    const { telephone } = this;
    if (telephone !== undefined)
      this.telephone = { ...telephone, codecs: telephone.codecs.filter((one) => one !== codec) };
    this.#announcer = this.#newMedia([codec]);
    await this.#announcer.open();
    this.#announcer.acceptOffer(this.told ?? '');
    const early = { status: 183, sdp: this.#announcer.answer() } as const;
    this.call?.apply({ kind: 'legRinging', legId: this.legId, early });
  }

  press(key: string): void {
    this.#media?.rtp.press(key);
  }

  /** What could be heard there may go on for a moment. */
  decline(status: number): void {
    this.isRinging = false;
    this.#options.clock.schedule(DECLINED_MS, () => {
      this.close();
    });
    this.call?.apply({ kind: 'legFailed', legId: this.legId, status });
  }

  /** A re-INVITE. @returns whether it was answered: somebody else may be on his way to the call (491) */
  async change({ isHolding = this.isHolding, hasNewKey = false, ...change }: Change): Promise<boolean> {
    const [former, telephone] = [this.#media, this.telephone];
    const { codecs = telephone?.codecs ?? [], isMoved = change.codecs !== undefined } = change;
    if (telephone !== undefined) this.telephone = { ...telephone, codecs };
    if (isMoved) this.#media = undefined;
    const media = await this.open();
    if (hasNewKey || this.telephone?.isRestless === true) media.changeKey();
    media.direction = isHolding ? 'sendonly' : 'sendrecv';
    this.isChanging = true;
    const answer = await this.call?.renew(this.legId, media.offer(), this.told ?? '');
    this.isChanging = false;
    if (answer === undefined) {
      if (isMoved) this.#end(media);
      Object.assign(this, { telephone });
      this.#media = former;
      // The stream itself goes on with the key that it had.
      if (former !== undefined) former.direction = this.isHolding ? 'sendonly' : 'sendrecv';
      return false;
    }
    this.isHolding = isHolding;
    if (isMoved) this.#end(former);
    return this.hear(answer);
  }

  /** What has come since it was asked last: `1050 Hz`, and what it did not understand. */
  heard(): string {
    const rtp = this.#media?.rtp;
    if (rtp === undefined) return 'nothing';
    const { heard, refused } = rtp.report();
    const strange = refused - this.#refused;
    this.#refused = refused;
    rtp.reset();
    const tones = [...new Set(heard.map(({ hz }) => `${String(hz)} Hz`))];
    // One may have been on its way when the keys changed.
    return (
      [...tones, ...(strange > 1 ? [`${String(strange)} strange packets`] : [])].join(' and ') || 'nothing'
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
