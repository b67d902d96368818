/**
 * How an account gains and loses its confirmation (docs/administrator/two-people.md). Pure.
 *
 * Invariant: `roles` holds only the roles in effect. A role that awaits confirmation is in `trust.pendingRoles`, so no
 * role check can honour it by mistake.
 */
import type { AccountRecord, AccountTrust } from './identity-port.js';

/** Every other role needs confirmation, including any that a later release adds. */
const UNGUARDED_ROLES: readonly string[] = ['agent', 'wallBoard', 'integration'];

export const CONFIRMED: AccountTrust = {
  state: 'confirmed',
  wasConfirmed: true,
  pendingRoles: [],
  sponsorIds: [],
  votes: [],
};

export function needsConfirmation(role: string): boolean {
  return !UNGUARDED_ROLES.includes(role);
}

export function trustOf({ trust }: AccountRecord): AccountTrust {
  return trust ?? { ...CONFIRMED, state: 'inherited' };
}

/** Returns the roles in effect and those that await confirmation. */
export function assignedRolesOf(account: AccountRecord): readonly string[] {
  return [...new Set([...account.roles, ...trustOf(account).pendingRoles])];
}

export function isConfirmed(account: AccountRecord): boolean {
  return !account.isDisabled && trustOf(account).state !== 'unconfirmed';
}

/** Returns true while the person who created or reset the account may be the one who holds it. */
export function mayBeHeldBySponsor(account: AccountRecord): boolean {
  return (account.reset !== undefined || trustOf(account).sponsorIds.length > 0) && !isConfirmed(account);
}

export function isRestricted({ trust }: Pick<AccountRecord, 'trust'>): boolean {
  return trust?.isRestricted === true;
}

/**
 * Marks an account whose credentials or reach one person has just chosen. In set-up mode, no second person could lift that.
 * @param accounts All accounts of the site.
 */
export function restrict(account: AccountRecord, accounts: readonly AccountRecord[]): AccountRecord {
  if (findSoleFounder(accounts) !== undefined) return account;
  return { ...account, trust: { ...trustOf(account), isRestricted: true } };
}

/** Removed roles end at once. Added roles wait for confirmation, if they need it. */
export function assignRoles(account: AccountRecord, assigned: readonly string[]): AccountRecord {
  const roles = assigned.filter((role) => !needsConfirmation(role) || account.roles.includes(role));
  const pendingRoles = assigned.filter((role) => !roles.includes(role));
  return { ...account, roles, trust: { ...trustOf(account), pendingRoles } };
}

/** @param sponsorId The account of the person who may now know this account's credentials. */
export function endConfirmation(account: AccountRecord, sponsorId?: string): AccountRecord {
  const before = trustOf(account);
  const sponsorIds =
    sponsorId === undefined ? before.sponsorIds : [...new Set([...before.sponsorIds, sponsorId])];
  const trust: AccountTrust = { ...before, state: 'unconfirmed', sponsorIds, votes: [] };
  return assignRoles({ ...account, roles: [], trust }, assignedRolesOf(account));
}

/** Prepares a new account, which has never been confirmed. */
export function startUnconfirmed(account: AccountRecord, sponsorId?: string): AccountRecord {
  return endConfirmation({ ...account, trust: { ...CONFIRMED, wasConfirmed: false } }, sponsorId);
}

export function confirm(account: AccountRecord): AccountRecord {
  return { ...account, roles: assignedRolesOf(account), trust: CONFIRMED };
}

/**
 * Returns the first founder while the site is in set-up mode. The mode ends when a second account is confirmed. It cannot
 * return, because accounts are never deleted and `wasConfirmed` is never cleared.
 */
export function findSoleFounder(accounts: readonly AccountRecord[]): AccountRecord | undefined {
  const [first, second] = accounts.filter((account) => trustOf(account).wasConfirmed);
  return second === undefined && first?.founderCodes !== undefined ? first : undefined;
}

/**
 * Keeps a restore from joining two sets of confirmed accounts, in which one person could have two. A site with two
 * people confirms again what the backup adds. On a rebuilt site the backup's people take over from the first founder.
 * @param known The site's accounts before the restore.
 * @param merged The latest revision of each account, from the site or the backup.
 */
export function decideRestored(
  known: readonly AccountRecord[],
  merged: readonly AccountRecord[],
): readonly AccountRecord[] {
  const site = [
    ...new Map(known.toSorted((a, b) => a.revision - b.revision).map((one) => [one.accountId, one])).values(),
  ];
  const hasTwoPeople = site.filter((account) => trustOf(account).wasConfirmed).length >= 2;
  const replacedId = findSoleFounder(merged) === undefined ? findSoleFounder(site)?.accountId : undefined;
  return merged.map((account) => {
    const { accountId, revision } = account;
    const isFromBackup = !site.some((one) => one.accountId === accountId && one.revision >= revision);
    if (isFromBackup ? !hasTwoPeople : accountId !== replacedId) return account;
    // An uploaded backup may be forged, so it must neither bring founders' codes nor reopen set-up mode.
    const trust = { ...trustOf(account), wasConfirmed: true };
    return endConfirmation({ ...account, trust, founderCodes: [], revision: revision + 1 });
  });
}
