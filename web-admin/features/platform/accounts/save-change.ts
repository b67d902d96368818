/** Stores a change of an account, whether it comes from the panel or the console. */
import { requestErrors } from '#cluster/base/request-errors.js';
import type { AccountRecord } from '#cluster/store/identity/identity-port.js';
import type { Identity } from '#web-admin/auth/identity.js';
import { describeChange } from '#web-admin/auth/account-changes.js';
import { isApiClient, isWallBoard } from '#appliance/business/base/model/roles.js';
import { assignedRolesOf } from '#cluster/store/identity/account-trust.js';
import { panelErrors } from '#web-admin/errors.js';
import type { Parts } from './feature.js';

export function getAccount(identity: Identity, accountId: string): AccountRecord {
  const account = identity.options.cache.findAccount(accountId);
  if (account === undefined) throw requestErrors.PANEL_NOT_FOUND({ what: 'account', id: accountId });
  return account;
}

/** @throws PANEL_NAME_TAKEN, STORE_... */
export async function addAccount(identity: Identity, account: AccountRecord, by: string): Promise<void> {
  if (!(await identity.options.store.add(account)))
    throw panelErrors.PANEL_NAME_TAKEN({ name: account.name });
  identity.options.cache.merge({ accounts: [account] });
  identity.audit(by, 'accountAdded', account.name, 'done', {
    roles: assignedRolesOf(account).join(' '),
    departments: account.departments.join(' '),
  });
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
  parts: Pick<Parts, 'identity' | 'hooks'>,
  before: AccountRecord,
  after: AccountRecord,
  by: string,
): Promise<AccountRecord> {
  const { identity } = parts;
  const saved = await identity.replace(after, by);
  if (endsSessions(before, after)) identity.revokeAll(saved, by);
  identity.audit(by, 'accountChanged', saved.name, 'done', describeChange(before, after));
  for (const { onAccountChanged } of parts.hooks) await onAccountChanged?.(saved, by);
  return saved;
}
