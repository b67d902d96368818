/**
 * Account recovery for a user who has lost the password or 2FA device when no other security administrator can help. It
 * is run by root on a node, which can already read everything. The user sets a new password and enrols in 2FA at the
 * next login.
 */
import type { Clock } from '../../cluster/base/clock.js';
import type {
  AccountRecord,
  IdentityJournalPort,
  IdentityPort,
} from '../../cluster/store/identity/identity-port.js';
import { panelErrors } from '../errors.js';
import { describeChange } from './account-changes.js';
import type { PasswordsPort } from './passwords.js';

export interface ResetAccountOptions {
  readonly store: Pick<IdentityPort, 'readSnapshot' | 'replace'>;
  readonly journal: Pick<IdentityJournalPort, 'audit' | 'revoke'>;
  readonly passwords: Pick<PasswordsPort, 'hash'>;
  readonly nextId: () => string;
  /** ID of the local node. */
  readonly node: string;
  readonly clock: Clock;
}

/** The actor recorded in the audit log. */
const ACTOR = 'root';

/**
 * Clears an account's 2FA, sets a temporary password and revokes its sessions.
 * @param password Must be changed at the next login. It is ignored for directory accounts, which keep their password.
 * @throws PANEL_NOT_FOUND, PANEL_CONFLICT, STORE_...
 */
export async function resetAccount(
  name: string,
  password: string,
  { store, journal, passwords, nextId, node, clock }: ResetAccountOptions,
): Promise<AccountRecord> {
  const wallMs = Math.floor(clock.wallMs());
  const { accounts } = await store.readSnapshot({ revokedWallMs: wallMs, requestedWallMs: wallMs });
  const before = accounts.find((account) => account.name === name.toLowerCase());
  if (before === undefined) throw panelErrors.PANEL_NOT_FOUND({ what: 'account', id: name });
  const kept: Omit<AccountRecord, 'totpKey'> & { totpKey?: string } = { ...before };
  delete kept.totpKey;
  const after: AccountRecord = {
    ...kept,
    passkeys: [],
    revision: before.revision + 1,
    changedBy: ACTOR,
    changedWallMs: wallMs,
    ...(before.passwordHash === undefined
      ? {}
      : { passwordHash: await passwords.hash(password), isPasswordGiven: true }),
  };
  if (!(await store.replace(after))) throw panelErrors.PANEL_CONFLICT({ what: before.name });
  journal.revoke({ subject: before.accountId, beforeWallMs: wallMs });
  journal.audit({
    entryId: nextId(),
    node,
    wallMs,
    actor: ACTOR,
    action: 'accountChanged',
    subject: before.name,
    outcome: 'done',
    detail: describeChange(before, after),
  });
  return after;
}
