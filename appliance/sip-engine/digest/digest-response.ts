/** Digest computations from RFC 7616 3.4.1 to 3.4.3. */
import { createHash, timingSafeEqual } from 'node:crypto';
import { toWireText } from '../message/wire-text.js';

/** Values of the `algorithm` parameter (RFC 8760 2.2). */
export const DIGEST_ALGORITHMS = ['SHA-256', 'MD5'] as const;
export type DigestAlgorithm = (typeof DIGEST_ALGORITHMS)[number];

const HASHES: Readonly<Record<DigestAlgorithm, string>> = { 'SHA-256': 'sha256', MD5: 'md5' };

/** Hash length in hexadecimal digits. */
export const DIGEST_LENGTH: Readonly<Record<DigestAlgorithm, number>> = { 'SHA-256': 64, MD5: 32 };

function hashOf(algorithm: DigestAlgorithm, wire: string): string {
  return createHash(HASHES[algorithm]).update(wire, 'latin1').digest('hex');
}

/**
 * Computes the HA1 that is stored instead of a password. It is sufficient to authenticate in this realm with this
 * algorithm, but nowhere else. The strings are Unicode and are hashed as UTF-8 (RFC 7616 4).
 */
export function ha1Of(algorithm: DigestAlgorithm, username: string, realm: string, password: string): string {
  return hashOf(algorithm, toWireText(`${username}:${realm}:${password}`));
}

export interface DigestInput {
  readonly method: string;
  readonly uri: string;
  readonly nonce: string;
  /** The nonce count exactly as sent. */
  readonly nc: string;
  readonly cnonce: string;
}

/** Computes the digest response for qop=auth. All inputs are wire text. */
export function digestResponseOf(algorithm: DigestAlgorithm, ha1: string, input: DigestInput): string {
  const ha2 = hashOf(algorithm, `${input.method}:${input.uri}`);
  return hashOf(algorithm, `${ha1}:${input.nonce}:${input.nc}:${input.cnonce}:auth:${ha2}`);
}

/** Compares in constant time. The lengths are not secret. */
export function isSameDigest(a: string, b: string): boolean {
  return a.length === b.length && timingSafeEqual(Buffer.from(a, 'latin1'), Buffer.from(b, 'latin1'));
}
