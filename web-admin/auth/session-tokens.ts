/**
 * Sessions as signed tokens: any node verifies what any other has issued with nothing but that node's public key, so
 * people stay logged in when a node or the quorum goes. The only file that knows the package jose.
 *
 * | audience | |
 * |---|---|
 * | second | the password was right; the second factor, or its enrolment, is still to come. 5 minutes |
 * | step | what a person has begun and the next request ends; it counts for the login or session that it was begun in. 5 minutes |
 * | session | logged in. Ends IDLE_MS after the last renewal, and, but for a wall board, ABSOLUTE_MS after the login |
 * | peer | the panel of one node asks that of another. 30 s |
 */
import type { KeyObject } from 'node:crypto';
import { jwtVerify, SignJWT } from 'jose';
import type { Clock } from '../../cluster/base/clock.js';

export const IDLE_MS = 30 * 60_000;
export const ABSOLUTE_MS = 12 * 3_600_000;
/** A token that is younger is not renewed. */
export const RENEW_AFTER_MS = 60_000;
const STEP_MS = 5 * 60_000;
const PEER_MS = 30_000;
/** Clocks of nodes are kept by NTP; a node may be this much ahead. */
const SKEW_SECONDS = 10;
/** A page asks many things at once: its token is verified once. A node whose key is taken back is believed as long. */
const VERIFIED_MS = 5000;
const VERIFIED_MAX = 1000;

export type Audience = 'second' | 'step' | 'session' | 'peer';

export interface SessionClaims {
  readonly accountId: string;
  readonly sessionId: string;
  readonly issuedWallMs: number;
  readonly startedWallMs: number;
  /** Revocations are compared with it. A renewal carries it on: at a node that has not heard of one, it would outlive it. */
  readonly validSinceWallMs: number;
  readonly expiresWallMs: number;
  /** Of the account, when the token was issued: another node may not have it yet. */
  readonly revision: number;
}

/** The next request may come to another node: what it has to know goes to the browser and comes back. */
export interface Step {
  /** Of a passkey. */
  readonly challenge?: string;
  /** Of an authenticator that has not given its first code. */
  readonly totpKey?: string;
}

export interface TokenKeys {
  readonly nodeId: string;
  readonly privateKey: KeyObject;
  /** Undefined: no such node is known. */
  publicKeyOf(nodeId: string): KeyObject | undefined;
}

type Claims = Readonly<Record<string, unknown>>;

interface Subject {
  readonly accountId: string;
  readonly sessionId: string;
  readonly startedWallMs: number;
  /** Absent: since it was started. */
  readonly validSinceWallMs?: number;
  readonly revision: number;
  /** Only when nobody renews it any more. */
  readonly endsWhenIdleOnly?: boolean;
}

export class SessionTokens {
  readonly #keys: TokenKeys;
  readonly #clock: Clock;
  readonly #verified = new Map<string, { readonly claims: Claims; readonly atMs: number }>();

  constructor(options: { readonly keys: TokenKeys; readonly clock: Clock }) {
    this.#keys = options.keys;
    this.#clock = options.clock;
  }

