/**
 * The tables of the HIS integration (appliance/business/patients/his). A `ref`, `key`, `digest` or `target` is a keyed hash.
 * `sealed` and `result` are encrypted, and `fields` is a JSON object of encrypted values.
 */
import { DAY_MS } from '../../base/durations.js';
import { trackChanges } from '../changes.js';
import { OUTBOX_RANK } from '../outbox-rank.js';
import { ALWAYS, defineTables } from '../table-rules.js';

const keysOf = (row: 'OLD' | 'NEW'): string => `SELECT value FROM json_each(${row}.fields, '$.phoneKeys')
  UNION SELECT value FROM json_each(${row}.fields, '$.idKeys')`;
const ADD_KEYS = `INSERT INTO his_lookup (key, ref) SELECT value, NEW.ref FROM (${keysOf('NEW')});`;

export const HIS_TABLES = defineTables({
  baseline: [
    `CREATE TABLE his_patients (
  ref TEXT NOT NULL PRIMARY KEY,
  fields TEXT NOT NULL,
  event_wall_ms INTEGER NOT NULL,
  changed_wall_ms INTEGER NOT NULL,
  synced TEXT NOT NULL DEFAULT '{}',
  merged_into TEXT,
  merged_wall_ms INTEGER NOT NULL DEFAULT 0)`,
    'CREATE INDEX his_patients_merged ON his_patients (merged_into) WHERE merged_into IS NOT NULL',
    // Triggers maintain this table, so it also follows the rows that a restore or a failback writes.
    'CREATE TABLE his_lookup (key TEXT NOT NULL, ref TEXT NOT NULL, PRIMARY KEY (key, ref)) WITHOUT ROWID',
    `CREATE TRIGGER his_patients_added AFTER INSERT ON his_patients BEGIN ${ADD_KEYS} END`,
    `CREATE TRIGGER his_patients_changed AFTER UPDATE OF fields ON his_patients BEGIN
  DELETE FROM his_lookup WHERE ref = OLD.ref AND key IN (${keysOf('OLD')}); ${ADD_KEYS} END`,
    `CREATE TABLE his_items (
  ref TEXT NOT NULL PRIMARY KEY,
  patient_ref TEXT NOT NULL,
  kind TEXT NOT NULL,
  day INTEGER,
  fields TEXT NOT NULL,
  event_wall_ms INTEGER NOT NULL,
  changed_wall_ms INTEGER NOT NULL)`,
    'CREATE INDEX his_items_patient ON his_items (patient_ref, kind, day)',
    'CREATE INDEX his_items_changed ON his_items (changed_wall_ms)',
    `CREATE TABLE his_messages (
  id INTEGER PRIMARY KEY,
  digest TEXT NOT NULL UNIQUE,
  interface_id TEXT NOT NULL,
  node_id TEXT NOT NULL,
  wall_ms INTEGER NOT NULL,
  direction TEXT NOT NULL,
  type TEXT NOT NULL,
  outcome TEXT NOT NULL,
  duration_ms INTEGER,
  sealed TEXT NOT NULL)`,
    'CREATE INDEX his_messages_time ON his_messages (wall_ms)',
    // `claimed_ref` is the patient whose details were entered. It becomes `patient_ref` once the check has a `level`.
    // `code_request` is the key of the request that used the code. `source_key` is whom a failed check is charged to: the
    // caller ID, or the holder of the number, who has entered its code.
    `CREATE TABLE his_identity_checks (
  id TEXT NOT NULL PRIMARY KEY,
  call_id TEXT NOT NULL,
  number_key TEXT NOT NULL,
  wall_ms INTEGER NOT NULL,
  outcome TEXT NOT NULL,
  is_failure INTEGER NOT NULL,
  patient_ref TEXT,
  level TEXT,
  claimed_ref TEXT,
  code_wall_ms INTEGER,
  code_guesses INTEGER NOT NULL DEFAULT 0,
  code_request TEXT,
  proof TEXT,
  source_key TEXT)`,
    'CREATE INDEX his_identity_checks_call ON his_identity_checks (call_id)',
    'CREATE INDEX his_identity_checks_number ON his_identity_checks (number_key)',
    'CREATE INDEX his_identity_checks_time ON his_identity_checks (wall_ms)',
    `CREATE TABLE his_outbox (
  id TEXT NOT NULL PRIMARY KEY,
  interface_id TEXT NOT NULL,
  kind TEXT NOT NULL,
  call_id TEXT NOT NULL,
  target TEXT NOT NULL,
  state TEXT NOT NULL,
  claim TEXT NOT NULL,
  attempts INTEGER NOT NULL,
  created_wall_ms INTEGER NOT NULL,
  due_wall_ms INTEGER NOT NULL,
  failure TEXT,
  problem TEXT,
  sealed TEXT NOT NULL,
  result TEXT)`,
    'CREATE INDEX his_outbox_state ON his_outbox (state, due_wall_ms)',
    'CREATE INDEX his_outbox_target ON his_outbox (target)',
    'CREATE INDEX his_outbox_call ON his_outbox (call_id)',
    // The ID is the message's digest. A closed entry keeps its row without `sealed`, so that a restore does not reopen it.
    `CREATE TABLE his_reviews (
  id TEXT NOT NULL PRIMARY KEY,
  interface_id TEXT NOT NULL,
  type TEXT NOT NULL,
  reason TEXT NOT NULL,
  problem TEXT NOT NULL,
  can_replay INTEGER NOT NULL,
  wall_ms INTEGER NOT NULL,
  changed_wall_ms INTEGER NOT NULL,
  sealed TEXT)`,
    'CREATE INDEX his_reviews_open ON his_reviews (reason, wall_ms) WHERE sealed IS NOT NULL',
    'CREATE INDEX his_reviews_time ON his_reviews (wall_ms)',
    `CREATE TABLE his_input_counts (
  interface_id TEXT NOT NULL,
  day INTEGER NOT NULL,
  kind TEXT NOT NULL,
  name TEXT NOT NULL,
  count INTEGER NOT NULL,
  wall_ms INTEGER NOT NULL,
  PRIMARY KEY (interface_id, day, kind, name))`,
    // The old site's versions of patients and items, from a DR merge until the business process has joined them.
    `CREATE TABLE his_conflicts (
  ref TEXT NOT NULL,
  patient_ref TEXT NOT NULL,
  fields TEXT NOT NULL,
  event_wall_ms INTEGER NOT NULL,
  changed_wall_ms INTEGER NOT NULL,
  PRIMARY KEY (ref, changed_wall_ms))`,
    // What a merge or a restore must not bring back: an item, or a card that was given to another `person` (a keyed hash).
    'CREATE TABLE his_removals (ref TEXT NOT NULL PRIMARY KEY, person TEXT, wall_ms INTEGER NOT NULL)',
    'CREATE INDEX his_removals_time ON his_removals (wall_ms)',
    // The rest of a refused message that is too large for one Raft entry.
    `CREATE TABLE his_review_parts (
  id TEXT NOT NULL,
  position INTEGER NOT NULL,
  wall_ms INTEGER NOT NULL,
  sealed TEXT NOT NULL,
  PRIMARY KEY (id, position))`,
    `CREATE TRIGGER his_reviews_closed AFTER UPDATE OF sealed ON his_reviews WHEN NEW.sealed IS NULL
  BEGIN DELETE FROM his_review_parts WHERE id = NEW.id; END`,
    // The changes of a polled feed before `wall_ms` are in the index.
    'CREATE TABLE his_cursors (feed TEXT NOT NULL PRIMARY KEY, wall_ms INTEGER NOT NULL)',
    // The acknowledged messages that wait to be indexed (docs/adr/0104).
    `CREATE TABLE his_queue (
  position INTEGER PRIMARY KEY,
  interface_id TEXT NOT NULL,
  wall_ms INTEGER NOT NULL,
  sealed TEXT NOT NULL)`,
    // Counting the rows then reads none of the messages.
    'CREATE INDEX his_queue_interface ON his_queue (interface_id, wall_ms)',
    'CREATE TABLE his_queue_cursors (location TEXT NOT NULL PRIMARY KEY, last_position INTEGER NOT NULL, proof TEXT)',
    // Unused, but the previous release's backups and merges read it.
    'CREATE TABLE open_adoption (id INTEGER PRIMARY KEY)',
    // The version of each patient or item that a poll has last stored, and perhaps a later one that waits for a decision.
    `CREATE TABLE his_polled (
  ref TEXT NOT NULL PRIMARY KEY,
  feed TEXT NOT NULL,
  day TEXT NOT NULL,
  digest TEXT NOT NULL,
  generation TEXT NOT NULL,
  wall_ms INTEGER NOT NULL,
  hold_kind TEXT,
  hold_digest TEXT,
  hold_wall_ms INTEGER,
  decision TEXT)`,
    'CREATE INDEX his_polled_day ON his_polled (day, feed, digest)',
    'CREATE INDEX his_polled_held ON his_polled (feed, day) WHERE hold_kind IS NOT NULL',
    // The next poll then stores the item again, if the HIS still has it.
    'CREATE TRIGGER his_items_deleted AFTER DELETE ON his_items BEGIN DELETE FROM his_polled WHERE ref = OLD.ref; END',
    `CREATE TABLE his_polls (
  feed TEXT NOT NULL PRIMARY KEY,
  mapping TEXT NOT NULL,
  generation TEXT NOT NULL,
  is_first INTEGER NOT NULL,
  problem TEXT)`,
    `CREATE TABLE his_poll_lease (
  id INTEGER PRIMARY KEY,
  owner TEXT NOT NULL,
  node_id TEXT NOT NULL,
  until_wall_ms INTEGER NOT NULL)`,
    ...trackChanges('his_queue'),
    ...trackChanges('his_conflicts'),
    ...trackChanges('his_identity_checks'),
    ...trackChanges('his_outbox'),
    ...trackChanges('his_patients'),
    ...trackChanges('his_reviews'),
  ],
  migrations: {
    69: [
      // Files for the patient index, from their upload until a week after their last change (docs/adr/0149).
      `CREATE TABLE his_files (
  id TEXT NOT NULL PRIMARY KEY,
  state TEXT NOT NULL,
  revision INTEGER NOT NULL,
  expires_wall_ms INTEGER NOT NULL,
  sealed TEXT NOT NULL)`,
      // `lists` names the kinds of change and of problem that the part has.
      `CREATE TABLE his_file_parts (
  file_id TEXT NOT NULL,
  position INTEGER NOT NULL,
  bytes INTEGER NOT NULL,
  lists TEXT NOT NULL,
  sealed TEXT NOT NULL,
  PRIMARY KEY (file_id, position))`,
      ...trackChanges('his_files'),
    ],
    71: [
      // A polled appointment's interface and ID, which stay when its patient changes (docs/adr/0154). Only release 1.3 uses
      // the columns of a hold.
      'ALTER TABLE his_polled ADD COLUMN record_key TEXT',
      'CREATE INDEX his_polled_key ON his_polled (record_key) WHERE record_key IS NOT NULL',
    ],
  },
  tables: {
    // A restore or a failback must not bring back a file that has been discarded, or store an approved one again.
    his_files: {
      content: { authority: 'encrypted' },
      retention: {
        expire: [{ where: 'expires_wall_ms <= ?1' }],
        note: {
          en: '7 days after the last change of a loaded file.',
          zh: '导入的文件最后一次变动 7 天后删除。',
        },
      },
      merge: 'ignore',
      restore: 'never',
      encrypted: ['his_files.sealed'],
    },
    his_file_parts: {
      content: { authority: 'encrypted' },
      retention: {
        expire: [{ where: "file_id NOT IN (SELECT id FROM his_files WHERE state <> 'discarded')" }],
        note: {
          en: 'Until the records are stored, or their file is discarded or expires. At most 256 MiB.',
          zh: '保留至记录写入索引，或文件被丢弃、过期。最多 256 MiB。',
        },
      },
      merge: 'ignore',
      restore: 'never',
      encrypted: ['his_file_parts.sealed'],
    },
    his_patients: {
      content: { authority: 'encrypted' },
      retention: {
        forever: {
          en: 'One card for each patient. Archived records name it, and it holds deaths and requests not to be contacted.',
          zh: '每位患者一张档案卡；归档记录引用该卡，卡中还记有死亡和拒绝联系的信息。',
        },
      },
      merge: {
        order: 118,
        since: 'changed_wall_ms >= ?',
        version: ['event_wall_ms'],
        separate: ['merged_wall_ms', 'merged_into'],
        isJoined: () => true,
      },
      restore: 'records',
      encrypted: ['his_patients.fields'],
    },
    his_lookup: {
      content: 'data',
      retention: {
        custom: { en: 'As long as the patient’s card has the value.', zh: '保留至患者档案卡中不再有该值。' },
      },
      merge: 'ignore',
      restore: 'never',
      encrypted: [],
    },
    his_items: {
      content: 'data',
      retention: {
        expire: [
          { days: 400, after: 'changed_wall_ms', where: `(COALESCE(day, 0) + 1) * ${String(DAY_MS)} <= ?1` },
        ],
        note: { en: 'Not before the date of the appointment or result.', zh: '不早于预约或结果本身的日期。' },
      },
      merge: {
        order: 119,
        since: 'changed_wall_ms >= ?',
        version: ['event_wall_ms'],
        isJoined: ({ kind }) => kind !== 'holder',
        pageRows: 100,
      },
      restore: 'records',
      encrypted: ['his_items.fields'],
    },
    his_messages: {
      content: 'data',
      retention: {
        expire: [
          { where: 'id <= (SELECT MAX(id) FROM his_messages) - 50000' },
          { days: 7, after: 'wall_ms' },
        ],
        note: { en: 'At most 50,000 messages.', zh: '最多保留 50,000 条。' },
      },
      merge: 'ignore',
      restore: 'never',
      encrypted: ['his_messages.sealed'],
    },
    his_queue: {
      content: { authority: 'encrypted' },
      retention: {
        custom: {
          en: 'Until the message is indexed or in the review list, normally for a second. At most 5,000 messages.',
          zh: '保留至消息写入索引或进入待核对列表，通常约 1 秒。最多 5,000 条。',
        },
      },
      // After the cards and the removals, against which the messages are then checked.
      merge: { order: 122, since: ALWAYS, pageRows: 10, version: [] },
      restore: 'records',
      encrypted: ['his_queue.sealed'],
    },
    his_queue_cursors: {
      content: { authority: 'proven' },
      retention: 'bounded',
      merge: 'ignore',
      restore: 'never',
      encrypted: ['row.proof'],
      proof: { columns: ['location', 'last_position'] },
    },
    open_adoption: {
      content: 'data',
      retention: 'bounded',
      merge: 'ignore',
      restore: 'never',
      encrypted: [],
    },
    his_identity_checks: {
      content: { authority: 'proven' },
      retention: { expire: [{ days: 7, after: 'wall_ms' }] },
      merge: 'ignore',
      restore: 'never',
      encrypted: ['row.proof'],
      proof: { columns: ['id', 'call_id', 'claimed_ref', 'level'], where: 'claimed_ref IS NOT NULL' },
    },
    his_outbox: {
      content: { authority: 'encrypted' },
      retention: {
        expire: [{ days: 30, after: 'due_wall_ms', where: "state IN ('done', 'failed', 'discarded')" }],
        note: { en: 'Only finished writes.', zh: '仅删除已结束的写入。' },
      },
      merge: { order: 200, since: 'MAX(created_wall_ms, due_wall_ms) >= ?', rank: OUTBOX_RANK, version: [] },
      restore: 'records',
      // The HIS may have received these since, so only an operator may send them again.
      beforeRestore:
        "UPDATE his_outbox SET state = 'unknown', problem = 'restored from a backup' WHERE state IN ('waiting', 'sending')",
      encrypted: ['his_outbox.sealed'],
    },
    his_reviews: {
      content: 'data',
      retention: {
        expire: [
          { days: 90, after: 'wall_ms' },
          {
            where: `rowid IN (SELECT rowid FROM his_reviews WHERE sealed IS NOT NULL AND reason IN ('invalid', 'unsupported')
              ORDER BY reason, wall_ms DESC LIMIT -1 OFFSET 10000)`,
          },
        ],
        note: {
          en: 'At most 10,000 invalid or unsupported messages.',
          zh: '无效或不支持的消息最多保留 10,000 条。',
        },
      },
      merge: { order: 317, since: 'changed_wall_ms >= ?', version: ['changed_wall_ms'], pageRows: 10 },
      restore: 'records',
      encrypted: ['his_reviews.sealed'],
    },
    his_input_counts: {
      content: 'data',
      retention: { expire: [{ days: 30, after: 'wall_ms' }] },
      merge: { order: 318, since: 'wall_ms >= ?', version: ['count'] },
      restore: 'records',
      encrypted: [],
    },
    his_cursors: {
      content: 'data',
      retention: 'bounded',
      // Each site has read on from the same point, and the merge joins what they have stored.
      merge: { order: 334, since: ALWAYS, version: ['wall_ms'] },
      restore: 'records',
      // Patients may have been told of a change after the backup was made.
      beforeRestore: "DELETE FROM his_cursors WHERE feed = 'baseline'",
      afterLoss: "INSERT OR REPLACE INTO his_cursors (feed, wall_ms) VALUES ('restored', ?1)",
      encrypted: [],
    },
    his_polled: {
      content: 'data',
      retention: { expire: [{ days: 35, after: 'day', isDate: true }] },
      // These rows let a poll notice what the HIS has deleted since the other site or the backup saw it.
      merge: { order: 336, since: 'wall_ms >= ?', version: [] },
      restore: 'records',
      encrypted: [],
    },
    his_polls: {
      content: 'data',
      retention: 'bounded',
      merge: 'ignore',
      restore: 'never',
      // A poll may have run before the backup's records were added. It must compare those with the HIS too.
      afterLoss: 'DELETE FROM his_polls',
      encrypted: [],
    },
    his_poll_lease: {
      content: 'data',
      retention: 'bounded',
      merge: 'ignore',
      restore: 'never',
      encrypted: [],
    },
    his_conflicts: {
      content: 'data',
      retention: 'bounded',
      merge: { order: 120, since: ALWAYS, pageRows: 100, version: [] },
      restore: 'records',
      encrypted: ['his_patients.fields', 'his_items.fields'],
    },
    his_removals: {
      content: 'data',
      retention: {
        expire: [{ days: 400, after: 'wall_ms', where: 'person IS NULL' }],
        note: {
          en: 'The note that a card was given to another person stays.',
          zh: '档案卡改属他人的记录保留。',
        },
      },
      merge: { order: 121, since: 'wall_ms >= ?', version: [] },
      restore: 'records',
      encrypted: [],
    },
    his_review_parts: {
      content: 'data',
      retention: {
        expire: [
          // The parts are written before their entry.
          {
            days: 1,
            after: 'wall_ms',
            where: 'id NOT IN (SELECT id FROM his_reviews WHERE sealed IS NOT NULL)',
          },
        ],
        note: { en: 'Only once the entry in the review list is closed.', zh: '仅在待核对条目关闭后删除。' },
      },
      merge: { order: 319, since: 'wall_ms >= ?', pageRows: 2, version: [] },
      restore: 'records',
      encrypted: ['his_reviews.sealed'],
    },
  },
});
