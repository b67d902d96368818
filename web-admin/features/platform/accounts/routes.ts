/** Routes for accounts, roles and API keys. */
import { requestErrors } from '#cluster/base/request-errors.js';
import type { AccountRecord } from '#cluster/store/identity/identity-port.js';
import { panelErrors } from '#web-admin/errors.js';
import type { Identity } from '#web-admin/auth/identity.js';
import { findForbiddenCombination } from '#cluster/schema/roles.js';
import type { RouteRegistry, RouteParts } from '#web-admin/http/route-registry.js';
import { describeChange } from '#web-admin/auth/account-changes.js';
import { hashApiKey, generateApiKey } from '#web-admin/auth/api-keys.js';
import { AGENT_ROLES, isApiClient, isWallBoard } from '#appliance/business/base/model/roles.js';
import { viewAccount } from '../login/routes.js';
import {
  assignedRolesOf,
  assignRoles,
  endConfirmation,
  isRestricted,
  restrict,
  startUnconfirmed,
} from '#cluster/store/identity/account-trust.js';
import { checkCodeOf } from '#web-admin/auth/confirmations.js';
import { issueCode, planReset } from '#web-admin/auth/enrolment.js';

function refuseCombination(roles: readonly string[]): void {
  const separated = findForbiddenCombination(roles);
  if (separated.length > 0) throw panelErrors.PANEL_ROLES_SEPARATED({ roles: separated.join(', ') });
}

function hasSameRoles(before: AccountRecord, after: AccountRecord): boolean {
  return describeChange(before, after)['roles'] === undefined;
}

export function getAccount(identity: Identity, accountId: string): AccountRecord {
  const account = identity.options.cache.findAccount(accountId);
  if (account === undefined) throw requestErrors.PANEL_NOT_FOUND({ what: 'account', id: accountId });
  return account;
}

/**
 * Returns true for an enabled local security administrator. Only local accounts count, because roles must be manageable
 * while the directory is down.
 */
function isLocalSecurityAdministrator({ roles, isDisabled, origin }: AccountRecord): boolean {
  return roles.includes('securityAdministrator') && !isDisabled && origin === undefined;
}

/** Rejects changes to fields that the directory manages, which the next login would overwrite. */
function rejectDirectoryManagedChange(before: AccountRecord, after: AccountRecord): void {
  const { displayName, roles, departments } = describeChange(before, after);
  if (before.origin !== undefined && (displayName ?? roles ?? departments) !== undefined)
    throw panelErrors.PANEL_MANAGED_EXTERNALLY({ name: before.name });
}

/** Rejects a change that would leave the site without a security administrator. */
function refuseLastAdministrator(identity: Identity, before: AccountRecord, after: AccountRecord): void {
  if (!isLocalSecurityAdministrator(before) || isLocalSecurityAdministrator(after)) return;
  const others = identity.options.cache.accounts.filter((one) => one.accountId !== before.accountId);
  if (!others.some(isLocalSecurityAdministrator)) throw panelErrors.PANEL_LAST_ADMINISTRATOR();
}

/**
 * Returns true if a change must revoke the account's sessions: it is disabled or reset, or a long-lived API key or wall board
 * session would gain roles.
 */
function endsSessions(before: AccountRecord, after: AccountRecord): boolean {
  const roles = assignedRolesOf(after);
  const hasOutgrownKey = after.keyHash !== undefined && !isApiClient(roles);
  const hasLeftWall = isWallBoard(assignedRolesOf(before)) && !isWallBoard(roles);
  return after.isDisabled || after.reset !== before.reset || hasOutgrownKey || hasLeftWall;
}

/** Stores and audits a change, and revokes the sessions and approval keys that it invalidates. */
export async function saveChange(
  parts: RouteParts,
  before: AccountRecord,
  after: AccountRecord,
  by: string,
): Promise<AccountRecord> {
  const { identity } = parts;
  const saved = await identity.replace(after, by);
  if (endsSessions(before, after)) identity.revokeAll(saved, by);
  identity.audit(by, 'accountChanged', saved.name, 'done', describeChange(before, after));
  for (const { onAccountChanged } of parts.features) await onAccountChanged?.(parts, saved, by);
  return saved;
}

interface Changes {
  readonly displayName?: string;
  readonly roles?: readonly string[];
  readonly departments?: readonly string[];
  readonly isDisabled?: boolean;
}

function changed(
  account: AccountRecord,
  { displayName, roles, departments, isDisabled }: Changes,
  by: string,
): AccountRecord {
  // The credentials of a person who has left may be in other hands by now.
  const base = account.isDisabled && isDisabled === false ? endConfirmation(account, by) : account;
  return {
    ...assignRoles(base, roles ?? assignedRolesOf(account)),
    displayName: displayName ?? account.displayName,
    departments: departments ?? account.departments,
    isDisabled: isDisabled ?? account.isDisabled,
  };
}

