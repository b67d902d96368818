/**
 * The site's join key, which a person types at the console of every machine that joins. It never leaves that machine:
 * a panel could show a forged token that leads to itself. The machine signs with a key pair derived from it instead.
 */
import {
  createHmac,
  createPrivateKey,
  createPublicKey,
  randomBytes,
  sign,
  verify,
  type KeyObject,
} from 'node:crypto';
import { formatCode, normaliseCode } from '#cluster/base/base32.js';
import { sha256Of } from '#cluster/base/sha256.js';
import type { HostKeys } from './state-files.js';

/** What a proof is valid for: one token of one node, and the keys of one machine. */
export interface JoinClaim {
  readonly secret: string;
  readonly pin: string;
  readonly publicKeys: HostKeys;
}

/** PKCS #8 for an Ed25519 key, up to its 32-byte seed (RFC 8410 section 7). */
const ED25519_PREFIX = '302e020100300506032b657004220420';

function privateKeyOf(joinKey: string): KeyObject {
  const key = Buffer.from(ED25519_PREFIX + sha256Of(normaliseCode(joinKey)), 'hex');
  return createPrivateKey({ key, format: 'der', type: 'pkcs8' });
}

function bytesOf({ secret, pin, publicKeys }: JoinClaim): Buffer {
  return Buffer.from(JSON.stringify([secret, pin, publicKeys]));
}

export function verifierOf(joinKey: string): string {
  return createPublicKey(privateKeyOf(joinKey)).export({ format: 'pem', type: 'spki' });
}

export function createJoinKey(): { readonly joinKey: string; readonly joinVerifier: string } {
  const joinKey = formatCode(randomBytes(16));
  return { joinKey, joinVerifier: verifierOf(joinKey) };
}

export function signClaim(joinKey: string, claim: JoinClaim): string {
  return sign(null, bytesOf(claim), privateKeyOf(joinKey)).toString('base64');
}

export function isClaimProven(joinVerifier: string, claim: JoinClaim, proof: string): boolean {
  return verify(null, bytesOf(claim), joinVerifier, Buffer.from(proof, 'base64'));
}

/**
 * Shows a machine that its token leads to the site of its join key, before it lets that site choose its release. Only
 * root on a full node can read the verifier, and a signature does not reveal it.
 */
export function siteProofOf(joinVerifier: string, claim: JoinClaim): string {
  return createHmac('sha256', joinVerifier).update(bytesOf(claim)).digest('hex');
}
