/**
 * SRTP as used by desk phones: AES_CM_128_HMAC_SHA1_80 (RFC 3711) with SDES keys (RFC 4568). No MKI.
 */
import { createCipheriv, createHmac, timingSafeEqual, type Cipheriv } from 'node:crypto';

export const SUITE = 'AES_CM_128_HMAC_SHA1_80';
export const MASTER_BYTES = 30;
const KEY_BYTES = 16;
const HEADER_BYTES = 12;
export const TAG_BYTES = 10;
const BLOCK_BYTES = 16;
/** A phone's packet fits into one Ethernet frame. */
const PACKET_BYTES_MAX = 1500;

/**
 * AES counter-mode keystream (RFC 3711 4.1.1), built on ECB. One ECB cipher serves the whole stream, whereas CTR would
 * need a new cipher for each packet's IV.
 */
export class CounterMode {
  readonly #cipher: Cipheriv;
  readonly #counters = Buffer.alloc(PACKET_BYTES_MAX + BLOCK_BYTES);

  constructor(key: Buffer) {
    this.#cipher = createCipheriv('aes-128-ecb', key, null).setAutoPadding(false);
  }

  /**
   * Returns at least `bytes` bytes of keystream.
   * @param start The first 14 bytes of the IV; the block counter that follows starts at 0.
   */
  keyStream(start: Buffer, bytes: number): Buffer {
    const length = Math.ceil(bytes / BLOCK_BYTES) * BLOCK_BYTES;
    for (let at = 0; at < length; at += BLOCK_BYTES) {
      start.copy(this.#counters, at, 0, 14);
      this.#counters.writeUInt16BE(at / BLOCK_BYTES, at + 14);
    }
    return this.#cipher.update(this.#counters.subarray(0, length));
  }
}

export interface SessionKeys {
  readonly cipherKey: Buffer;
  readonly authKey: Buffer;
  readonly salt: Buffer;
}

/** The first of the three key derivation labels for SRTP and for SRTCP (RFC 3711 4.3.2). */
const FIRST_LABELS = { rtp: 0, rtcp: 3 } as const;

/**
 * Derives the session keys (RFC 3711 4.3.1 and 4.3.3) with a key derivation rate of 0.
 * @param master 16 bytes of key followed by 14 bytes of salt.
 */
export function deriveSessionKeys(master: Buffer, use: keyof typeof FIRST_LABELS = 'rtp'): SessionKeys {
  const first = FIRST_LABELS[use];
  const mode = new CounterMode(master.subarray(0, KEY_BYTES));
  const derive = (label: number, bytes: number): Buffer => {
    const start = Buffer.from(master.subarray(KEY_BYTES, MASTER_BYTES));
    start.writeUInt8(start.readUInt8(7) ^ label, 7);
    return Buffer.from(mode.keyStream(start, bytes).subarray(0, bytes));
  };
  return { cipherKey: derive(first, 16), authKey: derive(first + 1, 20), salt: derive(first + 2, 14) };
}

/** Compares two master keys. An unchanged key keeps its counters. */
export function isSameKey(one: Buffer | undefined, other: Buffer | undefined): boolean {
  return one === undefined || other === undefined ? one === other : one.equals(other);
}

/** Session keys for one master key in one direction. */
class SrtpKeys {
  readonly #mode: CounterMode;
  readonly #salt: Buffer;
  readonly #auth: Buffer;
  readonly #start = Buffer.alloc(14);
  readonly #rollOver = Buffer.alloc(4);

