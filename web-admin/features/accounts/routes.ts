/** Routes for accounts, roles and API keys. */
import type { AccountRecord } from '../../../cluster/store/identity/identity-port.js';
import { panelErrors } from '../../errors.js';
import type { Identity } from '../../auth/identity.js';
import { findForbiddenCombination } from '../../../firmware-config/schema/roles.js';
import type { RouteRegistry, RouteParts } from '../../http/route-registry.js';
import { describeChange } from '../../auth/account-changes.js';
import { hashApiKey, generateApiKey } from '../../auth/api-keys.js';
import { isApiClient, isWallBoard } from '../../auth/model/roles.js';
import { ApprovalKeys } from '../keys/approval-keys.js';
import { viewAccount } from '../login/routes.js';

function refuseCombination(roles: readonly string[]): void {
  const separated = findForbiddenCombination(roles);
  if (separated.length > 0) throw panelErrors.PANEL_ROLES_SEPARATED({ roles: separated.join(', ') });
}

function hasSameRoles(before: Pick<AccountRecord, 'roles'>, after: Pick<AccountRecord, 'roles'>): boolean {
  return before.roles.toSorted().join() === after.roles.toSorted().join();
}

function getAccount(identity: Identity, accountId: string): AccountRecord {
  const account = identity.options.cache.findAccount(accountId);
  if (account === undefined) throw panelErrors.PANEL_NOT_FOUND({ what: 'account', id: accountId });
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
function rejectDirectoryManagedChange(before: AccountRecord, after: AccountRecord, password?: string): void {
  if (before.origin === undefined) return;
  const keptOf = ({ displayName, roles, departments }: AccountRecord): string =>
    JSON.stringify([displayName, roles.toSorted(), departments.toSorted()]);
  if (password !== undefined || keptOf(before) !== keptOf(after))
    throw panelErrors.PANEL_MANAGED_EXTERNALLY({ name: before.name });
}

/** Rejects a change that would leave the site without a security administrator. */
function refuseLastAdministrator(identity: Identity, before: AccountRecord, after: AccountRecord): void {
  if (!isLocalSecurityAdministrator(before) || isLocalSecurityAdministrator(after)) return;
  const others = identity.options.cache.accounts.filter((one) => one.accountId !== before.accountId);
  if (!others.some(isLocalSecurityAdministrator)) throw panelErrors.PANEL_LAST_ADMINISTRATOR();
}

/**
 * Returns true if a change must revoke the account's sessions: it is disabled, or a long-lived API key or wall board
 * session would gain roles.
 */
function endsSessions(before: AccountRecord, after: AccountRecord): boolean {
  const hasOutgrownKey = after.keyHash !== undefined && !isApiClient(after.roles);
  const hasLeftWall = isWallBoard(before.roles) && !isWallBoard(after.roles);
  return after.isDisabled || hasOutgrownKey || hasLeftWall;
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
): AccountRecord {
  return {
    ...account,
    displayName: displayName ?? account.displayName,
    roles: roles ?? account.roles,
    departments: departments ?? account.departments,
    isDisabled: isDisabled ?? account.isDisabled,
  };
}

function addKeys(cache: RouteRegistry, identity: Identity): void {
  const { rng } = identity.options;
  /** Replaces or removes the API key, and ends the streams opened with the previous one. */
  const setKey = async (before: AccountRecord, key: string | undefined, by: string): Promise<void> => {
    const keyHash = key === undefined ? undefined : hashApiKey(key);
    identity.revokeAll(await identity.change(before, { keyHash }, by), by);
    identity.audit(by, key === undefined ? 'keyRemoved' : 'keyMade', before.name, 'done', {});
  };
  cache.add('POST /api/accounts/:accountId/key', async ({ params, session }) => {
    const account = getAccount(identity, params.accountId);
    if (!isApiClient(account.roles)) throw panelErrors.PANEL_NOT_INTEGRATION_ACCOUNT({ name: account.name });
    const key = generateApiKey(rng);
    await setKey(account, key, session.account.accountId);
    return { key };
  });
  cache.add('DELETE /api/accounts/:accountId/key', async ({ params, session }) => {
    await setKey(getAccount(identity, params.accountId), undefined, session.account.accountId);
    return { done: true };
  });
}

export function addAccountRoutes(cache: RouteRegistry, parts: RouteParts): void {
  const { identity } = parts;
  const approvalKeys = new ApprovalKeys(parts);
  const { cache: accounts, store } = identity.options;
  cache.add('GET /api/accounts', () => accounts.accounts.map(viewAccount));
  cache.add('POST /api/accounts', async ({ body, session }) => {
    const { password, ...fields } = body;
    refuseCombination(fields.roles);
    const by = session.account.accountId;
    if (password === undefined && !isApiClient(fields.roles))
      throw panelErrors.PANEL_WEAK_PASSWORD({ problem: 'no password was provided' });
    const secret =
      password === undefined
        ? {}
        : { passwordHash: await identity.hashNewPassword(password, fields), isPasswordGiven: true };
    const account = identity.newRecord({ ...fields, by, ...secret });
    if (!(await store.add(account))) throw panelErrors.PANEL_NAME_TAKEN({ name: account.name });
    accounts.merge({ accounts: [account] });
    identity.audit(by, 'accountAdded', account.name, 'done', {
      roles: account.roles.join(' '),
      departments: account.departments.join(' '),
    });
    return viewAccount(account);
  });
  cache.add('PATCH /api/accounts/:accountId', async ({ params, body, session }) => {
    const before = getAccount(identity, params.accountId);
    const { revision, password, resetSecondFactor = false, ...changes } = body;
    if (revision !== before.revision) throw panelErrors.PANEL_CONFLICT({ what: before.name });
    const { totpKey, ...after } = changed(before, changes);
    rejectDirectoryManagedChange(before, after, password);
    // Check the combination only if the roles change, so that the first account can keep its setup roles.
    if (!hasSameRoles(before, after)) refuseCombination(after.roles);
    refuseLastAdministrator(identity, before, after);
    const by = session.account.accountId;
    const next: AccountRecord = {
      ...after,
      ...(totpKey === undefined || resetSecondFactor ? {} : { totpKey }),
      passkeys: resetSecondFactor ? [] : before.passkeys,
      ...(password === undefined
        ? {}
        : {
            passwordHash: await identity.hashNewPassword(password, after),
            isPasswordGiven: by !== before.accountId,
          }),
    };
    const done = await identity.replace(next, by);
    // Sessions opened with the previous password or authenticator must not continue.
    if (password !== undefined || resetSecondFactor || endsSessions(before, done))
      identity.revokeAll(done, by);
    identity.audit(by, 'accountChanged', done.name, 'done', describeChange(before, done));
    await approvalKeys.revokeLostKeys(done, by);
    return viewAccount(done);
  });
  cache.add('POST /api/accounts/:accountId/revoke', ({ params, session }) => {
    identity.revokeAll(getAccount(identity, params.accountId), session.account.accountId);
    return { done: true };
  });
  addKeys(cache, identity);
}
