/**
 * Server-side digest authentication (RFC 7616, RFC 8760, RFC 3261 22). It returns verdicts and tracks nonce counts but
 * sends nothing. Do not use it for ACK or CANCEL, which cannot be challenged (RFC 3261 22.1).
 *
 * A wrong password and an unknown user take the same time and both get a new challenge. A 403 would distinguish them,
 * and many phones stop registering after a 403 until they are rebooted, which after a password change would affect a
 * whole ward. A phone gives up on its own after a second non-stale challenge (RFC 3261 22.2).
 *
 * Nonce counts are not replicated, so an eavesdropper can replay a request once within `NONCE_LIFE_MS`, at the partner or
 * after a restart. Use TLS to prevent that.
 */
import { createHmac } from 'node:crypto';
import type { Clock } from '#cluster/base/clock.js';
import { isAllOf, QUOTED } from '../message/sip-characters.js';
import { SipSyntaxError } from '../message/sip-syntax-error.js';
import { toWireText } from '../message/wire-text.js';
import { findNonceCount, parseDigestCredentials, type DigestCredentials } from './digest-credentials.js';
import { DigestNonces } from './digest-nonce.js';
import {
  DIGEST_ALGORITHMS,
  DIGEST_LENGTH,
  digestResponseOf,
  isSameDigest,
  type DigestAlgorithm,
} from './digest-response.js';
import { NonceCounts } from './nonce-counts.js';

/**
 * A user's HA1 values in lower-case hex (see `ha1Of`). Authentication always fails for an algorithm whose value is
 * missing.
 */
export interface DigestSecrets {
  readonly sha256?: string;
  readonly md5?: string;
}

export interface DigestOptions {
  /** Printable text without quotes; some phones display it. Changing it invalidates every HA1. */
  readonly realm: string;
  /** At least 32 bytes, the same on both nodes. */
  readonly key: Buffer;
  readonly addressId: string;
  readonly clock: Clock;
  /** Must take the same time for unknown names, as a map lookup does. */
  readonly find: (username: string) => DigestSecrets | undefined;
  /**
   * Algorithms in the order they are offered. The default is SHA-256, then MD5 (RFC 8760 2.4). Among MD5-only clients,
   * SIPp 3.6.1 gives up if the first challenge uses another algorithm, and baresip 1.0.0 if any does (ADR 18).
   */
  readonly algorithms?: readonly DigestAlgorithm[];
  /** Number of nonces whose counts are tracked, at about 250 bytes each. Default 16384. */
  readonly nonceCountsMax?: number;
}

export interface DigestRequest {
  readonly method: string;
  /** The values of all Authorization or Proxy-Authorization headers. */
  readonly headerValues: readonly string[];
}

/** Why a challenge is sent (401 or 407). */
export type ChallengeReason =
  /** No credentials for this realm, as in a phone's normal first request. */
  | 'no-credentials'
  /** The response is correct but the nonce is too old. */
  | 'expired'
  /** The response is correct but this nonce and count were, or may have been, used before. */
  | 'replayed'
  /** The nonce was not issued with this key. This includes nonces from the phone's previous server. */
  | 'forged-nonce'
  /** Wrong password, or no such user. */
  | 'wrong-response';

/** Why a 400 is sent. The phone would repeat the same mistake, so a challenge would loop forever. */
export type RefusalReason =
  | 'malformed'
  /** RFC 3261 22.3 allows one set of credentials per realm. */
  | 'several-credentials'
  /** `username*` or `userhash`, which the challenge did not offer. */
  | 'hidden-username'
  | 'algorithm-not-offered'
  | 'qop-not-offered'
  | 'bad-nonce-count';

/**
 * Result of verification. If `isFailure` is set, the guard counts the attempt against the source. A replay is not a
 * failure, because legitimate phones sometimes reuse counts.
 */
