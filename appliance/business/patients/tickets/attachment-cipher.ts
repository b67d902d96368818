/**
 * Encrypts an attachment under its own key. A key encrypts only one content, so the nonce can be fixed. Either form of a
 * file can therefore be rebuilt exactly from the other.
 */
import { createCipheriv, createDecipheriv } from 'node:crypto';
import type { CryptoProfile } from '#cluster/contracts/crypto-profiles.js';
import { isSm4Object, openSm4Object, encryptSm4Object } from '#cluster/sm/sm4.js';

const CIPHER = 'aes-256-gcm';
const NONCE = Buffer.alloc(12);
const SM4_IV = Buffer.alloc(16);
const TAG_BYTES = 16;

export function encryptFile(key: Buffer, content: Buffer, profile: CryptoProfile | undefined): Buffer {
  if (profile === 'sm') return encryptSm4Object(key, content, SM4_IV);
  const cipher = createCipheriv(CIPHER, key, NONCE);
  return Buffer.concat([cipher.update(content), cipher.final(), cipher.getAuthTag()]);
}

/** @throws Error if the file is damaged. */
export function decryptFile(key: Buffer, file: Buffer): Buffer {
  if (isSm4Object(file)) return openSm4Object(key, file);
  const decipher = createDecipheriv(CIPHER, key, NONCE).setAuthTag(file.subarray(-TAG_BYTES));
  return Buffer.concat([decipher.update(file.subarray(0, -TAG_BYTES)), decipher.final()]);
}

/** @throws Error if the file is damaged. */
export function toOtherProfile(key: Buffer, file: Buffer): Buffer {
  return encryptFile(key, decryptFile(key, file), isSm4Object(file) ? 'international' : 'sm');
}
