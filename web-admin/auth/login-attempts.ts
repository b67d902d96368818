/**
 * Counts failed passwords and codes. The counts are local to this node, because login must work without any other node
 * (continuity rule 20). Subjects are user names, and client addresses or known browsers (known-browser.ts). A locked
 * subject is rejected before any credential is compared. Pure.
 *
 *     `free` failures cost nothing -> each further failure doubles the lockout -> forgotten after `forgetMs`
 */

interface Attempts {
  readonly wrong: number;
  readonly lastWallMs: number;
  readonly lockedUntilMs: number;
}

/** Failed attempts, keyed by subject. */
export type LoginAttempts = ReadonlyMap<string, Attempts>;

export interface AttemptRules {
  readonly free: number;
  readonly lockMs: number;
  readonly lockMsMax: number;
  readonly forgetMs: number;
}

export const ACCOUNT_RULES: AttemptRules = {
  free: 4,
  lockMs: 30_000,
  lockMsMax: 900_000,
  forgetMs: 3_600_000,
};
/** Addresses get more free attempts, because many users may share one. */
export const ADDRESS_RULES: AttemptRules = {
  free: 30,
  lockMs: 30_000,
  lockMsMax: 900_000,
  forgetMs: 3_600_000,
};

/** Bounds the memory that an attacker can consume with made-up names. */
const SUBJECTS_MAX = 10_000;
const NAME_LENGTH_MAX = 64;

/** Returns the subject's remaining lockout in milliseconds, or 0 if it is not locked. */
export function lockedForMs(attempts: LoginAttempts, subject: string, nowMs: number): number {
  return Math.max(0, (attempts.get(subject)?.lockedUntilMs ?? 0) - nowMs);
}

function withoutOldest(attempts: Map<string, Attempts>): Map<string, Attempts> {
  const [oldest] = attempts.keys();
  if (attempts.size > SUBJECTS_MAX && oldest !== undefined) attempts.delete(oldest);
  return attempts;
}

export function recordFailure(
  attempts: LoginAttempts,
  subject: string,
  rules: AttemptRules,
  nowMs: number,
): LoginAttempts {
  const before = attempts.get(subject);
  const isForgotten = before === undefined || nowMs - before.lastWallMs > rules.forgetMs;
  const wrong = (isForgotten ? 0 : before.wrong) + 1;
  const beyond = wrong - rules.free;
  const lockMs = beyond <= 0 ? 0 : Math.min(rules.lockMs * 2 ** (beyond - 1), rules.lockMsMax);
  const next = new Map(attempts);
  // Delete and re-insert to keep the map ordered by last attempt.
  next.delete(subject);
  next.set(subject, { wrong, lastWallMs: nowMs, lockedUntilMs: nowMs + lockMs });
  return withoutOldest(next);
}

/**
 * Records a successful login. The account's failures are also deducted from its client address, so that typing errors
 * do not lock out a hospital behind one address. Failures of other accounts stay, or any user could guess other
 * passwords indefinitely.
 */
export function recordSuccess(attempts: LoginAttempts, account: string, address: string): LoginAttempts {
  const next = new Map(attempts);
  const own = next.get(account)?.wrong ?? 0;
  next.delete(account);
  const there = next.get(address);
  if (there !== undefined) next.set(address, { ...there, wrong: Math.max(0, there.wrong - own) });
  return next;
}

/**
 * Returns the lockout subject for a user name. All spellings that could match one account, locally (identity-cache.ts)
 * or in a directory that ignores case, accents, width and spaces, map to the same subject. Similar-looking names
 * therefore share a lockout.
 */
export function subjectOfName(name: string): string {
  const folded = name.normalize('NFKD').toLowerCase();
  return `account ${folded.replaceAll(/[\p{M}\p{Cf}\s]/gu, '').slice(0, NAME_LENGTH_MAX)}`;
}
