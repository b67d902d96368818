/**
 * Provisions accounts for users authenticated by LDAP or OpenID Connect. The account is created at the first login, and
 * its roles are updated from the user's groups at every login. Creating or updating it needs the store; a login that
 * changes nothing needs no quorum. A role from a group needs confirmation like any other.
 */
import type { AccountRecord } from '#cluster/store/identity/identity-port.js';
import { findForbiddenCombination } from '#cluster/schema/roles.js';
import type { SignInGroup } from '#firmware-config/schema/sign-in.js';
import { panelErrors } from '../errors.js';
import { describeChange } from './account-changes.js';
import type { ExternalUser } from './enterprise-port.js';
import { decideGroupRights, type GroupRights } from './enterprise-rights.js';
import type { Identity } from './identity.js';
import { assignRoles, startUnconfirmed } from '#cluster/store/identity/account-trust.js';

/**
 * Maps the user's groups to roles and departments.
 * @throws PANEL_NO_ROLE if no group grants a role.
 * @throws PANEL_ROLES_SEPARATED if the groups combine roles that must be separate.
 */
function getRights(person: ExternalUser, groups: readonly SignInGroup[]): GroupRights {
  const rights = decideGroupRights(groups, person.groups);
  if (rights.roles.length === 0) throw panelErrors.PANEL_NO_ROLE({ name: person.name });
  const separated = findForbiddenCombination(rights.roles);
  if (separated.length > 0) throw panelErrors.PANEL_ROLES_SEPARATED({ roles: separated.join(', ') });
  return rights;
}

async function addAccount(
  identity: Identity,
  person: ExternalUser,
  rights: GroupRights,
): Promise<AccountRecord> {
  const { from, subject, name, displayName } = person;
  const { store, cache } = identity.options;
  const account = startUnconfirmed(
    identity.newRecord({ name, displayName, ...rights, origin: { from, subject }, by: from }),
  );
  if (!(await store.add(account))) throw panelErrors.PANEL_NAME_TAKEN({ name });
  cache.merge({ accounts: [account] });
  identity.audit(account.accountId, 'accountAdded', name, 'done', { from, roles: rights.roles.join(' ') });
  return account;
}

/**
 * Returns the account of an externally authenticated user, creating or updating it as needed.
 * @throws PANEL_NO_ROLE, PANEL_ROLES_SEPARATED, PANEL_NAME_TAKEN, STORE_...
 */
export async function ensureExternalAccount(
  identity: Identity,
  person: ExternalUser,
  groups: readonly SignInGroup[],
): Promise<AccountRecord> {
  const { from, subject, displayName } = person;
  const rights = getRights(person, groups);
  const account = identity.options.cache.accounts.find(
    ({ origin }) => origin?.from === from && origin.subject === subject,
  );
  if (account === undefined) return addAccount(identity, person, rights);
  const next = { ...assignRoles(account, rights.roles), departments: rights.departments, displayName };
  const detail = describeChange(account, next);
  if (Object.keys(detail).length === 0) return account;
  const changed = await identity.replace(next, from);
  identity.audit(account.accountId, 'accountChanged', account.name, 'done', { from, ...detail });
  return changed;
}