/**
 * Returns true if a change gives patient data to an account that the administrator may hold. That person has seen every
 * API key, so a key's new department counts too.
 */
function gainsPatientData(before: AccountRecord, after: AccountRecord): boolean {
  const has = ({ roles }: AccountRecord, wanted: readonly string[]): boolean =>
    wanted.some((role) => roles.includes(role));
  const gainsDepartment = after.departments.some((id) => !before.departments.includes(id));
  return (
    (before.isDisabled && !after.isDisabled) ||
    (has(after, ['agent']) && !has(before, AGENT_ROLES)) ||
    (has(after, ['integration']) && (gainsDepartment || !has(before, ['integration'])))
  );
}

function addKeys(cache: RouteRegistry, identity: Identity): void {
  const { rng, cache: known } = identity.options;
  /** Replaces or removes the API key, and ends the streams opened with the previous one. */
  const setKey = async (
    before: AccountRecord,
    key: string | undefined,
    by: string,
  ): Promise<AccountRecord> => {
    const keyHash = key === undefined ? undefined : hashApiKey(key);
    const account = key === undefined ? before : restrict(endConfirmation(before, by), known.accounts);
    const saved = await identity.change(account, { keyHash }, by);
    identity.revokeAll(saved, by);
    identity.audit(by, key === undefined ? 'keyRemoved' : 'keyMade', before.name, 'done', {});
    return saved;
  };
  cache.add('POST /api/accounts/:accountId/key', async ({ params, session }) => {
    const account = getAccount(identity, params.accountId);
    if (!isApiClient(assignedRolesOf(account)))
      throw panelErrors.PANEL_NOT_INTEGRATION_ACCOUNT({ name: account.name });
    const key = generateApiKey(rng);
    return { key, checkCode: checkCodeOf(await setKey(account, key, session.account.accountId)) };
  });
  cache.add('GET /api/key', ({ session: { account } }) => ({
    isRestricted: isRestricted(account),
    checkCode: checkCodeOf(account),
  }));
  cache.add('DELETE /api/accounts/:accountId/key', async ({ params, session }) => {
    await setKey(getAccount(identity, params.accountId), undefined, session.account.accountId);
    return { done: true };
  });
}

export function addAccountRoutes(cache: RouteRegistry, parts: RouteParts): void {
  const { identity } = parts;
  const { cache: accounts, store } = identity.options;
  cache.add('GET /api/accounts', () => accounts.accounts.map(viewAccount));
  cache.add('POST /api/accounts', async ({ body, session }) => {
    const { password, ...fields } = body;
    refuseCombination(fields.roles);
    const by = session.account.accountId;
    const code = password === undefined && !isApiClient(fields.roles) ? issueCode(identity) : undefined;
    const secret =
      password === undefined
        ? {}
        : { passwordHash: await identity.hashNewPassword(password, fields), isPasswordGiven: true };
    const record = identity.newRecord({ ...fields, by, ...secret });
    const account = restrict(startUnconfirmed({ ...record, enrolment: code?.stored }, by), accounts.accounts);
    if (!(await store.add(account))) throw panelErrors.PANEL_NAME_TAKEN({ name: account.name });
    accounts.merge({ accounts: [account] });
    identity.audit(by, 'accountAdded', account.name, 'done', {
      roles: fields.roles.join(' '),
      departments: account.departments.join(' '),
    });
    return { ...viewAccount(account), ...(code && { enrolmentCode: code.text }) };
  });
  cache.add('PATCH /api/accounts/:accountId', async ({ params, body, session }) => {
    const before = getAccount(identity, params.accountId);
    const { revision, resetSecondFactor = false, ...changes } = body;
    if (revision !== before.revision) throw requestErrors.PANEL_CONFLICT({ what: before.name });
    const by = session.account.accountId;
    const wanted = changed(before, changes, by);
    const edited = gainsPatientData(before, wanted) ? restrict(wanted, accounts.accounts) : wanted;
    rejectDirectoryManagedChange(before, edited);
    // Check the combination only if the roles change, so that a founder can keep the set-up roles.
    if (!hasSameRoles(before, edited)) refuseCombination(assignedRolesOf(edited));
    const code = resetSecondFactor ? issueCode(identity) : undefined;
    const after = code === undefined ? edited : planReset(identity, edited, by, code);
    refuseLastAdministrator(identity, before, after);
    const saved = await saveChange(parts, before, after, by);
    return { ...viewAccount(saved), ...(code && { enrolmentCode: code.text }) };
  });
  cache.add('POST /api/accounts/:accountId/revoke', ({ params, session }) => {
    identity.revokeAll(getAccount(identity, params.accountId), session.account.accountId);
    return { done: true };
  });
  addKeys(cache, identity);
}
