/** Stores accounts, the panels' node keys, revocations and approvals as sealed rows. */
import type { Signature } from '../../pki/signature.js';
import { isSameRow } from '../seals/row-version.js';
import type { Seals } from '../seals/seals.js';
import type { Statement } from '../store-port.js';
import type { TableRow } from '../table-rows.js';
import { accountOf, accountRowOf } from './account-rows.js';
import type {
  AccountRecord,
  ApprovalRecord,
  SnapshotSince,
  IdentitySnapshot,
  IdentityPort,
  PanelNodeRecord,
} from './identity-port.js';

export interface RqliteIdentityOptions {
  readonly seals: Seals;
  /** Returns the records that belong to the site's panels. */
  readonly selectTrusted: (nodes: readonly PanelNodeRecord[]) => Promise<readonly PanelNodeRecord[]>;
}

/** An old revocation has no seal. It can only end a wallboard's session. */
const OF_ACCOUNTS: Statement = [
  'SELECT * FROM session_revocations WHERE subject IN (SELECT account_id FROM accounts)',
];

const approvalOf = (row: TableRow<'approvals'>): ApprovalRecord => JSON.parse(row.json) as ApprovalRecord;

function nodeOf({ node_id, token_key, certificate, signature }: TableRow<'panel_nodes'>): PanelNodeRecord {
  return {
    nodeId: node_id,
    tokenKey: token_key,
    certificate: certificate,
    ...(typeof signature === 'string' ? { signature: JSON.parse(signature) as Signature } : {}),
  };
}

export class RqliteIdentity implements IdentityPort {
  readonly #options: RqliteIdentityOptions;

  constructor(options: RqliteIdentityOptions) {
    this.#options = options;
  }

  async readSnapshot({ revokedWallMs }: SnapshotSince): Promise<IdentitySnapshot> {
    const { seals, selectTrusted } = this.#options;
    const [accounts, nodes, revocations, approvals] = await Promise.all([
      seals.read('accounts', 'none'),
      seals.read('panel_nodes', 'none'),
      seals.readWithHistory('session_revocations', OF_ACCOUNTS),
      seals.read('approvals', 'none'),
    ]);
    const accountIds = new Set(accounts.map((row) => row.account_id));
    return {
      accounts: accounts.map(accountOf),
      nodes: await selectTrusted(nodes.map(nodeOf)),
      revocations: revocations
        .map((row) => ({ subject: row.subject, beforeWallMs: row.before_wall_ms }))
        .filter(({ subject, beforeWallMs }) => beforeWallMs >= revokedWallMs || accountIds.has(subject)),
      approvals: approvals.map(approvalOf),
    };
  }

  async findAccount(accountId: string): Promise<AccountRecord | undefined> {
    const row = (await this.#options.seals.read('accounts', 'weak')).find(
      (one) => one.account_id === accountId,
    );
    return row && accountOf(row);
  }

  addFirst(account: AccountRecord): Promise<boolean> {
    return this.#add(account, () => true, ['NOT EXISTS (SELECT 1 FROM accounts)']);
  }

  add(account: AccountRecord): Promise<boolean> {
    const { name } = account;
    return this.#add(account, (other) => other.name === name, [
      'NOT EXISTS (SELECT 1 FROM accounts WHERE name = ?)',
      name,
    ]);
  }

  async replace(account: AccountRecord): Promise<boolean> {
    const row = accountRowOf(account);
    // The identity cache can hold a revision from before sealing that the store lacks, and that account must be revocable.
    const stored = await this.#options.seals.update('accounts', row, (known) =>
      (known?.revision ?? 0) < account.revision ? row : known,
    );
    return isSameRow(row, stored ?? null);
  }

  putNode({ nodeId, tokenKey, certificate, signature }: PanelNodeRecord): Promise<void> {
    const row = { node_id: nodeId, token_key: tokenKey, certificate, signature: JSON.stringify(signature) };
    return this.#options.seals.put('panel_nodes', row);
  }

  async findApprovals(beforeWallMs: number, limit: number): Promise<readonly ApprovalRecord[]> {
    const sql = 'SELECT * FROM approvals WHERE requested_wall_ms < ? ORDER BY requested_wall_ms DESC LIMIT ?';
    return (await this.#options.seals.readWithHistory('approvals', [sql, beforeWallMs, limit]))
      .map(approvalOf)
      .filter(({ requestedWallMs }) => requestedWallMs < beforeWallMs)
      .toSorted((a, b) => b.requestedWallMs - a.requestedWallMs)
      .slice(0, limit);
  }

  /** @param condition Repeats `conflicts` in the transaction, for an account that another panel adds meanwhile. */
  async #add(
    account: AccountRecord,
    conflicts: (other: TableRow<'accounts'>) => boolean,
    condition: Statement,
  ): Promise<boolean> {
    const { seals } = this.#options;
    const row = accountRowOf(account);
    const stored =
      (await seals.read('accounts', 'latest')).find(conflicts) ??
      (await seals.add('accounts', row, { condition }));
    return isSameRow(row, stored ?? null);
  }
}
