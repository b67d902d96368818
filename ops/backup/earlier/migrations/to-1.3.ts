/** The migrations that release 1.3 added, as it ran them. Never change them. */
import { trackChanges } from '#cluster/store/changes.js';
import type { Migrations } from '#cluster/store/table-rules.js';

export const TO_1_3: Migrations = {
  60: [
    'CREATE TABLE write_receipts (seq INTEGER NOT NULL PRIMARY KEY, id TEXT NOT NULL UNIQUE)',
    `CREATE TRIGGER write_receipts_added AFTER INSERT ON write_receipts BEGIN
        DELETE FROM write_receipts WHERE seq <= NEW.seq - 20000; END`,
  ],
  61: [
    `CREATE TABLE emergencies (
  id TEXT NOT NULL PRIMARY KEY,
  channel TEXT NOT NULL,
  reason TEXT NOT NULL,
  department TEXT NOT NULL,
  contact_id TEXT,
  count INTEGER NOT NULL DEFAULT 1,
  owner TEXT,
  outcome TEXT,
  created_wall_ms INTEGER NOT NULL,
  changed_wall_ms INTEGER NOT NULL,
  taken_wall_ms INTEGER,
  closed_wall_ms INTEGER,
  invite_hash TEXT,
  phone_hash TEXT,
  phone TEXT,
  text TEXT,
  note TEXT)`,
    'CREATE INDEX emergencies_open ON emergencies (contact_id, reason) WHERE outcome IS NULL',
    'CREATE INDEX emergencies_phone ON emergencies (phone_hash) WHERE outcome IS NULL',
    'CREATE INDEX emergencies_closed ON emergencies (closed_wall_ms)',
    'CREATE INDEX emergencies_invite ON emergencies (invite_hash)',
    ...trackChanges('emergencies'),
  ],
  62: [
    `CREATE TABLE refresh_tokens (
  subject TEXT NOT NULL PRIMARY KEY,
  token TEXT NOT NULL,
  used_by TEXT NOT NULL,
  used_wall_ms INTEGER NOT NULL
)`,
  ],
  63: [
    `CREATE TABLE code_requests (
  id TEXT NOT NULL PRIMARY KEY,
  channel TEXT NOT NULL,
  source_key TEXT NOT NULL,
  number_key TEXT NOT NULL,
  wall_ms INTEGER NOT NULL,
  phone_key TEXT,
  is_decoy INTEGER NOT NULL DEFAULT 0,
  code_id TEXT,
  used_by TEXT,
  sealed TEXT)`,
    'CREATE INDEX code_requests_time ON code_requests (wall_ms)',
    'CREATE INDEX code_requests_used ON code_requests (channel, wall_ms) WHERE used_by = id',
    'CREATE INDEX code_requests_source ON code_requests (source_key, wall_ms)',
    'CREATE INDEX code_requests_phone ON code_requests (phone_key, wall_ms)',
    `CREATE TABLE phone_bookings (
  id TEXT NOT NULL PRIMARY KEY,
  phone_key TEXT NOT NULL,
  patient_ref TEXT NOT NULL,
  start_wall_ms INTEGER NOT NULL,
  is_cancelled INTEGER NOT NULL DEFAULT 0,
  wall_ms INTEGER NOT NULL)`,
    'CREATE INDEX phone_bookings_phone ON phone_bookings (phone_key)',
    'CREATE INDEX phone_bookings_start ON phone_bookings (start_wall_ms)',
    'ALTER TABLE his_identity_checks ADD COLUMN source_key TEXT',
    'CREATE INDEX his_identity_checks_source ON his_identity_checks (source_key)',
  ],
  64: [
    `CREATE TABLE sip_traces (
  trace_id TEXT NOT NULL,
  part_id TEXT NOT NULL,
  wall_ms INTEGER NOT NULL,
  pool TEXT NOT NULL,
  end_byte INTEGER NOT NULL,
  part TEXT NOT NULL,
  PRIMARY KEY (trace_id, part_id))`,
    'CREATE INDEX sip_traces_pool ON sip_traces (pool, end_byte)',
    'CREATE INDEX sip_traces_time ON sip_traces (wall_ms)',
  ],
  65: [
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
  ],
  66: [
    `CREATE TABLE report_links (
  token_hash TEXT NOT NULL PRIMARY KEY,
  expires_wall_ms INTEGER NOT NULL,
  sealed TEXT NOT NULL)`,
  ],
  67: [
    `CREATE TABLE refused_calls (
  wall_ms INTEGER NOT NULL,
  call_id TEXT NOT NULL,
  invite_key TEXT NOT NULL,
  trunk TEXT NOT NULL,
  department TEXT NOT NULL,
  PRIMARY KEY (wall_ms, call_id)) WITHOUT ROWID`,
    `CREATE TRIGGER report_refusal_added AFTER INSERT ON refused_calls BEGIN
  INSERT INTO report_periods (start_wall_ms) SELECT DISTINCT new.wall_ms - new.wall_ms % 900000 WHERE true
    ON CONFLICT DO UPDATE SET changes = changes + 1; UPDATE report_periods SET changes = changes + 1
    WHERE start_wall_ms IN ((new.wall_ms + -120000) / 900000 * 900000, (new.wall_ms + 120000) / 900000 * 900000) AND start_wall_ms <> (new.wall_ms + 0) / 900000 * 900000; END`,
    `CREATE TRIGGER report_attempt_added AFTER INSERT ON call_steps WHEN new.kind = 'opened' BEGIN
  UPDATE report_periods SET changes = changes + 1
    WHERE start_wall_ms IN ((new.wall_ms + -120000) / 900000 * 900000, (new.wall_ms + 120000) / 900000 * 900000) AND start_wall_ms <> (new.wall_ms + 0) / 900000 * 900000; END`,
    `CREATE TRIGGER report_attempt_ended AFTER UPDATE ON calls WHEN new.ended_wall_ms IS NOT NULL BEGIN
  UPDATE report_periods SET changes = changes + 1
    WHERE start_wall_ms IN ((new.opened_wall_ms + -120000) / 900000 * 900000, (new.opened_wall_ms + 120000) / 900000 * 900000) AND start_wall_ms <> (new.opened_wall_ms + 0) / 900000 * 900000; END`,
    'ALTER TABLE report_days ADD COLUMN incoming INTEGER NOT NULL DEFAULT 0',
    'ALTER TABLE report_days ADD COLUMN calls_answered INTEGER NOT NULL DEFAULT 0',
    'ALTER TABLE report_days ADD COLUMN calls_self_served INTEGER NOT NULL DEFAULT 0',
    'ALTER TABLE report_days ADD COLUMN calls_callback INTEGER NOT NULL DEFAULT 0',
    'ALTER TABLE report_days ADD COLUMN calls_left_queue INTEGER NOT NULL DEFAULT 0',
    'ALTER TABLE report_days ADD COLUMN calls_left_ivr INTEGER NOT NULL DEFAULT 0',
    'ALTER TABLE report_days ADD COLUMN calls_ended_in_ivr INTEGER NOT NULL DEFAULT 0',
    'ALTER TABLE report_days ADD COLUMN calls_after_hours INTEGER NOT NULL DEFAULT 0',
    'ALTER TABLE report_days ADD COLUMN calls_unanswered INTEGER NOT NULL DEFAULT 0',
    'ALTER TABLE report_days ADD COLUMN calls_refused INTEGER NOT NULL DEFAULT 0',
    'ALTER TABLE report_days ADD COLUMN calls_failed INTEGER NOT NULL DEFAULT 0',
    'ALTER TABLE report_days ADD COLUMN rows_without_outcomes INTEGER NOT NULL DEFAULT 1',
  ],
  68: [
    `CREATE TABLE standing_grants (
  grant_id TEXT NOT NULL PRIMARY KEY,
  role TEXT NOT NULL,
  access TEXT NOT NULL,
  requested_by TEXT NOT NULL,
  approved_by TEXT NOT NULL,
  expires_wall_ms INTEGER NOT NULL,
  revoked_wall_ms INTEGER
)`,
  ],
};
