/**
 * The SM envelope around a recording's OpenPGP packets. Its key is derived from the part's session key, so every key
 * packet of a part, with or without an envelope, opens all of its segments.
 */
import { encryptSm2, findSm2Plaintext } from './sm2.js';
import { deriveSm3, encryptSm4Object } from './sm4.js';

const SM2_MAGIC = Buffer.from('SM2-SM3:');
const ENVELOPE_KEY_BYTES = 32;

export function envelopeKeyOf(sessionKey: Uint8Array): Buffer {
  return deriveSm3(sessionKey, 'recording envelope');
}

export function wrapSegment(sessionKey: Uint8Array, segment: Buffer): Buffer {
  return encryptSm4Object(envelopeKeyOf(sessionKey), segment);
}

/** Includes the envelope key, so that the SM2 key alone turns the recording back into standard OpenPGP. */
export function wrapKeyPacket(sm2Key: string, sessionKey: Uint8Array, packet: Uint8Array): Buffer {
  return Buffer.concat([SM2_MAGIC, encryptSm2(sm2Key, Buffer.concat([envelopeKeyOf(sessionKey), packet]))]);
}

export function isWrappedKeyPacket(packet: Buffer): boolean {
  return SM2_MAGIC.equals(packet.subarray(0, SM2_MAGIC.length));
}

/** Returns the OpenPGP packet, or undefined if the envelope cannot be opened. */
export function findInnerKeyPacket(privateKey: bigint, wrapped: Buffer): Buffer | undefined {
  return findSm2Plaintext(privateKey, wrapped.subarray(SM2_MAGIC.length))?.subarray(ENVELOPE_KEY_BYTES);
}
