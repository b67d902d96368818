/** Confirmation of an account by two other people, who vouch that its owner holds its password and factors. */
import { formatCode, normaliseCode } from '#cluster/base/base32.js';
import { sha256Of } from '#cluster/base/sha256.js';
import {
  assignedRolesOf,
  confirm,
  mayBeHeldBySponsor,
  isConfirmed,
  isRestricted,
  needsConfirmation,
  trustOf,
} from '#cluster/store/identity/account-trust.js';
import type { AccountRecord, AccountTrust } from '#cluster/store/identity/identity-port.js';
import { panelErrors } from '../errors.js';
import { hasSecondFactor } from './account-changes.js';
import { assertSecondPerson } from './approvals.js';
import { isDemoAccount } from './demo-accounts.js';
import type { Identity } from './identity.js';
import { CONFIRMER_ROLES, isApiClient } from '#appliance/business/base/model/roles.js';

const VOTES_NEEDED = 2;
/** Starts the digest of a vote that counts only once the owner has entered the code of its slip. */
export const SLIP_PREFIX = 'slip ';

export function listConfirmers({ options }: Identity): readonly AccountRecord[] {
  return options.cache.accounts.filter(
    (account) => isConfirmed(account) && CONFIRMER_ROLES.some((role) => account.roles.includes(role)),
  );
}

/**
 * Returns what an account is waiting for. An inherited account keeps its roles while it awaits its review.
 * A restricted agent or API key awaits `patientData`. An older one or one from set-up mode is not restricted: the agent
 * lacks only `transcripts`, and the `key` lacks nothing.
 */
export function findAwaited(
  account: AccountRecord,
): 'confirmation' | 'review' | 'patientData' | 'transcripts' | 'key' | undefined {
  const { state, pendingRoles } = trustOf(account);
  if (account.isDisabled) return undefined;
  const isGuarded = assignedRolesOf(account).some(needsConfirmation);
  if (isGuarded && (state === 'unconfirmed' || pendingRoles.length > 0)) return 'confirmation';
  const isAgent = account.roles.includes('agent');
  if (isRestricted(account) && (isAgent || account.roles.includes('integration'))) return 'patientData';
  if (isGuarded) return state === 'inherited' ? 'review' : undefined;
  if (!mayBeHeldBySponsor(account)) return undefined;
  if (isAgent) return 'transcripts';
  return hasApiKey(account) ? 'key' : undefined;
}

function hasApiKey(account: AccountRecord): boolean {
  return account.keyHash !== undefined && isApiClient(assignedRolesOf(account));
}

export function isEnrolled(account: AccountRecord): boolean {
  return (
    isDemoAccount(account) ||
    hasApiKey(account) ||
    (hasSecondFactor(account) && account.isPasswordGiven !== true)
  );
}

/** Covers everything that a confirmer vouches for, so that any change of it voids the votes so far. */
function digestOf(account: AccountRecord): string {
  const { accountId, displayName, departments, passwordHash, totpKey, passkeys, reset } = account;
  const rights = [assignedRolesOf(account).toSorted(), departments.toSorted()];
  // Only a reset replaces a TOTP secret, whereas its ciphertext also changes when a key is rotated.
  const credentials = [
    passwordHash,
    totpKey !== undefined,
    reset?.wallMs,
    passkeys.map(({ publicKey }) => publicKey),
    ...(account.keyHash === undefined ? [] : [account.keyHash]),
  ];
  return sha256Of(JSON.stringify([accountId, displayName, rights, credentials]));
}

/** Covers what a slip vouches for. The owner may not have chosen the credentials yet, so it leaves them out. */
export function rightsDigestOf(account: AccountRecord): string {
  const { accountId, displayName, departments, reset } = account;
  const rights = [assignedRolesOf(account).toSorted(), departments.toSorted()];
  return sha256Of(JSON.stringify(['rights', accountId, displayName, rights, reset?.wallMs]));
}

