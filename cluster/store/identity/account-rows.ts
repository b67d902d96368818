/** The rows of `accounts`, and how two versions of one are merged. Pure. */
import type { Row, Statement } from '../store-port.js';
import type { TableRow } from '../table-rows.js';
import { isRestricted, trustOf } from './account-trust.js';
import type { AccountRecord } from './identity-port.js';

export const accountOf = (row: Row): AccountRecord => JSON.parse(String(row['json'])) as AccountRecord;

export function accountRowOf(account: AccountRecord): TableRow<'accounts'> {
  const { accountId, name, revision } = account;
  return { account_id: accountId, name, revision, json: JSON.stringify(account) };
}

/** Returns the next revision of an account that gives up its name to another. */
export function renameAccount(account: AccountRecord): AccountRecord {
  const { name, accountId, revision } = account;
  return {
    ...account,
    name: `${name.slice(0, 24)}-${accountId.slice(-4).toLowerCase()}`,
    revision: revision + 1,
  };
}

export function credentialsOf(row: Row): string {
  const { passwordHash, keyHash, passkeys, totpKey } = accountOf(row);
  return JSON.stringify([passwordHash, keyHash, passkeys, totpKey === undefined]);
}

/** The revision exceeds both, because the identity cache keeps the highest that it has seen. */
export function mergeAccounts(later: Row, earlier: Row): Row {
  const [first, second] = [accountOf(later), accountOf(earlier)];
  // Credentials that were set at one site must not survive a reset at the other.
  const [one, other] =
    (second.reset?.wallMs ?? 0) > (first.reset?.wallMs ?? 0) ? [second, first] : [first, second];
  const [trust, otherTrust] = [trustOf(one), trustOf(other)];
  const assigned = [...one.roles, ...trust.pendingRoles].filter((role) =>
    [...other.roles, ...otherTrust.pendingRoles].includes(role),
  );
  const roles = one.roles.filter((role) => other.roles.includes(role));
  return accountRowOf({
    ...one,
    trust: {
      state: otherTrust.state === 'unconfirmed' ? 'unconfirmed' : trust.state,
      wasConfirmed: trust.wasConfirmed || otherTrust.wasConfirmed,
      pendingRoles: assigned.filter((role) => !roles.includes(role)),
      sponsorIds: [...new Set([...trust.sponsorIds, ...otherTrust.sponsorIds])],
      votes: [],
      ...((isRestricted(one) || isRestricted(other)) && { isRestricted: true }),
    },
    isDisabled: one.isDisabled || other.isDisabled,
    roles,
    departments: one.departments.filter((department) => other.departments.includes(department)),
    revision: Math.max(one.revision, other.revision) + 1,
  });
}

const keepListed = (path: string): string =>
  `'${path}', json((SELECT json_group_array(value) FROM json_each(accounts.json, '${path}') WHERE value IN (SELECT value FROM json_each(?))))`;

const RESTRICT_ACCOUNT = `UPDATE accounts SET revision = MAX(revision, ?) + 1,
  json = json_set(json, '$.revision', MAX(revision, ?) + 1, '$.isDisabled', json(iif(? OR json ->> 'isDisabled', 'true', 'false')),
    ${keepListed('$.roles')}, ${keepListed('$.departments')}) WHERE account_id = ?`;

/**
 * Leaves an account only the access that it has at both sites, unless the DR site knew the old site's version and has changed
 * it since. The revision exceeds both sites', because a panel's cache keeps the highest revision that it has seen.
 */
export function planAccount(
  row: Row,
  known: Row | undefined,
  replicatedWallMs: number,
): readonly Statement[] {
  if (known === undefined) return [];
  const old = accountOf(row);
  const current = accountOf(known);
  const isNeeded =
    current.revision > old.revision
      ? old.changedWallMs >= replicatedWallMs && hasMoreAccess(current, old)
      : hasMoreAccess(current, old) || hasMoreAccess(old, current);
  if (!isNeeded) return [];
  const lists = [old.roles, old.departments].map((list) => JSON.stringify(list));
  return [
    [RESTRICT_ACCOUNT, old.revision, old.revision, old.isDisabled, ...lists, String(row['account_id'])],
  ];
}

function hasMoreAccess(one: AccountRecord, other: AccountRecord): boolean {
  return (
    (other.isDisabled && !one.isDisabled) ||
    one.roles.some((role) => !other.roles.includes(role)) ||
    one.departments.some((id) => !other.departments.includes(id))
  );
}