  constructor(master: Buffer) {
    const { cipherKey, authKey, salt } = deriveSessionKeys(master);
    [this.#mode, this.#auth, this.#salt] = [new CounterMode(cipherKey), authKey, salt];
  }

  /** Encrypts or decrypts in place. */
  crypt(packet: Buffer, rollOver: number): void {
    const start = this.#start;
    this.#salt.copy(start);
    for (let at = 0; at < 4; at += 1) start[4 + at] = (start[4 + at] ?? 0) ^ (packet[8 + at] ?? 0);
    start.writeUInt32BE((start.readUInt32BE(8) ^ rollOver) >>> 0, 8);
    start.writeUInt16BE(start.readUInt16BE(12) ^ packet.readUInt16BE(2), 12);
    const stream = this.#mode.keyStream(start, packet.length - HEADER_BYTES);
    for (let at = HEADER_BYTES; at < packet.length; at += 1)
      packet[at] = (packet[at] ?? 0) ^ (stream[at - HEADER_BYTES] ?? 0);
  }

  tag(encrypted: Buffer, rollOver: number): Buffer {
    this.#rollOver.writeUInt32BE(rollOver);
    const digest = createHmac('sha1', this.#auth).update(encrypted).update(this.#rollOver).digest();
    return digest.subarray(0, TAG_BYTES);
  }
}

/** Protects the packets of one synchronisation source. */
export class SrtpSender {
  readonly #keys: SrtpKeys;
  readonly #protected = Buffer.alloc(PACKET_BYTES_MAX + TAG_BYTES);
  #rollOver = 0;
  #lastSequence = 0;

  /** @param former The sender for the previous key, whose rollover counter carries over (RFC 3711 3.3.1). */
  constructor(master: Buffer, former?: SrtpSender) {
    this.#keys = new SrtpKeys(master);
    if (former !== undefined) [this.#rollOver, this.#lastSequence] = [former.#rollOver, former.#lastSequence];
  }

  /**
   * Encrypts and authenticates a packet.
   * @param packet An RTP packet without extensions or CSRCs.
   * @returns A buffer that is valid until the next call.
   */
  protect(packet: Buffer): Buffer {
    const sequence = packet.readUInt16BE(2);
    if (sequence < this.#lastSequence) this.#rollOver += 1;
    this.#lastSequence = sequence;
    const body = this.#protected.subarray(0, packet.length);
    packet.copy(body);
    this.#keys.crypt(body, this.#rollOver);
    this.#keys.tag(body, this.#rollOver).copy(this.#protected, packet.length);
    return this.#protected.subarray(0, packet.length + TAG_BYTES);
  }
}

interface Inbound {
  rollOver: number;
  lastSequence: number;
}

/** RFC 3711 appendix A. */
function guessRollOver({ rollOver, lastSequence }: Inbound, sequence: number): number {
  if (lastSequence - sequence > 32_768) return rollOver + 1;
  return sequence - lastSequence > 32_768 ? Math.max(0, rollOver - 1) : rollOver;
}

/**
 * Decrypts the packets received under one key. Counters are kept per SSRC, because rtpengine sends a new SSRC when the
 * remote party changes.
 */
export class SrtpReceiver {
  readonly #keys: SrtpKeys;
  readonly #sources: Map<number, Inbound>;

  /** @param former The receiver for the previous key, whose rollover counters carry over (RFC 3711 3.3.1). */
  constructor(master: Buffer, former?: SrtpReceiver) {
    this.#keys = new SrtpKeys(master);
    this.#sources = former === undefined ? new Map<number, Inbound>() : new Map(former.#sources);
  }

  /**
   * Authenticates a packet and decrypts it in place. Returns undefined if authentication fails.
   * @param dropsReplays Also returns undefined for an index that is not the highest so far (RFC 3711 3.3.2).
   */
  unprotect(packet: Buffer, dropsReplays = false): Buffer | undefined {
    if (packet.length < HEADER_BYTES + TAG_BYTES || packet.length > PACKET_BYTES_MAX) return undefined;
    const body = packet.subarray(0, packet.length - TAG_BYTES);
    const [sequence, source] = [packet.readUInt16BE(2), packet.readUInt32BE(8)];
    const known = this.#sources.get(source) ?? { rollOver: 0, lastSequence: sequence };
    const rollOver = guessRollOver(known, sequence);
    if (!timingSafeEqual(this.#keys.tag(body, rollOver), packet.subarray(body.length))) return undefined;
    const isNewest = rollOver === known.rollOver ? sequence > known.lastSequence : rollOver > known.rollOver;
    if (dropsReplays && !isNewest && this.#sources.has(source)) return undefined;
    if (isNewest) [known.rollOver, known.lastSequence] = [rollOver, sequence];
    this.#sources.set(source, known);
    this.#keys.crypt(body, rollOver);
    return body;
  }
}