  issue(audience: 'second' | 'session', subject: Subject): Promise<string> {
    const nowMs = this.#clock.wallMs();
    const lastMs = subject.endsWhenIdleOnly === true ? Infinity : subject.startedWallMs + ABSOLUTE_MS;
    const endMs = audience === 'second' ? nowMs + STEP_MS : Math.min(nowMs + IDLE_MS, lastMs);
    return this.#sign(audience, endMs, {
      sub: subject.accountId,
      sid: subject.sessionId,
      // Milliseconds: a session that begins in the second of a revocation must not be taken for an older one.
      ims: nowMs,
      sms: subject.startedWallMs,
      vms: subject.validSinceWallMs ?? subject.startedWallMs,
      rev: subject.revision,
    });
  }

  issueStep(sessionId: string, step: Step): Promise<string> {
    return this.#sign('step', this.#clock.wallMs() + STEP_MS, { ...step, sub: sessionId });
  }

  /** Empty for whatever was not begun in this very login or session. */
  async findStep(sessionId: string, token: string): Promise<Step> {
    const { sub, challenge, totpKey } = (await this.#verify('step', token)) ?? {};
    if (sub !== sessionId) return {};
    return {
      ...(typeof challenge === 'string' ? { challenge } : {}),
      ...(typeof totpKey === 'string' ? { totpKey } : {}),
    };
  }

  issuePeer(): Promise<string> {
    return this.#sign('peer', this.#clock.wallMs() + PEER_MS, { sub: this.#keys.nodeId });
  }

  /** Undefined for whatever is not a valid token of this audience. */
  async find(audience: 'second' | 'session', token: string): Promise<SessionClaims | undefined> {
    const payload = await this.#verify(audience, token);
    // Those of the release before this one have no revision.
    const { sub, sid, ims, sms, exp, rev = 0 } = payload ?? {};
    // Nor do they say since when they are valid: the login counts, which is never too late. Whoever has ended his other
    // sessions, or chosen a password, since then logs in once more.
    const vms = payload?.['vms'] ?? sms;
    if (typeof sub !== 'string' || typeof sid !== 'string' || typeof exp !== 'number') return undefined;
    if (typeof ims !== 'number' || typeof sms !== 'number' || typeof rev !== 'number') return undefined;
    if (typeof vms !== 'number') return undefined;
    return {
      accountId: sub,
      sessionId: sid,
      issuedWallMs: ims,
      startedWallMs: sms,
      validSinceWallMs: vms,
      expiresWallMs: exp * 1000,
      revision: rev,
    };
  }

  /** @returns the node that asks */
  async findPeer(token: string): Promise<string | undefined> {
    const payload = await this.#verify('peer', token);
    return payload !== undefined && payload['sub'] === payload['iss'] ? String(payload['sub']) : undefined;
  }

  #sign(audience: Audience, endMs: number, claims: Readonly<Record<string, unknown>>): Promise<string> {
    const { nodeId, privateKey } = this.#keys;
    return new SignJWT({ ...claims })
      .setProtectedHeader({ alg: 'EdDSA', kid: nodeId })
      .setIssuer(nodeId)
      .setAudience(audience)
      .setExpirationTime(Math.floor(endMs / 1000))
      .sign(privateKey);
  }

  /** What was verified a moment ago counts, as long as it is not over. */
  async #verify(audience: Audience, token: string): Promise<Claims | undefined> {
    const key = `${audience} ${token}`;
    const known = this.#verified.get(key);
    const [atMs, nowMs] = [this.#clock.monotonicMs(), this.#clock.wallMs()];
    const isFresh = known !== undefined && atMs - known.atMs < VERIFIED_MS;
    if (isFresh && nowMs < Number(known.claims['exp']) * 1000) return known.claims;
    this.#verified.delete(key);
    const claims = await this.#findClaims(audience, token);
    if (claims === undefined) return undefined;
    const [oldest] = this.#verified.keys();
    if (this.#verified.size >= VERIFIED_MAX && oldest !== undefined) this.#verified.delete(oldest);
    this.#verified.set(key, { claims, atMs });
    return claims;
  }

  async #findClaims(audience: Audience, token: string): Promise<Claims | undefined> {
    try {
      const { payload, protectedHeader } = await jwtVerify(token, (header) => this.#keyOf(header.kid), {
        algorithms: ['EdDSA'],
        audience,
        clockTolerance: SKEW_SECONDS,
        currentDate: new Date(this.#clock.wallMs()),
        requiredClaims: ['exp', 'sub'],
      });
      return payload.iss === protectedHeader.kid ? payload : undefined;
    } catch {
      // Forged, over, or of a node that is not known: for whoever asks it is all the same.
      return undefined;
    }
  }

  #keyOf(nodeId: string | undefined): KeyObject {
    const key = nodeId === undefined ? undefined : this.#keys.publicKeyOf(nodeId);
    if (key === undefined) throw new Error('no such node');
    return key;
  }
}
