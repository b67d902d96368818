/** The migrations that release 1.2 added, as it ran them. Never change them. */
import { trackChanges } from '#cluster/store/changes.js';
import type { Migrations } from '#cluster/store/table-rules.js';

export const TO_1_2: Migrations = {
  50: [
    `CREATE TRIGGER follow_up_opt_in_insert AFTER INSERT ON sms_opt_outs
  WHEN NOT NEW.is_opted_out AND EXISTS (SELECT 1 FROM follow_up_versions) BEGIN INSERT INTO follow_up_checks VALUES ('number', NEW.number_hash, NEW.wall_ms) ON CONFLICT DO NOTHING; END`,
    `CREATE TRIGGER follow_up_opt_in_update AFTER UPDATE ON sms_opt_outs
  WHEN NOT NEW.is_opted_out AND EXISTS (SELECT 1 FROM follow_up_versions) BEGIN INSERT INTO follow_up_checks VALUES ('number', NEW.number_hash, NEW.wall_ms) ON CONFLICT DO NOTHING; END`,
    "ALTER TABLE follow_up_plans ADD COLUMN authors TEXT NOT NULL DEFAULT '[]'",
    `CREATE TRIGGER follow_up_clinic_map AFTER UPDATE OF is_active ON config_versions
  WHEN NEW.kind = 'clinic-map' AND NEW.is_active AND EXISTS (SELECT 1 FROM follow_up_versions) BEGIN
  INSERT INTO follow_up_checks SELECT 'patient', patient_ref, NEW.created_wall_ms FROM (
    SELECT patient_ref FROM follow_up_enrolments WHERE ends_wall_ms > NEW.created_wall_ms
    UNION SELECT patient_ref FROM his_items WHERE changed_wall_ms > NEW.created_wall_ms - 86400000 AND +kind = 'encounter')
  WHERE true ON CONFLICT DO NOTHING; END`,
  ],
  51: [
    'CREATE TABLE active_settings (kind TEXT NOT NULL PRIMARY KEY, sequence INTEGER NOT NULL, sealed TEXT NOT NULL)',
    'ALTER TABLE campaigns ADD COLUMN proof TEXT',
    'ALTER TABLE config_versions ADD COLUMN proof TEXT',
    'ALTER TABLE consent_links ADD COLUMN proof TEXT',
    'ALTER TABLE desk_identity_checks ADD COLUMN proof TEXT',
    'ALTER TABLE follow_up_contacts ADD COLUMN proof TEXT',
    'ALTER TABLE follow_up_versions ADD COLUMN proof TEXT',
    'ALTER TABLE his_identity_checks ADD COLUMN proof TEXT',
    'ALTER TABLE report_schedules ADD COLUMN proof TEXT',
  ],
  52: ['CREATE TABLE his_cursors (feed TEXT NOT NULL PRIMARY KEY, wall_ms INTEGER NOT NULL)'],
  53: [
    'ALTER TABLE sms_messages ADD COLUMN author_id TEXT',
    'CREATE INDEX sms_messages_author ON sms_messages (author_id, created_wall_ms) WHERE author_id IS NOT NULL',
  ],
  54: [
    `CREATE TABLE recording_codecs (
  retention_class TEXT NOT NULL PRIMARY KEY,
  codec TEXT NOT NULL,
  changed_wall_ms INTEGER NOT NULL
)`,
    `INSERT INTO recording_codecs
  SELECT column1, IIF(EXISTS (SELECT 1 FROM panel_nodes), 'g711', 'opus'), 0
  FROM (VALUES ('emergency'), ('outpatient'), ('inpatient'))`,
    ...trackChanges('recording_codecs'),
  ],
  55: [...trackChanges('seat_logins')],
  56: [
    `CREATE TABLE his_queue (
  position INTEGER PRIMARY KEY,
  interface_id TEXT NOT NULL,
  wall_ms INTEGER NOT NULL,
  sealed TEXT NOT NULL)`,
    'CREATE INDEX his_queue_interface ON his_queue (interface_id, wall_ms)',
    ...trackChanges('his_queue'),
    'CREATE TABLE his_queue_cursors (location TEXT NOT NULL PRIMARY KEY, last_position INTEGER NOT NULL, proof TEXT)',
    'CREATE TABLE open_adoption (id INTEGER PRIMARY KEY)',
  ],
  57: [
    "ALTER TABLE article_versions ADD COLUMN spoken TEXT NOT NULL DEFAULT ''",
    "ALTER TABLE article_versions ADD COLUMN examples TEXT NOT NULL DEFAULT ''",
  ],
  58: [
    `CREATE TABLE assistant_facts (
  contact_id TEXT NOT NULL PRIMARY KEY,
  wall_ms INTEGER NOT NULL,
  facts TEXT NOT NULL)`,
    'CREATE INDEX assistant_facts_wall ON assistant_facts (wall_ms)',
  ],
  59: [
    `CREATE TABLE assistant_contacts (
  contact_key TEXT NOT NULL PRIMARY KEY,
  day TEXT NOT NULL,
  channel TEXT NOT NULL,
  outcome TEXT NOT NULL,
  step TEXT NOT NULL,
  specialty TEXT NOT NULL,
  changed_wall_ms INTEGER NOT NULL)`,
    `CREATE TABLE assistant_counts (
  day TEXT NOT NULL,
  channel TEXT NOT NULL,
  measure TEXT NOT NULL,
  value TEXT NOT NULL,
  contacts INTEGER NOT NULL,
  PRIMARY KEY (day, channel, measure, value))`,
    `CREATE TABLE unanswered_questions (
  contact_key TEXT NOT NULL,
  question_key TEXT NOT NULL,
  asked_wall_ms INTEGER NOT NULL,
  kind TEXT NOT NULL,
  department TEXT,
  is_closed INTEGER NOT NULL DEFAULT 0,
  text TEXT NOT NULL,
  PRIMARY KEY (contact_key, question_key))`,
    'CREATE INDEX unanswered_questions_asked ON unanswered_questions (asked_wall_ms)',
  ],
};
