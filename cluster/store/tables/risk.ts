/** The tables of the fraud and risk rules (docs/developer/risk.md). `number_key` is a keyed hash, and `number` and `sealed` are encrypted. */
import { trackChanges } from '../changes.js';
import { ALWAYS, defineTables } from '../table-rules.js';

const countChanges = (change: string): string =>
  `CREATE TRIGGER risk_numbers_${change.toLowerCase()} AFTER ${change} ON risk_numbers BEGIN
  UPDATE risk_revision SET revision = revision + 1; END`;

export const RISK_TABLES = defineTables({
  baseline: [
    // A removed entry keeps its row with a null list, so that a restore or a failback does not revive it.
    `CREATE TABLE risk_numbers (
  number_key TEXT NOT NULL PRIMARY KEY,
  list TEXT,
  sealed TEXT NOT NULL,
  expires_wall_ms INTEGER,
  changed_by TEXT NOT NULL,
  changed_wall_ms INTEGER NOT NULL) WITHOUT ROWID`,
    'CREATE INDEX risk_numbers_list ON risk_numbers (list, changed_wall_ms)',
    'CREATE INDEX risk_numbers_expiry ON risk_numbers (expires_wall_ms) WHERE expires_wall_ms IS NOT NULL',
    // One row, which tells call control when to read the lists again.
    'CREATE TABLE risk_revision (id INTEGER NOT NULL PRIMARY KEY, revision INTEGER NOT NULL)',
    'INSERT INTO risk_revision VALUES (1, 0)',
    // `rule` is a copy as JSON. `subject` is a `calls.party_hash`, a seat ID, an IP address or an account ID.
    `CREATE TABLE risk_events (
  event_id TEXT NOT NULL PRIMARY KEY,
  pack_id TEXT NOT NULL,
  rule_id TEXT NOT NULL,
  rule TEXT NOT NULL,
  is_shadow INTEGER NOT NULL,
  subject TEXT NOT NULL,
  number_key TEXT,
  number TEXT,
  count INTEGER NOT NULL,
  has_case INTEGER NOT NULL,
  wall_ms INTEGER NOT NULL,
  until_wall_ms INTEGER NOT NULL,
  lifted_by TEXT,
  changed_wall_ms INTEGER NOT NULL)`,
    'CREATE INDEX risk_events_time ON risk_events (wall_ms)',
    'CREATE INDEX risk_events_until ON risk_events (until_wall_ms)',
    // `pack` and `trial` are JSON. The columns that end in `_by` are account IDs; the feed's is empty.
    `CREATE TABLE risk_packs (
  pack_id TEXT NOT NULL PRIMARY KEY,
  key_id TEXT NOT NULL,
  version INTEGER NOT NULL,
  state TEXT NOT NULL,
  received_by TEXT NOT NULL,
  received_wall_ms INTEGER NOT NULL,
  shadow_by TEXT,
  shadow_wall_ms INTEGER,
  approved_by TEXT,
  approved_wall_ms INTEGER,
  changed_wall_ms INTEGER NOT NULL,
  trial TEXT,
  pack TEXT NOT NULL)`,
    'CREATE TABLE risk_settings (name TEXT NOT NULL PRIMARY KEY, json TEXT NOT NULL, changed_wall_ms INTEGER NOT NULL)',
    'CREATE INDEX call_patients_time ON call_patients (wall_ms)',
    `CREATE TABLE sip_login_failures (
  wall_ms INTEGER NOT NULL,
  node TEXT NOT NULL,
  address TEXT NOT NULL,
  count INTEGER NOT NULL,
  PRIMARY KEY (wall_ms, node, address))`,
    ...['INSERT', 'UPDATE', 'DELETE'].map(countChanges),
    ...trackChanges('risk_events'),
    ...trackChanges('risk_packs'),
    ...trackChanges('risk_settings'),
    ...trackChanges('sip_login_failures'),
  ],
  tables: {
    risk_numbers: {
      content: 'data',
      retention: {
        expire: [
          // The row stays for a time, so that a restore does not revive the entry.
          {
            where: 'expires_wall_ms <= ?1',
            erase: "list = NULL, sealed = '', expires_wall_ms = NULL",
            key: 'number_key',
          },
          { days: 400, after: 'changed_wall_ms', where: 'list IS NULL', key: 'number_key' },
        ],
        note: {
          en: 'Only numbers that are on no list. An entry leaves its list at the time set for it.',
          zh: '仅删除已不在名单中的号码；条目到设定时间后移出名单。',
        },
      },
      merge: { order: 329, since: 'changed_wall_ms >= ?', version: ['changed_wall_ms'] },
      restore: 'records',
      encrypted: ['risk_numbers.sealed'],
      // The triggers tell call control to read the changed hashes.
      reencryption: { keepsTriggers: true },
      hashes: {
        columns: ['number_key'],
        fields: ['risk_numbers.sealed'],
        property: 'number',
        version: 'changed_wall_ms',
      },
    },
    risk_revision: {
      content: 'data',
      retention: 'bounded',
      merge: 'ignore',
      restore: 'never',
      encrypted: [],
    },
    risk_events: {
      content: 'data',
      retention: { expire: [{ days: 180, after: 'wall_ms' }] },
      merge: { order: 330, since: 'changed_wall_ms >= ?', version: ['changed_wall_ms'] },
      restore: 'records',
      encrypted: ['risk_events.number'],
      hashes: { columns: ['number_key', 'subject'], fields: ['risk_events.number'] },
    },
    risk_packs: {
      content: { authority: 'unprotected' },
      retention: {
        forever: {
          en: 'They show which rules were in force when an event was raised.',
          zh: '证明风险事件发生时适用的规则。',
        },
      },
      merge: { order: 331, since: ALWAYS, version: ['changed_wall_ms'] },
      restore: 'records',
      encrypted: [],
    },
    risk_settings: {
      content: { authority: 'unprotected' },
      retention: 'bounded',
      merge: { order: 332, since: ALWAYS, version: ['changed_wall_ms'] },
      restore: 'records',
      encrypted: [],
    },
    sip_login_failures: {
      content: 'data',
      retention: { expire: [{ days: 8, after: 'wall_ms' }] },
      merge: 'ignore',
      restore: 'never',
      encrypted: [],
    },
  },
});
