/** SM4-CTR with HMAC-SM3, encrypt-then-MAC. docs/integrator/sm-formats.md defines the bytes. */
import { createCipheriv, createHmac, randomBytes, timingSafeEqual } from 'node:crypto';

const KEY_BYTES = 16;
const IV_BYTES = 16;
const MAC_BYTES = 32;
/** Starts every binary object, so that it names its algorithms. */
export const SM4_MAGIC = Buffer.from('SM4-SM3:');

export interface Sm4Keys {
  readonly cipher: Buffer;
  readonly mac: Buffer;
}

/** Derives 32 bytes for one purpose from a secret. */
export function deriveSm3(secret: Uint8Array, purpose: string): Buffer {
  return createHmac('sm3', secret).update(`wardline ${purpose}`).digest();
}

export function deriveSm4Keys(secret: Uint8Array): Sm4Keys {
  return { cipher: deriveSm3(secret, 'SM4 key').subarray(0, KEY_BYTES), mac: deriveSm3(secret, 'SM3 key') };
}

/** In CTR mode, this also decrypts. */
function applyCipher(keys: Sm4Keys, iv: Buffer, data: Uint8Array): Buffer {
  const cipher = createCipheriv('sm4-ctr', keys.cipher, iv);
  return Buffer.concat([cipher.update(data), cipher.final()]);
}

function macOf(keys: Sm4Keys, context: Buffer, body: Buffer): Buffer {
  return createHmac('sm3', keys.mac).update(context).update(body).digest();
}

/**
 * @param context Authenticated, but not part of the result.
 * @returns The IV, the ciphertext and the MAC.
 */
export function encryptSm4(
  keys: Sm4Keys,
  context: Buffer,
  data: Uint8Array,
  iv: Buffer = randomBytes(IV_BYTES),
): Buffer {
  const body = Buffer.concat([iv, applyCipher(keys, iv, data)]);
  return Buffer.concat([body, macOf(keys, context, body)]);
}

/** @throws RangeError if the data or the context was changed, or the keys are wrong. */
export function decryptSm4(keys: Sm4Keys, context: Buffer, encrypted: Buffer): Buffer {
  const body = encrypted.subarray(0, -MAC_BYTES);
  if (body.length < IV_BYTES || !timingSafeEqual(macOf(keys, context, body), encrypted.subarray(-MAC_BYTES)))
    throw new RangeError('the HMAC-SM3 does not match');
  return applyCipher(keys, body.subarray(0, IV_BYTES), body.subarray(IV_BYTES));
}

export function isSm4Object(bytes: Uint8Array): boolean {
  return SM4_MAGIC.equals(bytes.subarray(0, SM4_MAGIC.length));
}

export function encryptSm4Object(secret: Uint8Array, data: Uint8Array, iv?: Buffer): Buffer {
  return Buffer.concat([SM4_MAGIC, encryptSm4(deriveSm4Keys(secret), SM4_MAGIC, data, iv)]);
}

/** @throws RangeError */
export function openSm4Object(secret: Uint8Array, bytes: Uint8Array): Buffer {
  const encrypted = Buffer.from(bytes.subarray(SM4_MAGIC.length));
  return decryptSm4(deriveSm4Keys(secret), SM4_MAGIC, encrypted);
}
