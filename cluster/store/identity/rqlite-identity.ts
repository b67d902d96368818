/** Stores accounts, the panels' node keys, revocations and approvals in rqlite. */
import type { Clock } from '../../base/clock.js';
import {
  OVERRIDE_ID_PREFIX,
  type AccountRecord,
  type ApprovalRecord,
  type SnapshotSince,
  type IdentitySnapshot,
  type IdentityPort,
  type PanelNodeRecord,
} from './identity-port.js';
import { retryDuringElection } from '../retry-during-election.js';
import type { ReadLevel, Row, Statement, StorePort } from '../store-port.js';

export interface RqliteIdentityOptions {
  readonly store: StorePort;
  readonly clock: Clock;
  /** Timeout for each request. */
  readonly deadlineMs: number;
}

/** An account is stored as JSON, because it is always read whole and is searched only by name. */
const ADD = 'INSERT INTO accounts (account_id, name, revision, json)';
const CONFLICT = 'ON CONFLICT DO NOTHING';
const REVOKED = `SELECT * FROM session_revocations
  WHERE before_wall_ms >= ? OR subject IN (SELECT account_id FROM accounts)`;
const APPROVALS = `SELECT json FROM approvals WHERE requested_wall_ms >= ? OR approval_id GLOB '${OVERRIDE_ID_PREFIX}*'`;

const textOf = (value: unknown): string => (typeof value === 'string' ? value : '');

export class RqliteIdentity implements IdentityPort {
  readonly #options: RqliteIdentityOptions;

  constructor(options: RqliteIdentityOptions) {
    this.#options = options;
  }

  async readSnapshot({ revokedWallMs, requestedWallMs }: SnapshotSince): Promise<IdentitySnapshot> {
    const [accounts, nodes, revocations, approvals] = await Promise.all([
      this.#query(['SELECT json FROM accounts ORDER BY name'], 'none'),
      this.#query(['SELECT node_id, token_key, certificate FROM panel_nodes'], 'none'),
      this.#query([REVOKED, revokedWallMs], 'none'),
      this.#query([APPROVALS, requestedWallMs], 'none'),
    ]);
    return {
      accounts: accounts.map((row) => JSON.parse(textOf(row['json'])) as AccountRecord),
      nodes: nodes.map((row) => ({
        nodeId: textOf(row['node_id']),
        tokenKey: textOf(row['token_key']),
        certificate: textOf(row['certificate']),
      })),
      revocations: revocations.map((row) => ({
        subject: textOf(row['subject']),
        beforeWallMs: Number(row['before_wall_ms']),
      })),
      approvals: approvals.map((row) => JSON.parse(textOf(row['json'])) as ApprovalRecord),
    };
  }

  async findAccount(accountId: string): Promise<AccountRecord | undefined> {
    const [row] = await this.#query(['SELECT json FROM accounts WHERE account_id = ?', accountId], 'weak');
    return row === undefined ? undefined : (JSON.parse(textOf(row['json'])) as AccountRecord);
  }

  async addFirst(account: AccountRecord): Promise<boolean> {
    const { accountId, name, revision } = account;
    const select = 'SELECT ?, ?, ?, ? WHERE NOT EXISTS (SELECT 1 FROM accounts)';
    await this.#execute([
      [`${ADD} ${select} ${CONFLICT}`, accountId, name, revision, JSON.stringify(account)],
    ]);
    return this.#has(account);
  }

  async add(account: AccountRecord): Promise<boolean> {
    const { accountId, name, revision } = account;
    await this.#execute([
      [`${ADD} VALUES (?, ?, ?, ?) ${CONFLICT}`, accountId, name, revision, JSON.stringify(account)],
    ]);
    return this.#has(account);
  }

  async replace(account: AccountRecord): Promise<boolean> {
    const { accountId, revision } = account;
    const sql = 'UPDATE accounts SET revision = ?, json = ? WHERE account_id = ? AND revision = ?';
    await this.#execute([[sql, revision, JSON.stringify(account), accountId, revision - 1]]);
    return this.#has(account);
  }

  async putNode({ nodeId, tokenKey, certificate }: PanelNodeRecord): Promise<void> {
    const sql = `INSERT INTO panel_nodes (node_id, token_key, certificate) VALUES (?, ?, ?)
      ON CONFLICT (node_id) DO UPDATE SET token_key = excluded.token_key, certificate = excluded.certificate`;
    await this.#execute([[sql, nodeId, tokenKey, certificate]]);
  }

  async findApprovals(beforeWallMs: number, limit: number): Promise<readonly ApprovalRecord[]> {
    const sql =
      'SELECT json FROM approvals WHERE requested_wall_ms < ? ORDER BY requested_wall_ms DESC LIMIT ?';
    const rows = await this.#query([sql, beforeWallMs, limit], 'none');
    return rows.map((row) => JSON.parse(textOf(row['json'])) as ApprovalRecord);
  }

  /**
   * Checks whether a write took effect by reading the account back. The write's response does not show this, and the
   * write may have been retried.
   */
  async #has(account: AccountRecord): Promise<boolean> {
    const statement: Statement = ['SELECT json FROM accounts WHERE account_id = ?', account.accountId];
    const [row] = await retryDuringElection(this.#options.clock, () => this.#query(statement, 'weak'));
    return row?.['json'] === JSON.stringify(account);
  }

  #execute(statements: readonly Statement[]): Promise<void> {
    const { store, clock, deadlineMs } = this.#options;
    return retryDuringElection(clock, () => store.execute(statements, deadlineMs));
  }

  #query(statement: Statement, level: ReadLevel): Promise<readonly Row[]> {
    return this.#options.store.query(statement, level, this.#options.deadlineMs);
  }
}
