/**
 * Password and PIN hashes for the telephony config, and the keys derived from its shared secret. Pure apart from
 * node:crypto.
 */
import { createHash, createHmac, scrypt, scryptSync, timingSafeEqual } from 'node:crypto';
import { deriveCertificate, type DerivedCertificate } from './deterministic-certificate.js';
import type { Telephony } from '#cluster/schema/telephony.js';

export interface Ha1 {
  readonly sha256: string;
  readonly md5: string;
}

/**
 * Computes H(user:realm:password) with both algorithms (RFC 7616 3.4.2). MD5 is for phones that support nothing better.
 */
export function makeHa1(user: string, realm: string, password: string): Ha1 {
  const hash = (algorithm: 'sha256' | 'md5'): string =>
    createHash(algorithm).update(`${user}:${realm}:${password}`).digest('hex');
  return { sha256: hash('sha256'), md5: hash('md5') };
}

export interface ScryptCost {
  /** A power of two; 128 * N * r bytes of memory are needed. */
  readonly N: number;
  readonly r: number;
  readonly p: number;
}

/**
 * 16 MiB and about 50 ms of CPU, which is acceptable for a login. It only slows down an attacker who has the file: a
 * four-digit PIN can be guessed in minutes.
 */
export const PIN_COST: ScryptCost = { N: 16_384, r: 8, p: 1 };

const HASH_BYTES = 32;
/** Below this range guessing is almost free. Above it, each login would take longer than a phone waits. */
const N_RANGE = { min: 1024, max: 131_072 };
const BYTES_MAX = 256 * 1024 * 1024;

function memoryOf({ N, r, p }: ScryptCost): number {
  return 128 * r * (N + p);
}

/** Allows twice the required memory, because Node rejects a limit that is met exactly. */
function optionsOf(cost: ScryptCost) {
  return { ...cost, maxmem: 2 * memoryOf(cost) };
}

function pinHashText({ N, r, p }: ScryptCost, salt: Buffer, hash: Buffer): string {
  return ['scrypt', N, r, p, salt.toString('base64'), hash.toString('base64')].join('$');
}

/**
 * Hashes a PIN.
 * @param salt 16 random bytes, unique to this PIN.
 * @returns `scrypt$N$r$p$salt$hash`, with the salt and hash in base64.
 */
export function hashPin(pin: string, salt: Buffer, cost: ScryptCost = PIN_COST): string {
  return pinHashText(cost, salt, scryptSync(pin, salt, HASH_BYTES, optionsOf(cost)));
}

/** Like `hashPin`, but runs in the thread pool, for processes that handle calls. */
export function makePinHash(pin: string, salt: Buffer): Promise<string> {
  return new Promise((resolve, reject) => {
    scrypt(pin, salt, HASH_BYTES, optionsOf(PIN_COST), (error, hash) => {
      if (error === null) resolve(pinHashText(PIN_COST, salt, hash));
      else reject(error);
    });
  });
}

interface PinHash extends ScryptCost {
  readonly salt: Buffer;
  readonly hash: Buffer;
}

function readPinHash(text: string): PinHash {
  const [, N = '', r = '', p = '', salt = '', hash = ''] = text.split('$');
  const bytes = (base64: string): Buffer => Buffer.from(base64, 'base64');
  return { N: Number(N), r: Number(r), p: Number(p), salt: bytes(salt), hash: bytes(hash) };
}

/**
 * Checks the cost parameters of a PIN hash.
 * @param text A hash in the format that the schema requires.
 * @returns A problem description if scrypt would reject the parameters or logins would be too slow.
 */
export function findPinHashProblem(text: string): string | undefined {
  const cost = readPinHash(text);
  const { N } = cost;
  const isPower = Number.isInteger(Math.log2(N));
  if (!isPower || N < N_RANGE.min || N > N_RANGE.max)
    return `N is ${String(N)}, which is not a power of two from ${String(N_RANGE.min)} to ${String(N_RANGE.max)}`;
  if (memoryOf(cost) > BYTES_MAX) return 'N and r require more than 256 MiB of memory';
  return undefined;
}

/**
 * Verifies a PIN in constant time, in the thread pool.
 * @param pinHash A hash from a validated config.
 */