export type DigestVerdict =
  | { readonly kind: 'accepted'; readonly username: string }
  | {
      readonly kind: 'challenge';
      readonly stale: boolean;
      readonly why: ChallengeReason;
      readonly isFailure: boolean;
    }
  | { readonly kind: 'refused'; readonly status: 400; readonly why: RefusalReason; readonly isFailure: true };

const SECRET_NAMES: Readonly<Record<DigestAlgorithm, keyof DigestSecrets>> = {
  'SHA-256': 'sha256',
  MD5: 'md5',
};
const NONCE_LIFE_MS = 60_000;
const NONCE_COUNTS_MAX = 16_384;
/**
 * Allowed clock skew of the partner. A nonce from further in the future is treated as stale, which costs a round trip.
 */
const AHEAD_MS_MAX = 10_000;

function challenge(why: ChallengeReason): DigestVerdict {
  const stale = why === 'expired' || why === 'replayed';
  return { kind: 'challenge', stale, why, isFailure: !stale && why !== 'no-credentials' };
}

function refuse(why: RefusalReason): DigestVerdict {
  return { kind: 'refused', status: 400, why, isFailure: true };
}

/** Checks that the realm needs no escaping and is identical on the wire, in a digest and in the site configuration. */
function isPlainRealm(realm: string): boolean {
  return (
    isAllOf(realm, QUOTED) && toWireText(realm) === realm && !realm.includes('"') && !realm.includes('\\')
  );
}

/** Credentials that passed all checks that need no secret. */
interface WellFormed {
  readonly credentials: DigestCredentials;
  readonly algorithm: DigestAlgorithm;
  readonly cnonce: string;
  readonly nc: string;
  readonly count: number;
}

export class DigestAuthenticator {
  readonly #options: DigestOptions;
  readonly #algorithms: readonly DigestAlgorithm[];
  readonly #nonces: DigestNonces;
  readonly #counts: NonceCounts;
  readonly #wallOffsetMs: number;
  /** Dummy HA1 values used for unknown users. */
  readonly #decoys: Readonly<Record<DigestAlgorithm, string>>;

  /** @throws RangeError if an option is invalid. */
  constructor(options: DigestOptions) {
    const { realm, clock, key } = options;
    if (!isPlainRealm(realm)) throw new RangeError('the realm must be printable ASCII without quotes');
    this.#options = options;
    this.#algorithms = options.algorithms ?? DIGEST_ALGORITHMS;
    this.#nonces = new DigestNonces(options);
    this.#counts = new NonceCounts(options.nonceCountsMax ?? NONCE_COUNTS_MAX);
    this.#wallOffsetMs = clock.wallMs() - clock.monotonicMs();
    const decoy = createHmac('sha256', key).update('decoy').digest('hex');
    this.#decoys = { 'SHA-256': decoy, MD5: decoy.slice(0, DIGEST_LENGTH.MD5) };
  }

  /** Number of nonces whose counts are tracked. */
  get noncesKept(): number {
    return this.#counts.size;
  }

