/** SRTCP (RFC 3711 3.4): uses the SRTP master key and an explicit index in each packet. No replay protection. */
import { createHmac, timingSafeEqual } from 'node:crypto';
import { CounterMode, deriveSessionKeys, TAG_BYTES } from './srtp.js';

/** The type, length and SSRC of the first packet are not encrypted. */
const CLEAR_BYTES = 8;
const INDEX_BYTES = 4;
const ENCRYPTED = 0x8000_0000;

/** SRTCP context for one key in one direction. */
export class SrtcpContext {
  readonly #mode: CounterMode;
  readonly #salt: Buffer;
  readonly #auth: Buffer;
  #index = 0;

  constructor(master: Buffer) {
    const { cipherKey, authKey, salt } = deriveSessionKeys(master, 'rtcp');
    [this.#mode, this.#auth, this.#salt] = [new CounterMode(cipherKey), authKey, salt];
  }

  protect(packet: Buffer): Buffer {
    this.#index += 1;
    const index = Buffer.alloc(INDEX_BYTES);
    index.writeUInt32BE(ENCRYPTED + this.#index);
    const encrypted = Buffer.concat([this.#crypt(packet, this.#index), index]);
    return Buffer.concat([encrypted, this.#tag(encrypted)]);
  }

  /** Authenticates and decrypts a packet. Returns undefined if authentication fails. */
  unprotect(packet: Buffer): Buffer | undefined {
    const indexAt = packet.length - TAG_BYTES - INDEX_BYTES;
    if (indexAt < CLEAR_BYTES) return undefined;
    const encrypted = packet.subarray(0, indexAt + INDEX_BYTES);
    if (!timingSafeEqual(this.#tag(encrypted), packet.subarray(encrypted.length))) return undefined;
    const index = encrypted.readUInt32BE(indexAt);
    const body = encrypted.subarray(0, indexAt);
    return index >= ENCRYPTED ? this.#crypt(body, index - ENCRYPTED) : body;
  }

  /** Encrypts and decrypts (4.1.1). */
  #crypt(packet: Buffer, index: number): Buffer {
    const start = Buffer.from(this.#salt);
    start.writeUInt32BE((start.readUInt32BE(4) ^ packet.readUInt32BE(4)) >>> 0, 4);
    start.writeUInt32BE((start.readUInt32BE(10) ^ index) >>> 0, 10);
    const stream = this.#mode.keyStream(start, packet.length - CLEAR_BYTES);
    return packet.map((byte, at) =>
      at < CLEAR_BYTES ? byte : byte ^ (stream[at - CLEAR_BYTES] ?? 0),
    ) as Buffer;
  }

  #tag(encrypted: Buffer): Buffer {
    return createHmac('sha1', this.#auth).update(encrypted).digest().subarray(0, TAG_BYTES);
  }
}
