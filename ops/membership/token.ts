/** Join tokens and verification words. Pure. */
import { sha256Of } from '#cluster/base/sha256.js';
import { membershipErrors } from './errors.js';
import type { HostKeys } from './state-files.js';

export interface JoinToken {
  /** The host service that created the token. */
  readonly address: string;
  readonly port: number;
  /** 32 hexadecimal digits each. */
  readonly secret: string;
  readonly pin: string;
}

/** What a joining machine needs to authenticate the host service. */
export interface SponsorIdentity {
  readonly hostId: string;
  readonly ca: string;
  readonly fingerprint: string;
}

const PREFIX = 'wl1-';
const TOKEN_BYTES = 38;

const WORDS = (
  'apple arrow bamboo basket bell bird boat book bread bridge candle cat chair cloud coffee desk ' +
  'dog dragon drum eagle earth fire fish flower forest garden glass gold grape horse house island ' +
  'key lake lemon lion map milk moon mountain music ocean orange panda paper pencil piano rabbit ' +
  'rain rice river road salt ship silver snow star stone sugar tiger train water window zebra'
).split(' ');
const WORD_COUNT = 5;

/** The pin covers the host's own key as well as the CA, because a replaced node's disk holds the CA's key. */
export function pinOf({ hostId, ca, fingerprint }: SponsorIdentity): string {
  return sha256Of(JSON.stringify([hostId, ca, fingerprint])).slice(0, 32);
}

export function formatToken({ address, port, secret, pin }: JoinToken): string {
  const target = Buffer.from([...address.split('.').map(Number), port >> 8, port & 0xff]);
  return PREFIX + Buffer.concat([target, Buffer.from(secret + pin, 'hex')]).toString('base64url');
}

/** @throws JOIN_TOKEN_INVALID */
export function parseToken(text: string): JoinToken {
  const bytes = Buffer.from(text.slice(PREFIX.length), 'base64url');
  if (!text.startsWith(PREFIX) || bytes.length !== TOKEN_BYTES)
    throw membershipErrors.JOIN_TOKEN_INVALID({ problem: 'it is incomplete' });
  return {
    address: bytes.subarray(0, 4).join('.'),
    port: bytes.readUInt16BE(4),
    secret: bytes.toString('hex', 6, 22),
    pin: bytes.toString('hex', 22),
  };
}

/** The console and the panel each compute the words, so they match only if both sides see the same keys. */
export function verificationWords(secretHash: string, publicKeys: HostKeys): string {
  const digest = Buffer.from(sha256Of(JSON.stringify([secretHash, publicKeys])), 'hex');
  return Array.from(digest.subarray(0, WORD_COUNT), (byte) => WORDS[byte % WORDS.length]).join(' ');
}