export function verifyPin(pin: string, pinHash: string): Promise<boolean> {
  const { salt, hash, ...cost } = readPinHash(pinHash);
  return new Promise((resolve, reject) => {
    scrypt(pin, salt, HASH_BYTES, optionsOf(cost), (error, made) => {
      if (error === null) resolve(timingSafeEqual(made, hash));
      else reject(error);
    });
  });
}

type Shared = Pick<Telephony, 'sharedSecret' | 'localSecret'>;

/**
 * Derives a key that both nodes share. Processes started months apart must agree on it, so it depends on nothing that
 * users change, such as a phone's password.
 */
function makeSharedKey({ sharedSecret }: Shared, purpose: string): Buffer {
  return createHmac('sha256', Buffer.from(sharedSecret, 'hex')).update(`wardline ${purpose}`).digest();
}

/** Derives a key that by itself admits no other machine, and so stays when a machine is revoked (ADR 61). */
function makeLocalKey({ sharedSecret, localSecret = sharedSecret }: Shared, purpose: string): Buffer {
  return makeSharedKey({ sharedSecret: localSecret }, purpose);
}

/**
 * Derives the key for digest nonces.
 * @returns 64 hexadecimal digits.
 */
export function makeNonceKey(telephony: Shared): string {
  return makeLocalKey(telephony, 'nonce key').toString('hex');
}

/**
 * Derives the key with which the partners' SIP engines authenticate each other's data.
 * @returns 64 hexadecimal digits.
 */
export function makeProxyKey(telephony: Shared): string {
  return makeSharedKey(telephony, 'proxy key').toString('hex');
}

/**
 * Derives the key for the link between the partners' call control processes.
 * @returns 32 bytes.
 */
export function makeLinkKey(telephony: Shared): Buffer {
  return makeSharedKey(telephony, 'call link key');
}

/**
 * Derives the Redis password that every process of the node presents. Read access to live state is enough to eavesdrop
 * on calls.
 * @returns 64 hexadecimal digits.
 */
export function makeLiveStatePassword(telephony: Shared): string {
  return makeLocalKey(telephony, 'live state password').toString('hex');
}

/** Derives the key for the link between the node services. */
export function makeNodeLinkKey(telephony: Shared): string {
  return makeSharedKey(telephony, 'live state password').toString('hex');
}

/** Derives the key with which test calls are signed. */
export function makeTestCallKey(telephony: Shared): Buffer {
  return makeSharedKey(telephony, 'test call');
}

/** Derives the key with which a node signs the emergency calls that it offers to another node. */
export function makeTieKey(telephony: Shared): Buffer {
  return makeSharedKey(telephony, 'tie trunk');
}

/** Derives the key and certificate by which the nodes' SIP engines recognise each other (ADR 90), as one PEM text. */
export function makeTieKeyPair(telephony: Shared): string {
  const { certificate, key } = deriveCertificate(
    makeSharedKey(telephony, 'tie trunk TLS'),
    'wardline tie trunk',
  );
  return certificate + key;
}

/** Derives the certificate for the Redis replication link (docs/adr/0021). It is identical on both nodes. */
export function makeLiveStateCertificate(telephony: Shared): DerivedCertificate {
  return deriveCertificate(makeSharedKey(telephony, 'live state link'), 'wardline live state');
}

/** Derives the 32-byte seed of the panel's certificate (panel-certificate.ts). */
export function makePanelSeed(telephony: Shared): Buffer {
  return makeSharedKey(telephony, 'panel certificate');
}

/** Derives the seed of the public listener's certificate, whose key must not let anyone pose as the panel. */
export function makePublicListenerSeed(telephony: Shared): Buffer {
  return makeSharedKey(telephony, 'public listener certificate');
}

/**
 * Derives the key for the one-time code that creates the first account, so that every node can verify the code.
 * @returns 64 hexadecimal digits.
 */
export function makeFirstCodeKey(telephony: Shared): string {
  return makeSharedKey(telephony, 'first account').toString('hex');
}

/**
 * Derives the TLS ticket keys with which either node can resume a phone's session.
 * @returns 48 characters: a key name and OpenSSL's two keys.
 */
export function makeTicketKeys(telephony: Shared): string {
  const parts = ['ticket name', 'ticket keys'].map((purpose) => makeSharedKey(telephony, purpose));
  return Buffer.concat(parts).subarray(0, 36).toString('base64');
}
