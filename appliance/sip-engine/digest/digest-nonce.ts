/**
 * Stateless nonces: a timestamp, serial number and address ID signed with an HMAC. Any node with the key can verify
 * them, so a phone challenged by one node can authenticate with the other after a takeover.
 */
import { createHmac, timingSafeEqual } from 'node:crypto';

const TIME_BYTES = 6;
const SERIAL_BYTES = 4;
/** Half of SHA-256, the minimum that RFC 2104 5 allows. Some phones truncate long nonces. */
const MAC_BYTES = 16;
const HEAD_BYTES = TIME_BYTES + SERIAL_BYTES + MAC_BYTES;
const SERIAL_VALUES = 2 ** 32;

export const KEY_BYTES_MIN = 32;
export const ADDRESS_ID_BYTES_MAX = 32;
const NONCE_LENGTH_MAX = Math.ceil(((HEAD_BYTES + ADDRESS_ID_BYTES_MAX) * 4) / 3);

export interface NonceOptions {
  /** At least `KEY_BYTES_MIN` bytes, the same on both nodes. */
  readonly key: Buffer;
  readonly realm: string;
  /** ID of the challenging service address. It is not secret and can be read from the nonce. */
  readonly addressId: string;
}

export class DigestNonces {
  readonly #key: Buffer;
  readonly #realm: string;
  readonly #addressId: Buffer;
  #serial = 0;

  /** @throws RangeError if the key is too short or the address ID too long. */
  constructor({ key, realm, addressId }: NonceOptions) {
    this.#key = key;
    this.#realm = realm;
    this.#addressId = Buffer.from(addressId, 'utf8');
    if (key.length < KEY_BYTES_MIN)
      throw new RangeError(`the nonce key must be 32 bytes, got ${String(key.length)}`);
    if (this.#addressId.length > ADDRESS_ID_BYTES_MAX)
      throw new RangeError('the service address ID is too long');
  }

  /** Creates a unique nonce. Two phones challenged in the same millisecond must not share a nonce count. */
  make(atMs: number): string {
    const stamp = Buffer.alloc(TIME_BYTES + SERIAL_BYTES);
    stamp.writeUIntBE(Math.floor(atMs), 0, TIME_BYTES);
    stamp.writeUInt32BE(this.#serial, TIME_BYTES);
    this.#serial = (this.#serial + 1) % SERIAL_VALUES;
    const mac = this.#macOf(stamp, this.#addressId);
    return Buffer.concat([stamp, mac, this.#addressId]).toString('base64url');
  }

  /** @returns The nonce's creation time, or undefined if it was not issued with this key and realm. */
  findTime(nonce: string): number | undefined {
    if (nonce.length > NONCE_LENGTH_MAX) return undefined;
    const bytes = Buffer.from(nonce, 'base64url');
    // Node ignores non-base64 characters, so an alternative encoding of the same bytes would get its own nonce counts.
    if (bytes.length < HEAD_BYTES || bytes.toString('base64url') !== nonce) return undefined;
    const stamp = bytes.subarray(0, TIME_BYTES + SERIAL_BYTES);
    const mac = bytes.subarray(TIME_BYTES + SERIAL_BYTES, HEAD_BYTES);
    const expected = this.#macOf(stamp, bytes.subarray(HEAD_BYTES));
    return timingSafeEqual(mac, expected) ? stamp.readUIntBE(0, TIME_BYTES) : undefined;
  }

  #macOf(stamp: Buffer, addressId: Buffer): Buffer {
    const mac = createHmac('sha256', this.#key).update(stamp).update(addressId).update('\0');
    return mac.update(this.#realm, 'utf8').digest().subarray(0, MAC_BYTES);
  }
}
