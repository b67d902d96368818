/** The tables of panel accounts, sessions and approvals (cluster/store/identity). */
import { trackChanges } from '../changes.js';
import { APPROVAL_KIND } from '../identity/identity-port.js';
import { DAY_MS } from '../../base/durations.js';
import { findJsonField, greatest, isUnmerged } from '../compare-rows.js';
import { credentialsOf, mergeAccounts, planAccount } from '../identity/account-rows.js';
import { OVERRIDE_ID_PREFIX, type ApprovalRecord } from '../identity/identity-port.js';
import type { Row } from '../store-port.js';
import { ALWAYS, defineTables } from '../table-rules.js';

/** A review grants nothing. Any other approval may have been used or withdrawn since the backup, or be forged. */
function expireApproval(row: Row, nowWallMs: number): Row {
  const approval = JSON.parse(String(row['json'])) as ApprovalRecord;
  if (approval.kind === 'consoleOverride') return row;
  const expiresWallMs = Math.min(approval.expiresWallMs, Math.floor(nowWallMs));
  return { ...row, json: JSON.stringify({ ...approval, expiresWallMs }) };
}

export const ACCOUNTS_TABLES = defineTables({
  baseline: [
    `CREATE TABLE accounts (
  account_id TEXT NOT NULL PRIMARY KEY,
  name TEXT NOT NULL UNIQUE,
  revision INTEGER NOT NULL,
  json TEXT NOT NULL
)`,
    `CREATE TABLE panel_nodes (
  node_id TEXT NOT NULL PRIMARY KEY,
  token_key TEXT NOT NULL,
  certificate TEXT NOT NULL,
  signature TEXT
)`,
    'CREATE TABLE session_revocations (subject TEXT NOT NULL PRIMARY KEY, before_wall_ms INTEGER NOT NULL)',
    `CREATE TABLE approvals (
  approval_id TEXT NOT NULL PRIMARY KEY,
  revision INTEGER NOT NULL,
  requested_wall_ms INTEGER NOT NULL,
  json TEXT NOT NULL
)`,
    'CREATE INDEX approvals_requested ON approvals (requested_wall_ms)',
    `CREATE INDEX approvals_kind ON approvals (${APPROVAL_KIND})`,
    `CREATE TABLE refresh_tokens (
  subject TEXT NOT NULL PRIMARY KEY,
  token TEXT NOT NULL,
  used_by TEXT NOT NULL,
  used_wall_ms INTEGER NOT NULL
)`,
    ...trackChanges('approvals'),
  ],
  migrations: {
    86: [
      // A request that waits for its approval. With an empty digest, `sealed` is the response of the applied request.
      `CREATE TABLE pending_changes (
  approval_id TEXT NOT NULL,
  digest TEXT NOT NULL,
  sealed TEXT NOT NULL,
  wall_ms INTEGER NOT NULL,
  claim TEXT,
  claimed_wall_ms INTEGER,
  PRIMARY KEY (approval_id, digest))`,
    ],
  },
  tables: {
    accounts: {
      content: { authority: 'sealed' },
      retention: {
        forever: {
          en: 'The audit log names them. A former employee’s account is disabled.',
          zh: '审计日志引用账号；离职人员的账号只停用。',
        },
      },
      merge: {
        order: 104,
        since: ALWAYS,
        plan: (row, known, _usual, replicatedWallMs) => planAccount(row, known, replicatedWallMs),
        isListed: isUnmerged,
        version: [],
      },
      restore: 'separately',
      encrypted: ['accounts.totpKey'],
      seal: {
        key: ['account_id'],
        merge: mergeAccounts,
        decisivePart: credentialsOf,
      },
    },
    panel_nodes: {
      content: { authority: 'sealed' },
      retention: 'bounded',
      merge: 'ignore',
      restore: 'never',
      encrypted: [],
      seal: { key: ['node_id'] },
    },
    session_revocations: {
      content: { authority: 'sealed' },
      retention: {
        expire: [
          { days: 2, after: 'before_wall_ms', where: 'subject NOT IN (SELECT account_id FROM accounts)' },
        ],
        note: {
          en: 'No session lasts longer. An account’s own revocation stays.',
          zh: '会话不会超过此时长；针对账号的吊销记录保留。',
        },
      },
      merge: { order: 108, since: ALWAYS, version: ['before_wall_ms'] },
      restore: 'protections',
      encrypted: [],
      seal: {
        key: ['subject'],
        merge: greatest((row) => [row['before_wall_ms']]),
        window: { ms: DAY_MS, sql: 'before_wall_ms >= ?', timeOf: (row) => Number(row['before_wall_ms']) },
      },
    },
    pending_changes: {
      content: 'data',
      retention: { expire: [{ days: 2, after: 'wall_ms' }] },
      merge: 'ignore',
      restore: 'never',
      encrypted: ['pending_changes.sealed'],
    },
    refresh_tokens: {
      content: 'data',
      retention: { expire: [{ days: 2, after: 'used_wall_ms' }] },
      merge: 'ignore',
      restore: 'never',
      encrypted: ['refresh_tokens.token'],
    },
    approvals: {
      content: { authority: 'sealed' },
      retention: {
        expire: [
          { days: 3653, after: 'requested_wall_ms', where: `approval_id NOT GLOB '${OVERRIDE_ID_PREFIX}*'` },
        ],
        note: {
          en: 'Reviews of console overrides stay. The audit log keeps every decision.',
          zh: '控制台单人操作的复核记录保留；每项决定仍保存在审计日志中。',
        },
      },
      merge: {
        order: 106,
        since: ALWAYS,
        rank: "iif(json ->> 'state' IN ('refused', 'withdrawn'), 1000, 0) + revision",
        version: ['revision'],
      },
      restore: 'records',
      encrypted: [],
      seal: {
        key: ['approval_id'],
        // The order of plan-panel-statements.ts.
        merge: greatest(({ revision, json }) => [revision, findJsonField(json, 'state'), json]),
        window: {
          ms: 10 * DAY_MS,
          sql: `requested_wall_ms >= ? OR approval_id GLOB '${OVERRIDE_ID_PREFIX}*'`,
          timeOf: (row) =>
            String(row['approval_id']).startsWith(OVERRIDE_ID_PREFIX)
              ? Infinity
              : Number(row['requested_wall_ms']),
        },
        findRestorable: expireApproval,
      },
    },
  },
});
