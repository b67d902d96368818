/**
 * API keys for clients such as the hospital information system, speech recognisers and reporting tools. A key belongs
 * to an account whose only role is `integration`. It is shown once and stored as a digest in the account, so every node
 * can verify it without a quorum. It has 256 random bits and so needs no slow hash.
 */
import type { Rng } from '#cluster/base/rng.js';
import { sha256Of } from '#cluster/base/sha256.js';
import type { IdentityCache } from './identity-cache.js';
import type { Session } from './identity.js';
import { isApiClient } from '#appliance/business/base/model/roles.js';
import { assignedRolesOf } from '#cluster/store/identity/account-trust.js';

/** Lets secret scanners recognise a leaked key. */
const PREFIX = 'wardline_';
const KEY_BYTES = 32;

export function generateApiKey(rng: Rng): string {
  return `${PREFIX}${Buffer.from(rng.bytes(KEY_BYTES)).toString('base64url')}`;
}

export function hashApiKey(key: string): string {
  return sha256Of(key);
}

/**
 * Resolves an API key to a session.
 * @returns Undefined if the key is unknown or no longer valid.
 */
export function findApiClient(
  cache: Pick<IdentityCache, 'accounts'>,
  key: string,
  nowMs: number,
): Session | undefined {
  const keyHash = hashApiKey(key);
  const account = cache.accounts.find((one) => one.keyHash === keyHash);
  if (account === undefined || account.isDisabled || !isApiClient(assignedRolesOf(account))) return undefined;
  return sessionOf(account, nowMs);
}

/** Returns a session that no login has opened. */
export function sessionOf(account: Session['account'], nowMs: number): Session {
  const { accountId } = account;
  // The session ID is the account ID. Removing the key revokes the account's sessions, which also ends its open
  // streams.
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
