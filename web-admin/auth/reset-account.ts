/**
 * Somebody has lost his second factor or his password, and there is no other security administrator who could help him: root of
 * a node does it, who can read everything anyway. He gets both anew at his next login.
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
  readonly store: Pick<IdentityPort, 'readCopy' | 'replace'>;
  readonly journal: Pick<IdentityJournalPort, 'audit' | 'revoke'>;
  readonly passwords: Pick<PasswordsPort, 'hash'>;
  readonly nextId: () => string;
  /** Of this machine. */
  readonly node: string;
  readonly clock: Clock;
}

/** As the audit names him. */
const ACTOR = 'root';

/**
 * @param password for the next login alone; who logs in at the hospital's directory keeps his own there
 * @throws PANEL_NOT_FOUND, PANEL_CHANGED_MEANWHILE, STORE_...
 */
export async function resetAccount(
  name: string,
  password: string,
  { store, journal, passwords, nextId, node, clock }: ResetAccountOptions,
): Promise<AccountRecord> {
  const wallMs = Math.floor(clock.wallMs());
  const { accounts } = await store.readCopy({ revokedWallMs: wallMs, requestedWallMs: wallMs });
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
  if (!(await store.replace(after))) throw panelErrors.PANEL_CHANGED_MEANWHILE({ what: before.name });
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
