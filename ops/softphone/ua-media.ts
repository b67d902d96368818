/** SDP offer/answer of one call (RFC 3264), and the resulting RTP stream. */
import { RtpStream, type RtpOptions } from './rtp-stream.js';
import { MASTER_BYTES } from './srtp.js';
import {
  isImplementedCodec,
  DTMF_PAYLOAD_TYPE,
  mirrored,
  readSdp,
  writeSdp,
  type Direction,
  type OfferedCodec,
  type TheirMedia,
} from './ua-sdp.js';

export interface MediaOptions extends RtpOptions {
  readonly address: string;
  /** In order of preference. */
  readonly codecs: readonly OfferedCodec[];
  /** Whether to offer SRTP. An answer always follows the offer. */
  readonly isSecure: boolean;
  /** Sends DTMF in-band and does not negotiate telephone-event, like an analogue gateway. */
  readonly hasInbandDtmf?: boolean;
}

const PAYLOAD_TYPES = { PCMU: 0, PCMA: 8 } as const;

function canHear(direction: Direction): boolean {
  return direction === 'sendrecv' || direction === 'recvonly';
}

export class UaMedia {
  readonly rtp: RtpStream;
  readonly #options: MediaOptions;
  #ports: { readonly port: number; readonly rtcpPort: number | undefined } = { port: 0, rtcpPort: undefined };
  #version = 0;
  #key: Buffer | undefined;
  #theirs: TheirMedia | undefined;
  /** The desired direction; an answer may restrict it further. */
  direction: Direction = 'sendrecv';

  constructor(options: MediaOptions) {
    this.#options = options;
    this.rtp = new RtpStream(options);
    this.#key = options.isSecure ? this.#newKey() : undefined;
  }

  async open(): Promise<void> {
    this.#ports = await this.rtp.open(this.#options.address);
  }

  close(): void {
    this.rtp.close();
  }

  /** Whether the peer has put the call on hold. */
  get isHeld(): boolean {
    return this.#theirs !== undefined && !canHear(this.#theirs.direction);
  }

  /** Generates a new SRTP key, like phones that rekey in every offer. It is used once the offer has been answered. */
  changeKey(): void {
    if (this.#key !== undefined) this.#key = this.#newKey();
  }

  offer(): string {
    return this.#write(this.direction);
  }

  /** Applies the peer's offer. Returns false if it has no supported media. */
  acceptOffer(sdp: string): boolean {
    const theirs = readSdp(sdp);
    if (theirs === undefined || !this.#isSupported(theirs)) return false;
    const before = this.#theirs;
    const isMoved =
      before !== undefined && (before.address !== theirs.address || before.port !== theirs.port);
    // RFC 4568 7.1.4: a new address or port requires a new key and resets the rollover counter.
    const known = isMoved && this.#options.isStrictSrtp !== true ? undefined : this.#key;
    this.#key = theirs.isSecure ? (known ?? this.#newKey()) : undefined;
    this.#connect(theirs);
    return true;
  }

  /** Returns the answer to the accepted offer. */
  answer(): string {
    const theirs = this.#theirs?.direction ?? 'sendrecv';
    return this.#write(intersectDirections(this.direction, mirrored(theirs)));
  }

  /** Applies the peer's answer. Returns false if it has no supported media. */
  acceptAnswer(sdp: string): boolean {
    const theirs = readSdp(sdp);
    if (theirs === undefined || !this.#isSupported(theirs)) return false;
    this.#connect(theirs);
    return true;
  }

  #isSupported({ codecs, isSecure, key }: TheirMedia): boolean {
    const isCommon = codecs.some((one) => isImplementedCodec(one) && this.#options.codecs.includes(one));
    return isCommon && (!isSecure || key !== undefined);
  }

  #connect(theirs: TheirMedia): void {
    this.#theirs = theirs;
    const codec = this.#options.codecs.filter(isImplementedCodec).find((one) => theirs.codecs.includes(one));
    if (codec === undefined) return;
    this.rtp.connect({
      address: theirs.address,
      port: theirs.port,
      rtcpPort: theirs.rtcpPort,
      codec,
      payloadType: PAYLOAD_TYPES[codec],
      ownTypes: this.#options.codecs.filter(isImplementedCodec).map((one) => PAYLOAD_TYPES[one]),
      keyType: this.#keyTypeOf(theirs),
      theirKey: theirs.isSecure ? theirs.key : undefined,
      ourKey: theirs.isSecure ? this.#key : undefined,
      // The holding party sends nothing, because rtpengine plays the music on hold.
      isSending: canHear(theirs.direction) && this.direction === 'sendrecv',
    });
  }

  #keyTypeOf(theirs: TheirMedia | undefined): number | undefined {
    if (this.#options.hasInbandDtmf === true) return undefined;
    return theirs === undefined ? DTMF_PAYLOAD_TYPE : theirs.keyType;
  }

  #newKey(): Buffer {
    return Buffer.from(this.#options.rng.bytes(MASTER_BYTES));
  }

  #write(direction: Direction): string {
    this.#version += 1;
    const { address, codecs } = this.#options;
    const theirs = this.#theirs;
    const common = theirs === undefined ? codecs : codecs.filter((one) => theirs.codecs.includes(one));
    return writeSdp({
      address,
      ...this.#ports,
      version: this.#version,
      direction,
      key: this.#key,
      codecs: common.length === 0 ? codecs : common,
      keyType: this.#keyTypeOf(theirs),
      cryptoTag: theirs?.cryptoTag ?? '1',
    });
  }
}

/** Returns the intersection of two directions. */
function intersectDirections(one: Direction, other: Direction): Direction {
  const sends = one.startsWith('send') && other.startsWith('send');
  const receives = one.endsWith('recv') || one === 'recvonly';
  const receivesToo = other.endsWith('recv') || other === 'recvonly';
  if (sends && receives && receivesToo) return 'sendrecv';
  if (sends) return 'sendonly';
  return receives && receivesToo ? 'recvonly' : 'inactive';
}