  /**
   * Returns the WWW-Authenticate or Proxy-Authenticate values, one per header. Order matters: a phone uses the first
   * one it supports (RFC 8760 2.3).
   */
  challenges(stale: boolean): string[] {
    const nonce = this.#nonces.make(Math.max(this.#nowMs(), this.#counts.floorMs + 1));
    const end = stale ? ', stale=true' : '';
    return this.#algorithms.map(
      (algorithm) =>
        `Digest realm="${this.#options.realm}", nonce="${nonce}", algorithm=${algorithm}, qop="auth"${end}`,
    );
  }

  /** Verifies a request's credentials. Never throws on malformed input. */
  verify(request: DigestRequest): DigestVerdict {
    const credentials = this.#findCredentials(request.headerValues);
    if (credentials === undefined) return challenge('no-credentials');
    if (typeof credentials === 'string') return refuse(credentials);
    const madeAtMs = this.#nonces.findTime(credentials.nonce);
    // Check this before rejecting any parameters: the phone may still be using those of its previous server.
    if (madeAtMs === undefined) return challenge('forged-nonce');
    const wellFormed = this.#findWellFormed(credentials);
    if (typeof wellFormed === 'string') return refuse(wellFormed);
    // The digest URI is not compared with the Request-URI (RFC 7616 3.4.6): proxies rewrite it, and some clients send a
    // different one.
    if (!this.#hasValidResponse(wellFormed, request.method)) return challenge('wrong-response');
    // RFC 7616 3.3: report a stale nonce only to a client that has proved it knows the password.
    return this.#verdictOnNonce(wellFormed, madeAtMs);
  }

  /** Returns the username in the credentials that `verify` checks. */
  findUser(headerValues: readonly string[]): string | undefined {
    const credentials = this.#findCredentials(headerValues);
    return typeof credentials === 'object' && !credentials.hidesUsername ? credentials.username : undefined;
  }

  /**
   * Wall-clock time at start-up plus elapsed monotonic time, so that a backward clock step cannot revive expired
   * nonces. After a step the partner's nonces may appear stale, which costs a round trip.
   */
  #nowMs(): number {
    return this.#options.clock.monotonicMs() + this.#wallOffsetMs;
  }

  #findCredentials(values: readonly string[]): DigestCredentials | RefusalReason | undefined {
    let found: DigestCredentials | undefined;
    try {
      for (const value of values) {
        const credentials = parseDigestCredentials(value);
        if (credentials?.realm !== this.#options.realm) continue;
        if (found !== undefined) return 'several-credentials';
        found = credentials;
      }
    } catch (error) {
      if (error instanceof SipSyntaxError) return 'malformed';
      throw error;
    }
    // Some phones send a username with all other values empty before they are challenged (3GPP TS 24.229 5.1.1.2.2).
    return found?.nonce === '' ? undefined : found;
  }

  #findWellFormed(credentials: DigestCredentials): WellFormed | RefusalReason {
    if (credentials.hidesUsername) return 'hidden-username';
    const named = (credentials.algorithm ?? 'MD5').toUpperCase();
    const algorithm = this.#algorithms.find((offered) => offered === named);
    if (algorithm === undefined) return 'algorithm-not-offered';
    const { cnonce, nc, qop } = credentials;
    if (qop !== 'auth') return 'qop-not-offered';
    const count = findNonceCount(nc);
    if (nc === undefined || count === undefined) return 'bad-nonce-count';
    return cnonce === undefined ? 'malformed' : { credentials, algorithm, cnonce, nc, count };
  }

  #hasValidResponse({ credentials, algorithm, cnonce, nc }: WellFormed, method: string): boolean {
    const { username, uri, nonce, response } = credentials;
    const ha1 = this.#options.find(username)?.[SECRET_NAMES[algorithm]];
    const input = { method, uri, nonce, nc, cnonce };
    const expected = digestResponseOf(algorithm, ha1 ?? this.#decoys[algorithm], input);
    return isSameDigest(response, expected) && ha1 !== undefined;
  }

  #verdictOnNonce({ credentials, count }: WellFormed, madeAtMs: number): DigestVerdict {
    const nowMs = this.#nowMs();
    this.#counts.forgetBefore(nowMs - NONCE_LIFE_MS);
    if (madeAtMs < nowMs - NONCE_LIFE_MS || madeAtMs > nowMs + AHEAD_MS_MAX) return challenge('expired');
    if (!this.#counts.use(credentials.nonce, madeAtMs, count)) return challenge('replayed');
    return { kind: 'accepted', username: detachedUnicode(credentials.username) };
  }
}

/** Copies the string so that it does not retain the whole header line; bindings keep it for hours. */
function detachedUnicode(text: string): string {
  return Buffer.from(text, 'utf8').toString('utf8');
}
