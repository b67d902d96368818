/** The SMS tables (appliance/business/channels/sms). A `number_hash` is a keyed hash, and `sealed` is encrypted. */
import { trackChanges } from '../changes.js';
import { OUTBOX_RANK } from '../outbox-rank.js';
import { ALWAYS, defineTables } from '../table-rules.js';

const FORWARD = `BEGIN
  INSERT INTO sms_submissions (message_id, gateway_id, status, wall_ms)
  SELECT id, ltrim(NEW.gateway_id, '0'), NEW.status, claimed_wall_ms FROM sms_messages WHERE id = NEW.message_id ON CONFLICT DO UPDATE SET status = excluded.status;
  INSERT INTO sms_unmatched_receipts (id, gateway_id, status, wall_ms)
    SELECT NEW.gateway_id, ltrim(NEW.gateway_id, '0'), NEW.status, NEW.wall_ms WHERE NEW.message_id IS NULL
    ON CONFLICT DO NOTHING; END`;

export const SMS_TABLES = defineTables({
  baseline: [
    // `author_id` is the account whose daily limit of recipients the message counts towards.
    `CREATE TABLE sms_messages (
  id TEXT NOT NULL PRIMARY KEY,
  number_hash TEXT NOT NULL,
  purpose TEXT,
  priority INTEGER NOT NULL DEFAULT 0,
  state TEXT NOT NULL,
  claim TEXT,
  attempts INTEGER NOT NULL DEFAULT 0,
  parts INTEGER NOT NULL DEFAULT 0,
  problem TEXT,
  created_wall_ms INTEGER NOT NULL,
  due_wall_ms INTEGER NOT NULL DEFAULT 0,
  claimed_wall_ms INTEGER NOT NULL DEFAULT 0,
  expires_wall_ms INTEGER NOT NULL DEFAULT 0,
  sealed TEXT NOT NULL,
  author_id TEXT)`,
    'CREATE INDEX sms_messages_created ON sms_messages (created_wall_ms)',
    'CREATE INDEX sms_messages_state ON sms_messages (state, priority, created_wall_ms)',
    'CREATE INDEX sms_messages_number ON sms_messages (number_hash, created_wall_ms)',
    'CREATE INDEX sms_messages_claimed ON sms_messages (claimed_wall_ms)',
    // Unused. Its triggers forward to the two tables that have replaced it.
    `CREATE TABLE sms_receipts (
  gateway_id TEXT NOT NULL PRIMARY KEY,
  message_id TEXT,
  status TEXT,
  wall_ms INTEGER NOT NULL)`,
    'CREATE INDEX sms_receipts_message ON sms_receipts (message_id)',
    'CREATE INDEX sms_receipts_time ON sms_receipts (wall_ms)',
    // The parts of long replies that are not complete yet.
    `CREATE TABLE sms_parts (
  reference TEXT NOT NULL,
  position INTEGER NOT NULL,
  wall_ms INTEGER NOT NULL,
  sealed TEXT NOT NULL,
  PRIMARY KEY (reference, position))`,
    `CREATE TABLE sms_opt_outs (
  number_hash TEXT NOT NULL PRIMARY KEY,
  is_opted_out INTEGER NOT NULL,
  changed_by TEXT,
  wall_ms INTEGER NOT NULL,
  sealed TEXT NOT NULL)`,
    // A receipt may arrive before the response that names its message, and at another node.
    `CREATE TABLE sms_submissions (
  message_id TEXT NOT NULL,
  gateway_id TEXT NOT NULL,
  status TEXT,
  spelling TEXT,
  wall_ms INTEGER NOT NULL,
  PRIMARY KEY (message_id, gateway_id))`,
    'CREATE INDEX sms_submissions_gateway ON sms_submissions (gateway_id)',
    'CREATE INDEX sms_submissions_time ON sms_submissions (wall_ms)',
    `CREATE TABLE sms_unmatched_receipts (
  id TEXT NOT NULL PRIMARY KEY,
  gateway_id TEXT NOT NULL,
  status TEXT NOT NULL,
  number_hashes TEXT NOT NULL DEFAULT '[]',
  wall_ms INTEGER NOT NULL,
  due_wall_ms INTEGER NOT NULL DEFAULT 0)`,
    'CREATE INDEX sms_unmatched_receipts_due ON sms_unmatched_receipts (due_wall_ms)',
    `CREATE TRIGGER sms_receipts_added AFTER INSERT ON sms_receipts ${FORWARD}`,
    `CREATE TRIGGER sms_receipts_changed AFTER UPDATE ON sms_receipts ${FORWARD}`,
    'CREATE INDEX sms_messages_author ON sms_messages (author_id, created_wall_ms) WHERE author_id IS NOT NULL',
    ...trackChanges('sms_messages'),
    ...trackChanges('sms_parts'),
    ...trackChanges('sms_unmatched_receipts'),
  ],
  tables: {
    sms_messages: {
      content: { authority: 'encrypted' },
      retention: { expire: [{ days: 180, after: 'created_wall_ms' }] },
      merge: {
        order: 203,
        since: 'MAX(created_wall_ms, expires_wall_ms) >= ?',
        rank: OUTBOX_RANK,
        version: [],
      },
      restore: 'records',
      beforeRestore:
        "UPDATE sms_messages SET state = 'unknown', problem = 'restored from a backup' WHERE state IN ('waiting', 'sending')",
      encrypted: ['sms_messages.sealed'],
      hashes: { columns: ['number_hash'], fields: ['sms_messages.sealed'], property: 'number' },
    },
    sms_receipts: {
      content: 'data',
      retention: { expire: [{ days: 7, after: 'wall_ms' }] },
      merge: 'ignore',
      restore: 'never',
      encrypted: [],
    },
    sms_parts: {
      content: { authority: 'encrypted' },
      retention: 'bounded',
      merge: 'ignore',
      restore: 'never',
      encrypted: ['sms_messages.sealed'],
    },
    sms_opt_outs: {
      content: 'data',
      retention: {
        forever: {
          en: 'An opt-out applies until the patient reverses it.',
          zh: '退订在患者撤销之前持续有效。',
        },
      },
      merge: { order: 103, since: ALWAYS, version: ['wall_ms', 'is_opted_out'] },
      restore: 'records',
      encrypted: ['sms_messages.sealed'],
      hashes: {
        columns: ['number_hash'],
        fields: ['sms_messages.sealed'],
        property: 'number',
        version: 'wall_ms',
      },
    },
    sms_submissions: {
      content: 'data',
      retention: { expire: [{ days: 7, after: 'wall_ms' }] },
      merge: { order: 204, since: 'wall_ms >= ?', rank: 'status IS NOT NULL', version: [] },
      restore: 'never',
      encrypted: [],
    },
    sms_unmatched_receipts: {
      content: 'data',
      retention: { expire: [{ days: 7, after: 'wall_ms' }] },
      merge: { order: 205, since: 'wall_ms >= ?', version: [] },
      restore: 'never',
      encrypted: [],
    },
  },
});
