/** The tables of reminders and broadcasts (appliance/business/channels/campaigns). `sealed` holds the number and the variables. */
import { trackChanges } from '../changes.js';
import { valuesOf } from '../compare-rows.js';
import type { Row, Statement } from '../store-port.js';
import { ALWAYS, defineTables } from '../table-rules.js';

const count = (row: 'OLD' | 'NEW', step: string): string => `INSERT INTO campaign_counts
  VALUES (${row}.campaign_id, ${row}.channel, ${row}.state, COALESCE(${row}.result, ''), ${step})
  ON CONFLICT DO UPDATE SET count = count + excluded.count;`;
const NEWS =
  'UPDATE campaign_recipients SET news = NEW.state, problem = NEW.problem, revision = revision + 1';

/** Orders the versions of a recipient. One that has only been enrolled knows less than a held one. */
const RECIPIENT_RANK = `CASE
  WHEN state = 'waiting' AND revision = 0 THEN -1
  WHEN state IN ('waiting', 'queued') OR result = 'held' THEN attempts * 4 + CASE
    WHEN news NOT IN ('expired', 'cancelled') THEN 3 WHEN state = 'queued' THEN 2 ELSE state = 'waiting' END
  WHEN state = 'cancelled' OR (state = 'failed' AND attempts = 0) THEN 1000
  WHEN state = 'unknown' THEN iif(result = 'noReceipt', 1003, 1001)
  WHEN state = 'sent' THEN 1002
  WHEN state = 'failed' THEN 1004
  ELSE 1005 END`;

/** Stops what this site has queued for a recipient whom the other site has contacted, and keeps the revision rising. */
function planRecipient(row: Row, known: Row | undefined, usual: readonly Statement[]): readonly Statement[] {
  if (known === undefined || usual.length === 0) return usual;
  const cancel = (outbox: string): Statement => [
    `UPDATE ${outbox} SET state = 'cancelled' WHERE +state = 'waiting' AND id IS NOT ?
      AND id = (SELECT delivery_id FROM campaign_recipients WHERE id = ? AND (${RECIPIENT_RANK}) < ?)`,
    ...valuesOf(row, ['delivery_id', 'id', 'merge_rank']),
  ];
  const raise = 'UPDATE campaign_recipients SET revision = MAX(revision, ?) + 1 WHERE id = ?';
  return [
    cancel('sms_messages'),
    cancel('outbound_calls'),
    ...usual,
    [raise, ...valuesOf(known, ['revision', 'id'])],
  ];
}

