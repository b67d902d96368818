/** The migrations that release 1.1 added, as it ran them. Never change them. */
import { trackChanges } from '#cluster/store/changes.js';
import type { Migrations } from '#cluster/store/table-rules.js';

export const TO_1_1: Migrations = {
  36: [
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
  ],
  37: [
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
    `INSERT INTO sms_submissions (message_id, gateway_id, status, wall_ms)
  SELECT id, ltrim(r.gateway_id, '0'), r.status, claimed_wall_ms FROM sms_receipts r JOIN sms_messages ON id = r.message_id WHERE state = 'sent'`,
    `CREATE TRIGGER sms_receipts_added AFTER INSERT ON sms_receipts BEGIN
  INSERT INTO sms_submissions (message_id, gateway_id, status, wall_ms)
  SELECT id, ltrim(NEW.gateway_id, '0'), NEW.status, claimed_wall_ms FROM sms_messages WHERE id = NEW.message_id ON CONFLICT DO UPDATE SET status = excluded.status;
  INSERT INTO sms_unmatched_receipts (id, gateway_id, status, wall_ms)
    SELECT NEW.gateway_id, ltrim(NEW.gateway_id, '0'), NEW.status, NEW.wall_ms WHERE NEW.message_id IS NULL
    ON CONFLICT DO NOTHING; END`,
    `CREATE TRIGGER sms_receipts_changed AFTER UPDATE ON sms_receipts BEGIN
  INSERT INTO sms_submissions (message_id, gateway_id, status, wall_ms)
  SELECT id, ltrim(NEW.gateway_id, '0'), NEW.status, claimed_wall_ms FROM sms_messages WHERE id = NEW.message_id ON CONFLICT DO UPDATE SET status = excluded.status;
  INSERT INTO sms_unmatched_receipts (id, gateway_id, status, wall_ms)
    SELECT NEW.gateway_id, ltrim(NEW.gateway_id, '0'), NEW.status, NEW.wall_ms WHERE NEW.message_id IS NULL
    ON CONFLICT DO NOTHING; END`,
  ],
  38: [
    `CREATE TABLE site_merges (
  epoch INTEGER NOT NULL,
  node_id TEXT NOT NULL,
  promoted_wall_ms INTEGER NOT NULL,
  state TEXT NOT NULL DEFAULT 'pending',
  PRIMARY KEY (epoch, node_id)
)`,
    "CREATE INDEX campaign_recipients_held ON campaign_recipients (result) WHERE result = 'held'",
  ],
  39: [
    'ALTER TABLE voicemail_grants ADD COLUMN approved_by TEXT',
    'ALTER TABLE voicemail_grants ADD COLUMN legacy_listeners TEXT',
    `UPDATE voicemail_grants SET legacy_listeners = (SELECT json_group_array(account_id) FROM accounts
    WHERE account_id <> json_extract(statement, '$.requesterId')
      AND department IN (SELECT value FROM json_each(accounts.json, '$.departments'))
      AND EXISTS (SELECT 1 FROM json_each(accounts.json, '$.roles') WHERE value IN ('agent', 'supervisor', 'dutyManager')))`,
  ],
  40: [
    `CREATE TABLE his_conflicts (
  ref TEXT NOT NULL,
  patient_ref TEXT NOT NULL,
  fields TEXT NOT NULL,
  event_wall_ms INTEGER NOT NULL,
  changed_wall_ms INTEGER NOT NULL,
  PRIMARY KEY (ref, changed_wall_ms))`,
    'CREATE TABLE his_removals (ref TEXT NOT NULL PRIMARY KEY, person TEXT, wall_ms INTEGER NOT NULL)',
    'CREATE INDEX his_removals_time ON his_removals (wall_ms)',
    `CREATE TABLE his_review_parts (
  id TEXT NOT NULL,
  position INTEGER NOT NULL,
  wall_ms INTEGER NOT NULL,
  sealed TEXT NOT NULL,
  PRIMARY KEY (id, position))`,
    `CREATE TRIGGER his_reviews_closed AFTER UPDATE OF sealed ON his_reviews WHEN NEW.sealed IS NULL
  BEGIN DELETE FROM his_review_parts WHERE id = NEW.id; END`,
    'ALTER TABLE site_merges ADD COLUMN is_released INTEGER NOT NULL DEFAULT 0',
  ],
  41: [
    'ALTER TABLE his_identity_checks ADD COLUMN level TEXT',
    'ALTER TABLE his_identity_checks ADD COLUMN claimed_ref TEXT',
    'ALTER TABLE his_identity_checks ADD COLUMN code_wall_ms INTEGER',
    'ALTER TABLE his_identity_checks ADD COLUMN code_guesses INTEGER NOT NULL DEFAULT 0',
    'ALTER TABLE his_identity_checks ADD COLUMN code_request TEXT',
  ],
  42: [
    `CREATE TABLE sealed_rows (
  seq INTEGER PRIMARY KEY AUTOINCREMENT,
  table_name TEXT NOT NULL,
  row_id TEXT NOT NULL,
  body TEXT NOT NULL,
  seal TEXT NOT NULL UNIQUE
)`,
    'CREATE INDEX sealed_rows_row ON sealed_rows (table_name, row_id)',
    "CREATE INDEX operations_started ON operations (iif(json_valid(record), record ->> 'startedWallMs', NULL))",
    'ALTER TABLE panel_nodes ADD COLUMN signature TEXT',
    `CREATE TABLE phone_approvals (
  mac TEXT NOT NULL PRIMARY KEY,
  address TEXT NOT NULL,
  key_id TEXT NOT NULL,
  until_wall_ms INTEGER NOT NULL
)`,
  ],
  43: [
    'CREATE TABLE change_revisions (topic TEXT NOT NULL PRIMARY KEY, revision INTEGER NOT NULL DEFAULT 0) WITHOUT ROWID',
    ...trackChanges('approvals'),
    ...trackChanges('audit_entries'),
    ...trackChanges('audit_inbox'),
    ...trackChanges('backup_keys'),
    ...trackChanges('backup_settings'),
    ...trackChanges('call_patients'),
    ...trackChanges('calls'),
    ...trackChanges('campaign_recipients'),
    ...trackChanges('campaigns'),
    ...trackChanges('config_versions'),
    ...trackChanges('consent_documents'),
    ...trackChanges('conversations'),
    ...trackChanges('course_attempts'),
    ...trackChanges('courses'),
    ...trackChanges('crypto_profile'),
    ...trackChanges('drill_schedules'),
    ...trackChanges('his_conflicts'),
    ...trackChanges('his_identity_checks'),
    ...trackChanges('his_outbox'),
    ...trackChanges('his_patients'),
    ...trackChanges('his_reviews'),
    ...trackChanges('licences'),
    ...trackChanges('operations'),
    ...trackChanges('outbound_calls'),
    ...trackChanges('qualification_overrides'),
    ...trackChanges('qualification_settings'),
    ...trackChanges('report_periods'),
    ...trackChanges('report_schedules'),
    ...trackChanges('risk_events'),
    ...trackChanges('risk_packs'),
    ...trackChanges('risk_settings'),
    ...trackChanges('sharing_partners'),
    ...trackChanges('sip_login_failures'),
    ...trackChanges('sms_messages'),
    ...trackChanges('sms_parts'),
    ...trackChanges('sms_unmatched_receipts'),
    ...trackChanges('surges'),
    ...trackChanges('survey_links'),
    ...trackChanges('survey_responses'),
    ...trackChanges('ticket_attachments'),
    ...trackChanges('tickets'),
    ...trackChanges('voicemail_grants'),
  ],
  44: [
    `CREATE TABLE triage_cases (
  id TEXT NOT NULL PRIMARY KEY,
  contact_id TEXT NOT NULL,
  kind TEXT NOT NULL,
  channel TEXT NOT NULL,
  department TEXT NOT NULL,
  wall_ms INTEGER NOT NULL,
  reviewed_wall_ms INTEGER NOT NULL DEFAULT 0,
  text TEXT)`,
    `CREATE TABLE triage_examples (
  id TEXT NOT NULL PRIMARY KEY,
  verdict TEXT NOT NULL,
  category TEXT NOT NULL,
  changed_wall_ms INTEGER NOT NULL,
  text TEXT)`,
    `CREATE TABLE triage_versions (
  id TEXT NOT NULL PRIMARY KEY,
  version INTEGER NOT NULL,
  approved_by TEXT NOT NULL,
  wall_ms INTEGER NOT NULL,
  rules TEXT NOT NULL,
  examples TEXT NOT NULL)`,
    ...trackChanges('triage_versions'),
  ],
  45: [
    'ALTER TABLE conversations ADD COLUMN suspicion TEXT',
    'ALTER TABLE conversations ADD COLUMN answer_due_wall_ms INTEGER',
  ],
  46: [
    'CREATE TABLE open_voicemails (call_id TEXT NOT NULL PRIMARY KEY) WITHOUT ROWID',
    `INSERT OR IGNORE INTO open_voicemails
  SELECT call_id FROM call_steps message INDEXED BY call_steps_voicemail WHERE message.kind = 'voicemailStarted'
  AND NOT EXISTS (SELECT 1 FROM call_steps WHERE call_id = message.call_id AND kind = 'voicemailHandled')`,
    `CREATE TRIGGER voicemail_left AFTER INSERT ON call_steps WHEN NEW.kind = 'voicemailStarted'
  AND NOT EXISTS (SELECT 1 FROM call_steps WHERE call_id = NEW.call_id AND kind = 'voicemailHandled')
  BEGIN INSERT INTO open_voicemails VALUES (NEW.call_id) ON CONFLICT DO NOTHING; END`,
    `CREATE TRIGGER voicemail_handled AFTER INSERT ON call_steps WHEN NEW.kind = 'voicemailHandled'
  BEGIN DELETE FROM open_voicemails WHERE call_id = NEW.call_id; END`,
    `CREATE TRIGGER voicemail_deleted AFTER DELETE ON call_steps WHEN OLD.kind = 'voicemailStarted'
  BEGIN DELETE FROM open_voicemails WHERE call_id = OLD.call_id; END`,
  ],
  47: [
    `CREATE INDEX tickets_unclosed ON tickets
  (status, created_wall_ms, department, type, priority, assignee, response_due_wall_ms, resolution_due_wall_ms)
  WHERE status <> 'closed'`,
  ],
  48: [
    "CREATE INDEX approvals_kind ON approvals (CASE WHEN json_valid(json) THEN json_extract(json, '$.kind') END)",
  ],
  49: [
    'DROP INDEX calls_opened',
    'CREATE INDEX calls_opened ON calls (opened_wall_ms, call_id, number_hashes)',
    'CREATE TABLE clock_guard (id INTEGER PRIMARY KEY CHECK (id = 1), wall_ms INTEGER NOT NULL)',
    ...trackChanges('clock_guard'),
    `CREATE TABLE reminder_answers (
  id TEXT NOT NULL PRIMARY KEY,
  state TEXT NOT NULL,
  write_id TEXT,
  wall_ms INTEGER NOT NULL,
  changed_wall_ms INTEGER NOT NULL,
  sealed TEXT NOT NULL)`,
    "CREATE INDEX reminder_answers_open ON reminder_answers (wall_ms) WHERE state <> 'done'",
    ...trackChanges('reminder_answers'),
    `CREATE TABLE attendance_days (
  day TEXT NOT NULL,
  is_reminded INTEGER NOT NULL,
  appointments INTEGER NOT NULL,
  no_shows INTEGER NOT NULL,
  wall_ms INTEGER NOT NULL,
  PRIMARY KEY (day, is_reminded))`,
    'CREATE TABLE backup_target (target_id TEXT NOT NULL PRIMARY KEY, sealed TEXT NOT NULL)',
    'CREATE TABLE backup_schedule (name TEXT NOT NULL PRIMARY KEY, schedule TEXT NOT NULL, since_wall_ms INTEGER NOT NULL)',
    `INSERT INTO backup_schedule SELECT name, value -> 'schedule', CAST(value ->> 'sinceWallMs' AS INTEGER)
  FROM backup_settings WHERE name = 'schedule'`,
    'CREATE TABLE backup_progress (name TEXT NOT NULL PRIMARY KEY, value TEXT NOT NULL)',
    `CREATE TABLE backup_retries (
  call_id TEXT NOT NULL PRIMARY KEY,
  state TEXT NOT NULL,
  since_wall_ms INTEGER NOT NULL,
  due_wall_ms INTEGER NOT NULL
)`,
    'CREATE INDEX backup_retries_due ON backup_retries (due_wall_ms)',
    ...trackChanges('backup_schedule'),
    ...trackChanges('backup_target'),
    ...trackChanges('backup_progress'),
    'CREATE TABLE storage_samples (node TEXT NOT NULL, day TEXT NOT NULL, json TEXT NOT NULL, PRIMARY KEY (node, day))',
    `CREATE TABLE counted_contacts (
  id TEXT NOT NULL PRIMARY KEY,
  number_hash TEXT NOT NULL,
  patient_ref TEXT,
  wall_ms INTEGER NOT NULL,
  sealed TEXT NOT NULL)`,
    'CREATE INDEX counted_contacts_number ON counted_contacts (number_hash)',
    'CREATE INDEX counted_contacts_patient ON counted_contacts (patient_ref)',
    'CREATE INDEX counted_contacts_time ON counted_contacts (wall_ms)',
    `CREATE TABLE archive_files (
  sha256 TEXT NOT NULL PRIMARY KEY,
  stored_wall_ms INTEGER,
  manifest TEXT NOT NULL,
  signature TEXT NOT NULL)`,
    'CREATE INDEX archive_files_stored ON archive_files (stored_wall_ms)',
    'CREATE TABLE archive_batch (batch_id TEXT NOT NULL, record BLOB NOT NULL, content TEXT NOT NULL)',
    'CREATE TABLE archive_pauses (series TEXT NOT NULL PRIMARY KEY, until_wall_ms INTEGER NOT NULL)',
    'CREATE TABLE archive_keys (key_id TEXT NOT NULL PRIMARY KEY, sealed TEXT NOT NULL)',
    ...trackChanges('archive_files'),
    ...trackChanges('archive_keys'),
    ...trackChanges('archive_pauses'),
    'CREATE INDEX key_destruction_calls_call ON key_destruction_calls (call_id)',
    'CREATE INDEX consent_documents_created ON consent_documents (created_wall_ms)',
    `CREATE TABLE bookings (
  id TEXT NOT NULL PRIMARY KEY,
  day TEXT NOT NULL,
  channel TEXT NOT NULL,
  is_move INTEGER NOT NULL,
  wall_ms INTEGER NOT NULL)`,
    'CREATE INDEX bookings_day ON bookings (day, channel, is_move)',
    'CREATE INDEX bookings_time ON bookings (wall_ms)',
    `CREATE TABLE desk_identity_checks (
  id TEXT NOT NULL PRIMARY KEY,
  call_id TEXT NOT NULL,
  account_id TEXT NOT NULL,
  patient_ref TEXT,
  method TEXT,
  is_relative INTEGER NOT NULL,
  wall_ms INTEGER NOT NULL)`,
    'CREATE INDEX desk_identity_checks_call ON desk_identity_checks (call_id)',
    'CREATE INDEX desk_identity_checks_time ON desk_identity_checks (wall_ms)',
    `CREATE TABLE follow_up_plans (
  id TEXT NOT NULL PRIMARY KEY,
  revision INTEGER NOT NULL,
  draft TEXT NOT NULL,
  version_id TEXT,
  enrols_since_wall_ms INTEGER,
  changed_wall_ms INTEGER NOT NULL)`,
    `CREATE TABLE follow_up_versions (
  id TEXT NOT NULL PRIMARY KEY,
  plan_id TEXT NOT NULL,
  version INTEGER NOT NULL,
  content TEXT NOT NULL,
  approved_by TEXT NOT NULL,
  wall_ms INTEGER NOT NULL)`,
    `CREATE TABLE follow_up_enrolments (
  id TEXT NOT NULL PRIMARY KEY,
  plan_id TEXT NOT NULL,
  version_id TEXT NOT NULL,
  department TEXT NOT NULL,
  patient_ref TEXT NOT NULL,
  day TEXT NOT NULL,
  end_reason TEXT,
  is_final INTEGER NOT NULL DEFAULT 0,
  created_wall_ms INTEGER NOT NULL,
  ends_wall_ms INTEGER NOT NULL,
  changed_wall_ms INTEGER NOT NULL)`,
    'CREATE INDEX follow_up_enrolments_patient ON follow_up_enrolments (patient_ref)',
    'CREATE INDEX follow_up_enrolments_plan ON follow_up_enrolments (plan_id, day)',
    'CREATE INDEX follow_up_enrolments_day ON follow_up_enrolments (day)',
    'CREATE INDEX follow_up_enrolments_end ON follow_up_enrolments (ends_wall_ms, plan_id, end_reason)',
    `CREATE TABLE follow_up_contacts (
  id TEXT NOT NULL PRIMARY KEY,
  enrolment_id TEXT NOT NULL,
  day INTEGER NOT NULL,
  revision INTEGER NOT NULL DEFAULT 0,
  state TEXT NOT NULL DEFAULT 'scheduled',
  step INTEGER NOT NULL DEFAULT 0,
  channel TEXT,
  problem TEXT,
  delivery_id TEXT,
  token_hash TEXT,
  failures INTEGER NOT NULL DEFAULT 0,
  session_hash TEXT,
  session_until_wall_ms INTEGER NOT NULL DEFAULT 0,
  agent TEXT,
  agent_attempts INTEGER NOT NULL DEFAULT 0,
  agent_failures INTEGER NOT NULL DEFAULT 0,
  agent_due_wall_ms INTEGER,
  answer_count INTEGER NOT NULL DEFAULT 0,
  answered_wall_ms INTEGER,
  ticket_id TEXT,
  write_id TEXT,
  opens_wall_ms INTEGER NOT NULL,
  expires_wall_ms INTEGER NOT NULL,
  due_wall_ms INTEGER,
  changed_wall_ms INTEGER NOT NULL,
  sealed TEXT)`,
    'CREATE INDEX follow_up_contacts_enrolment ON follow_up_contacts (enrolment_id, state, answer_count)',
    'CREATE INDEX follow_up_contacts_expiry ON follow_up_contacts (expires_wall_ms)',
    'CREATE INDEX follow_up_contacts_due ON follow_up_contacts (due_wall_ms) WHERE due_wall_ms IS NOT NULL',
    'CREATE INDEX follow_up_contacts_token ON follow_up_contacts (token_hash) WHERE token_hash IS NOT NULL',
    'CREATE INDEX follow_up_contacts_delivery ON follow_up_contacts (delivery_id) WHERE delivery_id IS NOT NULL',
    'CREATE INDEX follow_up_contacts_agent ON follow_up_contacts (agent) WHERE agent IS NOT NULL',
    'CREATE INDEX follow_up_contacts_calls ON follow_up_contacts (agent_due_wall_ms) WHERE agent_due_wall_ms IS NOT NULL',
    `CREATE TABLE follow_up_checks (
  kind TEXT NOT NULL,
  key TEXT NOT NULL,
  wall_ms INTEGER NOT NULL,
  PRIMARY KEY (kind, key, wall_ms))`,
    `CREATE TRIGGER follow_up_encounter_insert AFTER INSERT ON his_items
  WHEN NEW.kind = 'encounter' AND EXISTS (SELECT 1 FROM follow_up_versions) AND (NEW.fields ->> 'isLive' IS NOT NULL OR EXISTS (SELECT 1 FROM follow_up_enrolments WHERE patient_ref IN
    (SELECT (SELECT COALESCE(merged_into, ref) FROM his_patients WHERE ref = NEW.patient_ref) UNION ALL SELECT ref FROM his_patients WHERE merged_into = (SELECT COALESCE(merged_into, ref) FROM his_patients WHERE ref = NEW.patient_ref))))
  BEGIN INSERT INTO follow_up_checks VALUES ('patient', NEW.patient_ref, NEW.changed_wall_ms) ON CONFLICT DO NOTHING; END`,
    `CREATE TRIGGER follow_up_opt_out_insert AFTER INSERT ON sms_opt_outs
  WHEN NEW.is_opted_out AND EXISTS (SELECT 1 FROM follow_up_versions) BEGIN INSERT INTO follow_up_checks VALUES ('number', NEW.number_hash, NEW.wall_ms) ON CONFLICT DO NOTHING; END`,
    `CREATE TRIGGER follow_up_encounter_update AFTER UPDATE ON his_items
  WHEN NEW.kind = 'encounter' AND EXISTS (SELECT 1 FROM follow_up_versions) AND (NEW.fields ->> 'isLive' IS NOT NULL OR EXISTS (SELECT 1 FROM follow_up_enrolments WHERE patient_ref IN
    (SELECT (SELECT COALESCE(merged_into, ref) FROM his_patients WHERE ref = NEW.patient_ref) UNION ALL SELECT ref FROM his_patients WHERE merged_into = (SELECT COALESCE(merged_into, ref) FROM his_patients WHERE ref = NEW.patient_ref))))
  BEGIN INSERT INTO follow_up_checks VALUES ('patient', NEW.patient_ref, NEW.changed_wall_ms) ON CONFLICT DO NOTHING; END`,
    `CREATE TRIGGER follow_up_opt_out_update AFTER UPDATE ON sms_opt_outs
  WHEN NEW.is_opted_out AND EXISTS (SELECT 1 FROM follow_up_versions) BEGIN INSERT INTO follow_up_checks VALUES ('number', NEW.number_hash, NEW.wall_ms) ON CONFLICT DO NOTHING; END`,
    `CREATE TRIGGER follow_up_patient_update AFTER UPDATE OF fields, merged_into ON his_patients
  WHEN EXISTS (SELECT 1 FROM follow_up_versions) AND (NEW.merged_into IS NOT OLD.merged_into OR EXISTS (SELECT 1 FROM follow_up_enrolments WHERE patient_ref IN
    (SELECT COALESCE(NEW.merged_into, NEW.ref) UNION ALL SELECT ref FROM his_patients WHERE merged_into = COALESCE(NEW.merged_into, NEW.ref))))
  BEGIN INSERT INTO follow_up_checks VALUES ('patient', NEW.ref, NEW.changed_wall_ms) ON CONFLICT DO NOTHING; END`,
    `CREATE TRIGGER follow_up_enrolment_insert AFTER INSERT ON follow_up_enrolments
  BEGIN INSERT INTO follow_up_checks VALUES ('patient', NEW.patient_ref, NEW.changed_wall_ms) ON CONFLICT DO NOTHING; END`,
    ...trackChanges('follow_up_checks'),
    ...trackChanges('follow_up_contacts'),
  ],
};