/** Only the account's own sessions see this code. A confirmer who hears it from the owner knows who has enrolled. */
export function checkCodeOf(account: AccountRecord): string {
  return formatCode(Buffer.from(digestOf(account), 'hex')).slice(0, 'XXXX-XXXX'.length);
}

/** Returns the confirmers whose vote for the account still counts. */
export function listVoters(identity: Identity, account: AccountRecord): readonly AccountRecord[] {
  const digests = [digestOf(account), rightsDigestOf(account)];
  return listAuthors(
    identity,
    trustOf(account).votes.filter(({ digest }) => digests.includes(digest)),
  );
}

/** Returns the authors of these votes who are still confirmers, and whose own accounts have not been reset since. */
export function listAuthors(identity: Identity, votes: AccountTrust['votes']): readonly AccountRecord[] {
  return listConfirmers(identity).filter(({ accountId, reset }) =>
    votes.some(({ by, wallMs }) => by === accountId && wallMs > (reset?.wallMs ?? 0)),
  );
}

/** A review grants nothing, so one vote completes it where no second reviewer exists. */
export function countVotesNeeded(identity: Identity, account: AccountRecord): number {
  const others = listConfirmers(identity).filter(({ accountId }) => accountId !== account.accountId);
  return findAwaited(account) === 'review' && others.length === 1 ? 1 : VOTES_NEEDED;
}

/** @throws PANEL_NOT_ENROLLED, PANEL_WRONG_CHECK_CODE */
export function assertCheckCode(identity: Identity, account: AccountRecord, by: string, code: string): void {
  const isReady = isEnrolled(account) && !account.isDisabled;
  if (isReady && normaliseCode(code) === normaliseCode(checkCodeOf(account))) return;
  const error = isReady ? panelErrors.PANEL_WRONG_CHECK_CODE() : panelErrors.PANEL_NOT_ENROLLED();
  identity.audit(by, 'accountVouchedFor', account.name, 'refused', { why: error.code });
  throw error;
}

/** Puts the account's pending roles into effect. */
export async function completeConfirmation(
  identity: Identity,
  account: AccountRecord,
  by: string,
  names: readonly string[],
): Promise<AccountRecord> {
  const confirmed = await identity.replace(confirm(account), by);
  // An earlier session may rest on the provider's second factor rather than on the confirmed one.
  if (account.origin?.from === 'oidc') identity.revokeAll(confirmed, by);
  identity.audit(by, 'accountConfirmed', account.name, 'done', {
    roles: confirmed.roles.join(' '),
    participants: names.join(', '),
  });
  return confirmed;
}

/**
 * Records one person's vote, and confirms the account if it is the last one needed.
 * @throws PANEL_TWO_CONFIRMERS, PANEL_NOT_CONFIRMED, PANEL_NOT_ENROLLED, PANEL_WRONG_CHECK_CODE, PANEL_CONFLICT, STORE_...
 */
export async function vouchFor(
  identity: Identity,
  account: AccountRecord,
  voter: AccountRecord,
  checkCode: string,
): Promise<AccountRecord> {
  const by = voter.accountId;
  const earlier = listVoters(identity, account);
  const requesterIds = [account, ...earlier].map(({ accountId }) => accountId);
  assertSecondPerson(identity, {
    decision: 'confirmation',
    ownError: panelErrors.PANEL_TWO_CONFIRMERS,
    approverId: by,
    requesterIds,
    subject: account.name,
  });
  assertCheckCode(identity, account, by, checkCode);
  const names = [...earlier, voter].map(({ name }) => name);
  if (names.length >= countVotesNeeded(identity, account))
    return completeConfirmation(identity, account, by, names);
  const vote = { by, digest: digestOf(account), wallMs: Math.floor(identity.options.clock.wallMs()) };
  const slips = trustOf(account).votes.filter((one) => one.by !== by && one.digest.startsWith(SLIP_PREFIX));
  const changed = await identity.change(
    account,
    { trust: { ...trustOf(account), votes: [...slips, vote] } },
    by,
  );
  identity.audit(by, 'accountVouchedFor', account.name, 'done', {
    roles: assignedRolesOf(account).join(' '),
  });
  return changed;
}