export const CAMPAIGNS_TABLES = defineTables({
  baseline: [
    `CREATE TABLE campaigns (
  id TEXT NOT NULL PRIMARY KEY,
  kind TEXT NOT NULL,
  state TEXT NOT NULL,
  settings TEXT NOT NULL,
  selection TEXT,
  created_by TEXT NOT NULL,
  approved_by TEXT,
  created_wall_ms INTEGER NOT NULL,
  changed_wall_ms INTEGER NOT NULL,
  started_wall_ms INTEGER,
  ends_wall_ms INTEGER,
  proof TEXT)`,
    'CREATE INDEX campaigns_state ON campaigns (state)',
    // One row for each recipient and channel. `news` is a state of the SMS or call that has not been processed yet.
    `CREATE TABLE campaign_recipients (
  id TEXT NOT NULL PRIMARY KEY,
  campaign_id TEXT NOT NULL,
  channel TEXT NOT NULL,
  state TEXT NOT NULL,
  result TEXT,
  revision INTEGER NOT NULL DEFAULT 0,
  attempts INTEGER NOT NULL DEFAULT 0,
  number_hash TEXT NOT NULL,
  patient_ref TEXT,
  delivery_id TEXT,
  news TEXT,
  problem TEXT,
  pressed_key TEXT,
  call_id TEXT,
  agent TEXT,
  write_id TEXT,
  due_wall_ms INTEGER NOT NULL,
  expires_wall_ms INTEGER,
  changed_wall_ms INTEGER NOT NULL,
  sealed TEXT NOT NULL)`,
    'CREATE INDEX campaign_recipients_campaign ON campaign_recipients (campaign_id)',
    'CREATE INDEX campaign_recipients_due ON campaign_recipients (state, campaign_id, channel, due_wall_ms)',
    'CREATE INDEX campaign_recipients_changed ON campaign_recipients (changed_wall_ms)',
    'CREATE INDEX campaign_recipients_delivery ON campaign_recipients (delivery_id) WHERE delivery_id IS NOT NULL',
    'CREATE INDEX campaign_recipients_news ON campaign_recipients (news) WHERE news IS NOT NULL',
    'CREATE INDEX campaign_recipients_patient ON campaign_recipients (patient_ref) WHERE patient_ref IS NOT NULL',
    "CREATE INDEX campaign_recipients_expiry ON campaign_recipients (state, expires_wall_ms) WHERE state = 'waiting'",
    "CREATE INDEX campaign_recipients_held ON campaign_recipients (result) WHERE result = 'held'",
    `CREATE TRIGGER campaign_sms_news AFTER UPDATE OF state ON sms_messages
  WHEN NEW.state NOT IN ('waiting', 'sending') BEGIN ${NEWS} WHERE delivery_id = NEW.id; END`,
    `CREATE TRIGGER campaign_call_news AFTER UPDATE OF state ON outbound_calls
  WHEN NEW.state NOT IN ('waiting', 'calling')
  BEGIN ${NEWS}, pressed_key = NEW.pressed_key, call_id = NEW.call_id WHERE delivery_id = NEW.id; END`,
    // Triggers maintain this table, so it also follows the rows that a restore or a failback writes.
    `CREATE TABLE campaign_counts (
  campaign_id TEXT NOT NULL,
  channel TEXT NOT NULL,
  state TEXT NOT NULL,
  result TEXT NOT NULL,
  count INTEGER NOT NULL,
  PRIMARY KEY (campaign_id, channel, state, result))`,
    `CREATE TRIGGER campaign_recipients_added AFTER INSERT ON campaign_recipients BEGIN ${count('NEW', '1')} END`,
    `CREATE TRIGGER campaign_recipients_updated AFTER UPDATE OF state, result ON campaign_recipients
  BEGIN ${count('OLD', '-1')} ${count('NEW', '1')} END`,
    `CREATE TRIGGER campaign_recipients_deleted AFTER DELETE ON campaign_recipients BEGIN ${count('OLD', '-1')} END`,
    "CREATE INDEX his_items_appointments ON his_items (day) WHERE kind = 'appointment'",
    // What a reply by SMS has asked for (replies/answer-rows.ts). `write_id` is that of a cancellation in his_outbox.
    `CREATE TABLE reminder_answers (
  id TEXT NOT NULL PRIMARY KEY,
  state TEXT NOT NULL,
  write_id TEXT,
  wall_ms INTEGER NOT NULL,
  changed_wall_ms INTEGER NOT NULL,
  sealed TEXT NOT NULL)`,
    "CREATE INDEX reminder_answers_open ON reminder_answers (wall_ms) WHERE state <> 'done'",
    // Counts by the hospital's day (appliance/business/channels/attendance). No column describes a patient.
    `CREATE TABLE attendance_days (
  day TEXT NOT NULL,
  is_reminded INTEGER NOT NULL,
  appointments INTEGER NOT NULL,
  no_shows INTEGER NOT NULL,
  wall_ms INTEGER NOT NULL,
  PRIMARY KEY (day, is_reminded))`,
    ...trackChanges('reminder_answers'),
    ...trackChanges('campaign_recipients'),
    ...trackChanges('campaigns'),
  ],
  migrations: {
    83: [
      // A JSON array of the IDs of the accounts that have edited the draft.
      "ALTER TABLE campaigns ADD COLUMN editors TEXT NOT NULL DEFAULT '[]'",
    ],
  },
  tables: {
    campaign_recipients: {
      content: { authority: 'encrypted' },
      retention: {
        expire: [{ days: 180, after: 'changed_wall_ms', where: "+state <> 'waiting'" }],
        note: { en: 'Not while the recipient is waiting.', zh: '等待中的对象不删除。' },
      },
      // The recipients come first. A campaign that only the old site has started would otherwise contact them again.
      merge: {
        order: 201,
        since: "(changed_wall_ms >= ? OR result = 'held')",
        version: ['changed_wall_ms'],
        rank: RECIPIENT_RANK,
        plan: planRecipient,
      },
      restore: 'records',
      // A reminder that is not due yet cannot have gone out since the backup.
      beforeRestore: `UPDATE campaign_recipients SET news = NULL, delivery_id = NULL, state = 'unknown', result = 'noOutcome',
    problem = 'restored from a backup' WHERE state IN ('queued', 'sent') OR result = 'held' OR (state = 'waiting'
      AND (due_wall_ms <= ?1 OR campaign_id NOT IN (SELECT id FROM campaigns WHERE kind IN ('appointment', 'followUp'))))`,
      encrypted: ['campaign_recipients.sealed'],
      hashes: {
        columns: ['number_hash'],
        fields: ['campaign_recipients.sealed'],
        property: 'number',
      },
    },
    campaigns: {
      content: { authority: 'proven' },
      retention: {
        expire: [
          {
            days: 180,
            after: 'changed_wall_ms',
            where: `state IN ('stopped', 'finished')
              AND NOT EXISTS (SELECT 1 FROM campaign_counts WHERE campaign_id = campaigns.id AND count > 0)`,
          },
        ],
        note: {
          en: 'Only ended campaigns whose recipients are gone.',
          zh: '仅删除已结束且对象已清理的任务。',
        },
      },
      merge: { order: 202, since: ALWAYS, version: ['changed_wall_ms'] },
      restore: 'records',
      beforeRestore: `UPDATE campaigns SET state = iif(kind IN ('list', 'broadcast'), 'stopped', iif(state = 'running', 'paused', state))
    WHERE state NOT IN ('stopped', 'finished')`,
      encrypted: ['row.proof'],
      proof: { columns: ['id', 'settings'] },
    },
    reminder_answers: {
      content: 'data',
      retention: { expire: [{ days: 7, after: 'wall_ms' }] },
      merge: { order: 210, since: 'changed_wall_ms >= ?', version: ['changed_wall_ms'] },
      // The recipient keeps the answer. An old request must not change an appointment now.
      restore: 'never',
      encrypted: ['reminder_answers.sealed'],
    },
    attendance_days: {
      content: 'data',
      retention: { expire: [{ days: 800, after: 'wall_ms' }] },
      merge: { order: 365, since: 'wall_ms >= ?', version: ['wall_ms'] },
      restore: 'records',
      encrypted: [],
    },
    campaign_counts: {
      content: 'data',
      retention: {
        expire: [{ where: 'campaign_id NOT IN (SELECT id FROM campaigns) AND count = 0' }],
        note: { en: 'With the campaign.', zh: '随任务一并删除。' },
      },
      merge: 'ignore',
      restore: 'never',
      encrypted: [],
    },
  },
});
