/**
 * Keys of programs: HIS, a recogniser of speech, a report. A key belongs to an account that has the role `integration` and
 * no other, is shown once, and is kept as its digest with the account; so each node knows it, also without a quorum. It is
 * 256 random bits: nobody guesses it, and no slow hash has to hide it.
 */
import { createHash } from 'node:crypto';
import type { Rng } from '../../cluster/base/rng.js';
import type { IdentityBook } from './identity-cache.js';
import type { Session } from './identity.js';
import { isProgram } from './model/roles.js';

/** By which tools that look for lost secrets can know it. */
const PREFIX = 'wardline_';
const KEY_BYTES = 32;

export function makeProgramKey(rng: Rng): string {
  return `${PREFIX}${Buffer.from(rng.bytes(KEY_BYTES)).toString('base64url')}`;
}

export function hashProgramKey(key: string): string {
  return createHash('sha256').update(key).digest('hex');
}

/** @returns undefined for a key that is not known, or not any more */
export function findProgram(
  book: Pick<IdentityBook, 'accounts'>,
  key: string,
  nowMs: number,
): Session | undefined {
  const keyHash = hashProgramKey(key);
  const account = book.accounts.find((one) => one.keyHash === keyHash);
  if (account === undefined || account.isDisabled || !isProgram(account.roles)) return undefined;
  const { accountId } = account;
  // A stream that is open ends with the key: its account's sessions are revoked then.
  const claims = {
    accountId,
    sessionId: accountId,
    revision: account.revision,
    issuedWallMs: nowMs,
    startedWallMs: nowMs,
    validSinceWallMs: nowMs,
    expiresWallMs: Number.POSITIVE_INFINITY,
  };
  return { account, claims };
}
