/** Approval keys, legal holds and the records of expiry (web-admin/features/recording/keys and retention). */
import { withCall } from '../archive/series.js';
import { endedBy, greatest } from '../compare-rows.js';
import { ALWAYS, defineTables } from '../table-rules.js';

/** If a restore brought back a planned destruction, it could erase a recording that has since been placed on hold. */
const PLANNED = 'SELECT fingerprint FROM key_destructions WHERE certificate IS NULL';

export const KEY_CUSTODY_TABLES = defineTables({
  baseline: [
    `CREATE TABLE approval_keys (
  credential_id TEXT NOT NULL PRIMARY KEY,
  credential TEXT NOT NULL,
  label TEXT NOT NULL,
  enrolled_wall_ms INTEGER NOT NULL,
  revoked_wall_ms INTEGER
)`,
    `CREATE TABLE approval_key_endorsements (
  credential_id TEXT NOT NULL,
  account_id TEXT NOT NULL,
  approval TEXT NOT NULL,
  PRIMARY KEY (credential_id, account_id)
)`,
    `CREATE TABLE retention_changes (
  wall_ms INTEGER NOT NULL PRIMARY KEY,
  statement TEXT NOT NULL,
  proposed_by TEXT NOT NULL,
  reason TEXT NOT NULL,
  signatures TEXT NOT NULL,
  state TEXT NOT NULL
)`,
    // A hold has either a call ID or a time range.
    `CREATE TABLE legal_holds (
  hold_id TEXT NOT NULL PRIMARY KEY,
  call_id TEXT,
  from_wall_ms INTEGER,
  to_wall_ms INTEGER,
  reason TEXT NOT NULL,
  case_number TEXT NOT NULL,
  placed_by TEXT NOT NULL,
  placed_wall_ms INTEGER NOT NULL,
  released_wall_ms INTEGER
)`,
    'CREATE INDEX legal_holds_call ON legal_holds (call_id, released_wall_ms)',
    `CREATE TABLE raised_classes (
  call_id TEXT NOT NULL,
  retention_class TEXT NOT NULL,
  PRIMARY KEY (call_id, retention_class)
) WITHOUT ROWID`,
    // Calls that outlive their original key. An overdue one is kept only by a hold.
    `CREATE TABLE rewrapped_calls (
  call_id TEXT NOT NULL PRIMARY KEY,
  is_overdue INTEGER NOT NULL,
  is_confirmed INTEGER NOT NULL
) WITHOUT ROWID`,
    // The last three columns are null while the destruction is only planned.
    `CREATE TABLE key_destructions (
  fingerprint TEXT NOT NULL PRIMARY KEY,
  vault_id TEXT NOT NULL,
  retention_class TEXT NOT NULL,
  period TEXT NOT NULL,
  certificate TEXT,
  calls INTEGER,
  destroyed_wall_ms INTEGER
)`,
    `CREATE TABLE key_destruction_calls (
  fingerprint TEXT NOT NULL,
  call_id TEXT NOT NULL,
  PRIMARY KEY (fingerprint, call_id)
) WITHOUT ROWID`,
    `CREATE TABLE expired_recordings (
  call_id TEXT NOT NULL PRIMARY KEY,
  started_wall_ms INTEGER NOT NULL,
  ended_wall_ms INTEGER NOT NULL,
  cause TEXT NOT NULL,
  expired_wall_ms INTEGER NOT NULL,
  erased_wall_ms INTEGER
) WITHOUT ROWID`,
    'CREATE INDEX expired_recordings_unerased ON expired_recordings (ended_wall_ms) WHERE erased_wall_ms IS NULL',
    "CREATE INDEX expired_recordings_late ON expired_recordings (erased_wall_ms) WHERE cause = 'holdReleased'",
  ],
  tables: {
    approval_keys: {
      content: { authority: 'sealed' },
      retention: { forever: { en: 'They verify old approvals.', zh: '用于验证以往的审批签名。' } },
      merge: { order: 105, since: ALWAYS, version: ['revoked_wall_ms'] },
      restore: 'protections',
      encrypted: [],
      seal: { key: ['credential_id'], merge: endedBy('revoked_wall_ms') },
    },
    approval_key_endorsements: {
      content: { authority: 'signed' },
      retention: {
        forever: { en: 'They show who vouched for an approval key.', zh: '记录审批密钥的担保人。' },
      },
      merge: 'review',
      restore: 'records',
      encrypted: [],
    },
    retention_changes: {
      content: { authority: 'signed' },
      retention: {
        forever: { en: 'They show which periods applied when.', zh: '证明各时期适用的保存期限。' },
      },
      merge: 'review',
      restore: 'records',
      beforeRestore: "DELETE FROM retention_changes WHERE state = 'pending'",
      encrypted: [],
    },
    legal_holds: {
      content: { authority: 'sealed' },
      retention: {
        forever: { en: 'They show why a record outlived its period.', zh: '证明记录超期保存的依据。' },
      },
      merge: {
        order: 101,
        since: ALWAYS,
        isListed: (row, known) =>
          known !== undefined && row['released_wall_ms'] !== null && known['released_wall_ms'] === null,
        version: [],
        // A release is the one sealed change that the panels do not merge.
        listsSealedRows: true,
      },
      restore: 'protections',
      encrypted: [],
      seal: {
        key: ['hold_id'],
        merge: greatest((row) => [Number(row['released_wall_ms'] === null)]),
        mergesLateChanges: true,
      },
    },
    raised_classes: {
      content: { authority: 'sealed' },
      retention: {
        forever: { en: 'They show why a recording outlived its period.', zh: '证明录音超期保存的依据。' },
      },
      merge: { order: 102, since: ALWAYS, version: [] },
      restore: 'protections',
      encrypted: [],
      seal: { key: ['call_id', 'retention_class'] },
    },
    rewrapped_calls: {
      content: 'data',
      retention: { custom: { en: 'Until the recording is erased.', zh: '保留至录音被删除。' } },
      merge: 'review',
      restore: 'records',
      encrypted: [],
    },
    key_destruction_calls: {
      content: 'data',
      retention: {
        // A certificate states the hash of its list, which must therefore stay complete.
        archive: { series: 'calls', key: 'call_id', lookups: ['fingerprint'], isPermanent: true },
      },
      merge: {
        order: 117,
        since: 'fingerprint IN (SELECT fingerprint FROM key_destructions WHERE destroyed_wall_ms >= ?)',
        version: [],
      },
      restore: 'records',
      beforeRestore: `DELETE FROM key_destruction_calls WHERE fingerprint IN (${PLANNED})`,
      encrypted: [],
    },
    key_destructions: {
      content: 'data',
      retention: {
        forever: {
          en: 'The destruction certificates: one for each vault, class and quarter.',
          zh: '销毁证明：每个密钥库、类别和季度各一份。',
        },
      },
      merge: { order: 116, since: 'destroyed_wall_ms >= ?', version: ['destroyed_wall_ms'] },
      restore: 'records',
      beforeRestore: 'DELETE FROM key_destructions WHERE certificate IS NULL',
      encrypted: [],
    },
    expired_recordings: {
      content: 'data',
      retention: withCall('started_wall_ms'),
      // A destruction that was only planned is not merged, because this site may have placed a hold since.
      merge: { order: 115, since: 'erased_wall_ms >= ?', version: ['erased_wall_ms'] },
      restore: 'records',
      beforeRestore:
        'DELETE FROM expired_recordings WHERE erased_wall_ms IS NULL AND call_id NOT IN (SELECT call_id FROM key_destruction_calls)',
      encrypted: [],
    },
  },
});
