/** The migrations that release 1.0 added, as it ran them. Never change them. */
import type { Migrations } from '#cluster/store/table-rules.js';

export const TO_1_0: Migrations = {
  5: [
    `CREATE TABLE recording_parts (
  part_id TEXT NOT NULL PRIMARY KEY,
  call_id TEXT NOT NULL,
  node TEXT NOT NULL,
  retention_class TEXT NOT NULL,
  started_wall_ms INTEGER NOT NULL,
  ended_wall_ms INTEGER NOT NULL,
  duration_ms INTEGER NOT NULL,
  bytes INTEGER NOT NULL,
  manifest_sha256 TEXT NOT NULL
)`,
    'CREATE INDEX recording_parts_call ON recording_parts (call_id)',
    'CREATE INDEX recording_parts_started ON recording_parts (started_wall_ms)',
    `CREATE TABLE recording_copies (
  part_id TEXT NOT NULL,
  holder TEXT NOT NULL,
  PRIMARY KEY (part_id, holder)
) WITHOUT ROWID`,
    `CREATE TABLE recording_keys (
  part_id TEXT NOT NULL,
  vault_id TEXT NOT NULL,
  fingerprint TEXT NOT NULL,
  PRIMARY KEY (part_id, vault_id)
) WITHOUT ROWID`,
    'CREATE INDEX recording_keys_fingerprint ON recording_keys (fingerprint)',
  ],
  6: [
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
    `CREATE TABLE rewrapped_calls (
  call_id TEXT NOT NULL PRIMARY KEY,
  is_overdue INTEGER NOT NULL,
  is_confirmed INTEGER NOT NULL
) WITHOUT ROWID`,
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
  7: [
    `CREATE TABLE audit_entries (
  log_id TEXT NOT NULL,
  idx INTEGER NOT NULL,
  entry TEXT NOT NULL,
  seal TEXT NOT NULL,
  entry_id TEXT AS (json_extract(entry, '$.entryId')),
  wall_ms INTEGER AS (json_extract(entry, '$.wallMs')),
  actor TEXT AS (json_extract(entry, '$.actor')),
  action TEXT AS (json_extract(entry, '$.action')),
  subject TEXT AS (json_extract(entry, '$.subject')),
  outcome TEXT AS (json_extract(entry, '$.outcome')),
  PRIMARY KEY (log_id, idx)
) STRICT, WITHOUT ROWID`,
    'CREATE INDEX audit_entries_id ON audit_entries (entry_id)',
    'CREATE INDEX audit_entries_time ON audit_entries (wall_ms)',
    'CREATE INDEX audit_entries_actor ON audit_entries (actor, wall_ms)',
    'CREATE INDEX audit_entries_action ON audit_entries (action, wall_ms)',
    'CREATE INDEX audit_entries_subject ON audit_entries (subject, wall_ms)',
    `CREATE TABLE audit_heads (
  log_id TEXT NOT NULL,
  size INTEGER NOT NULL,
  root_hash TEXT NOT NULL,
  cosignatures INTEGER NOT NULL,
  head TEXT NOT NULL
) STRICT`,
    'CREATE INDEX audit_heads_size ON audit_heads (log_id, size)',
    `CREATE TABLE audit_inbox (
  entry_id TEXT NOT NULL PRIMARY KEY,
  node TEXT NOT NULL,
  wall_ms INTEGER NOT NULL,
  actor TEXT NOT NULL,
  action TEXT NOT NULL,
  subject TEXT NOT NULL,
  outcome TEXT NOT NULL,
  detail TEXT NOT NULL
)`,
    'CREATE INDEX audit_inbox_time ON audit_inbox (wall_ms, entry_id)',
    'INSERT INTO audit_inbox SELECT * FROM panel_audit',
    'DELETE FROM panel_audit',
    `CREATE TRIGGER panel_audit_forward AFTER INSERT ON panel_audit BEGIN
  INSERT OR IGNORE INTO audit_inbox SELECT * FROM panel_audit;
  DELETE FROM panel_audit;
END`,
  ],
  8: [
    `CREATE TABLE operations (
  operation_id TEXT NOT NULL PRIMARY KEY,
  kind TEXT NOT NULL,
  state TEXT NOT NULL,
  term INTEGER NOT NULL,
  revision INTEGER NOT NULL,
  record TEXT NOT NULL
)`,
    'CREATE INDEX operations_state ON operations (state)',
    `CREATE TABLE operation_reports (
  operation_id TEXT NOT NULL,
  format TEXT NOT NULL,
  base64 TEXT NOT NULL,
  PRIMARY KEY (operation_id, format)
)`,
    'CREATE TABLE drill_schedules (kind TEXT NOT NULL PRIMARY KEY, schedule TEXT NOT NULL, since_wall_ms INTEGER NOT NULL)',
    'CREATE TABLE drill_marker (id INTEGER NOT NULL PRIMARY KEY, marker TEXT NOT NULL)',
  ],
  9: [
    `CREATE TABLE seat_logins (
  seat_id TEXT NOT NULL PRIMARY KEY,
  generation INTEGER NOT NULL,
  revision INTEGER NOT NULL,
  agent_id TEXT,
  not_ready_reason TEXT
)`,
  ],
  10: [
    'ALTER TABLE calls ADD COLUMN number_hashes TEXT',
    'CREATE INDEX calls_in_clear ON calls (call_id) WHERE number_hashes IS NULL AND revision > 0',
    'CREATE INDEX call_steps_in_clear ON call_steps (call_id) WHERE instr(detail, \'"number":\') > 0 AND instr(detail, \'"number":"enc:\') = 0',
    "CREATE INDEX queue_entries_in_clear ON queue_entries (entry_id) WHERE substr(number, 1, 4) <> 'enc:'",
  ],
  11: [
    'CREATE TABLE alert_channels (channel_id TEXT NOT NULL PRIMARY KEY, body TEXT NOT NULL)',
    `CREATE TABLE alerts (
    alert_id TEXT NOT NULL PRIMARY KEY,
    raised_wall_ms INTEGER NOT NULL,
    severity TEXT NOT NULL,
    progress INTEGER NOT NULL,
    search_text TEXT NOT NULL,
    body TEXT NOT NULL
  )`,
    'CREATE INDEX alerts_by_time ON alerts (raised_wall_ms)',
    'CREATE TABLE replica_samples (node TEXT NOT NULL PRIMARY KEY, sample_id TEXT NOT NULL, content TEXT NOT NULL)',
    'CREATE TABLE replica_checks (ended_wall_ms INTEGER NOT NULL PRIMARY KEY, body TEXT NOT NULL)',
  ],
  12: [
    `CREATE TABLE backup_keys (
  key_id TEXT NOT NULL PRIMARY KEY,
  sealed TEXT NOT NULL,
  is_own INTEGER NOT NULL,
  created_wall_ms INTEGER NOT NULL,
  kit_wall_ms INTEGER
)`,
    'CREATE TABLE backup_settings (name TEXT NOT NULL PRIMARY KEY, value TEXT NOT NULL)',
  ],
  13: [
    `CREATE TABLE site_lease (
  id INTEGER PRIMARY KEY CHECK (id = 1),
  renewals INTEGER NOT NULL,
  phase TEXT NOT NULL,
  promotion_id TEXT NOT NULL,
  is_drill INTEGER NOT NULL
)`,
    "INSERT INTO site_lease VALUES (1, 0, 'waiting', '', 0)",
  ],
  14: [
    `CREATE TABLE provisioning_requests (
  mac TEXT NOT NULL,
  address TEXT NOT NULL,
  user_agent TEXT NOT NULL,
  seen_wall_ms INTEGER NOT NULL,
  is_served INTEGER NOT NULL DEFAULT 0,
  approved_key TEXT NOT NULL DEFAULT '',
  approved_until_wall_ms INTEGER NOT NULL DEFAULT 0,
  PRIMARY KEY (mac, address)
)`,
  ],
  15: ['CREATE TABLE failback_setting (id INTEGER NOT NULL PRIMARY KEY, after_minutes INTEGER)'],
  16: [
    "CREATE INDEX call_steps_voicemail ON call_steps (wall_ms) WHERE kind = 'voicemailStarted'",
    'CREATE INDEX queue_entries_call ON queue_entries (call_id)',
  ],
  17: [
    `CREATE TABLE his_patients (
  ref TEXT NOT NULL PRIMARY KEY,
  fields TEXT NOT NULL,
  event_wall_ms INTEGER NOT NULL,
  changed_wall_ms INTEGER NOT NULL,
  synced TEXT NOT NULL DEFAULT '{}',
  merged_into TEXT,
  merged_wall_ms INTEGER NOT NULL DEFAULT 0)`,
    'CREATE INDEX his_patients_merged ON his_patients (merged_into) WHERE merged_into IS NOT NULL',
    'CREATE TABLE his_lookup (key TEXT NOT NULL, ref TEXT NOT NULL, PRIMARY KEY (key, ref)) WITHOUT ROWID',
    `CREATE TRIGGER his_patients_added AFTER INSERT ON his_patients BEGIN INSERT INTO his_lookup (key, ref) SELECT value, NEW.ref FROM (SELECT value FROM json_each(NEW.fields, '$.phoneKeys')
  UNION SELECT value FROM json_each(NEW.fields, '$.idKeys')); END`,
    `CREATE TRIGGER his_patients_changed AFTER UPDATE OF fields ON his_patients BEGIN
  DELETE FROM his_lookup WHERE ref = OLD.ref AND key IN (SELECT value FROM json_each(OLD.fields, '$.phoneKeys')
  UNION SELECT value FROM json_each(OLD.fields, '$.idKeys')); INSERT INTO his_lookup (key, ref) SELECT value, NEW.ref FROM (SELECT value FROM json_each(NEW.fields, '$.phoneKeys')
  UNION SELECT value FROM json_each(NEW.fields, '$.idKeys')); END`,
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
    `CREATE TABLE his_identity_checks (
  id TEXT NOT NULL PRIMARY KEY,
  call_id TEXT NOT NULL,
  number_key TEXT NOT NULL,
  wall_ms INTEGER NOT NULL,
  outcome TEXT NOT NULL,
  is_failure INTEGER NOT NULL,
  patient_ref TEXT)`,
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
  ],
  18: ['CREATE TABLE flow_drafts (account_id TEXT NOT NULL PRIMARY KEY, json TEXT NOT NULL)'],
  19: [
    `CREATE TABLE call_patients (
  call_id TEXT NOT NULL PRIMARY KEY,
  patient_ref TEXT NOT NULL,
  wall_ms INTEGER NOT NULL
) WITHOUT ROWID`,
    'CREATE INDEX call_patients_patient ON call_patients (patient_ref)',
    `CREATE TABLE call_notes (
  note_id TEXT NOT NULL PRIMARY KEY,
  call_id TEXT NOT NULL,
  patient_ref TEXT NOT NULL,
  author TEXT NOT NULL,
  wall_ms INTEGER NOT NULL,
  text TEXT NOT NULL,
  outbox_id TEXT
)`,
    'CREATE INDEX call_notes_call ON call_notes (call_id)',
    'CREATE INDEX call_notes_patient ON call_notes (patient_ref)',
  ],
  20: [
    `CREATE TABLE department_settings (
  name TEXT NOT NULL,
  department TEXT NOT NULL,
  revision INTEGER NOT NULL,
  json TEXT NOT NULL,
  PRIMARY KEY (name, department)
)`,
    `CREATE TABLE quality_reviews (
  call_id TEXT NOT NULL PRIMARY KEY,
  call_wall_ms INTEGER NOT NULL,
  talked_ms INTEGER NOT NULL,
  agent TEXT NOT NULL,
  department TEXT NOT NULL,
  reviewer TEXT NOT NULL,
  state TEXT NOT NULL DEFAULT 'pending',
  revision INTEGER NOT NULL DEFAULT 0,
  pass_mark INTEGER NOT NULL,
  criteria TEXT NOT NULL,
  ratings TEXT NOT NULL DEFAULT '[]',
  score INTEGER,
  comment TEXT NOT NULL DEFAULT '',
  changed_wall_ms INTEGER NOT NULL
)`,
    'CREATE INDEX quality_reviews_state ON quality_reviews (state, call_wall_ms)',
  ],
  21: [
    `CREATE TABLE tickets (
  ticket_id TEXT NOT NULL PRIMARY KEY,
  number INTEGER NOT NULL,
  revision INTEGER NOT NULL DEFAULT 1,
  type TEXT NOT NULL,
  priority TEXT NOT NULL,
  status TEXT NOT NULL DEFAULT 'open',
  department TEXT NOT NULL,
  assignee TEXT,
  channel TEXT NOT NULL,
  contact_id TEXT,
  patient_ref TEXT,
  phone_hash TEXT,
  created_by TEXT NOT NULL,
  created_wall_ms INTEGER NOT NULL,
  changed_wall_ms INTEGER NOT NULL,
  response_due_wall_ms INTEGER NOT NULL,
  responded_wall_ms INTEGER,
  resolution_due_wall_ms INTEGER NOT NULL,
  resolved_wall_ms INTEGER,
  closed_wall_ms INTEGER,
  rating INTEGER,
  escalation INTEGER NOT NULL DEFAULT 0,
  escalated_wall_ms INTEGER,
  phone TEXT NOT NULL,
  subject TEXT NOT NULL,
  description TEXT NOT NULL)`,
    `CREATE INDEX tickets_list ON tickets
  (created_wall_ms, department, status, type, priority, assignee, response_due_wall_ms, resolution_due_wall_ms)`,
    'CREATE INDEX tickets_number ON tickets (number)',
    'CREATE INDEX tickets_contact ON tickets (contact_id)',
    'CREATE INDEX tickets_patient ON tickets (patient_ref)',
    'CREATE INDEX tickets_phone ON tickets (phone_hash)',
    "CREATE INDEX tickets_response ON tickets (response_due_wall_ms) WHERE status = 'open' AND escalation < 1",
    'CREATE INDEX tickets_resolution ON tickets (resolution_due_wall_ms) WHERE resolved_wall_ms IS NULL AND escalation < 2',
    'CREATE INDEX tickets_escalated ON tickets (escalated_wall_ms) WHERE escalated_wall_ms IS NOT NULL',
    "CREATE INDEX tickets_voicemail ON tickets (department, contact_id) WHERE channel = 'voicemail' AND resolved_wall_ms IS NULL",
    `CREATE TABLE ticket_events (
  ticket_id TEXT NOT NULL,
  event_id TEXT NOT NULL,
  wall_ms INTEGER NOT NULL,
  actor TEXT NOT NULL,
  kind TEXT NOT NULL,
  detail TEXT NOT NULL DEFAULT '{}',
  text TEXT,
  PRIMARY KEY (ticket_id, event_id))`,
    `CREATE TABLE ticket_attachments (
  sha256 TEXT NOT NULL PRIMARY KEY,
  ticket_id TEXT NOT NULL,
  bytes INTEGER NOT NULL,
  added_by TEXT NOT NULL,
  wall_ms INTEGER NOT NULL,
  removed_wall_ms INTEGER,
  sealed TEXT NOT NULL)`,
    'CREATE INDEX ticket_attachments_ticket ON ticket_attachments (ticket_id, removed_wall_ms)',
    `CREATE TABLE ticket_targets (
  priority TEXT NOT NULL PRIMARY KEY,
  response_minutes INTEGER NOT NULL,
  resolution_minutes INTEGER NOT NULL)`,
    `CREATE TABLE voicemail_grants (
  grant_id TEXT NOT NULL PRIMARY KEY,
  department TEXT NOT NULL,
  statement TEXT NOT NULL,
  approval TEXT NOT NULL,
  expires_wall_ms INTEGER NOT NULL,
  revoked_wall_ms INTEGER)`,
    'ALTER TABLE calls ADD COLUMN party_hash TEXT',
    'CREATE INDEX calls_party ON calls (party_hash, opened_wall_ms) WHERE party_hash IS NOT NULL',
  ],
  22: [
    `CREATE TABLE article_versions (
  version_id INTEGER NOT NULL PRIMARY KEY,
  article_id TEXT NOT NULL,
  number INTEGER NOT NULL,
  state TEXT NOT NULL,
  revision INTEGER NOT NULL,
  changed_wall_ms INTEGER NOT NULL,
  saved_wall_ms INTEGER NOT NULL,
  author TEXT NOT NULL,
  reviewer TEXT,
  expires_on TEXT,
  is_medication INTEGER NOT NULL,
  category TEXT NOT NULL,
  title TEXT NOT NULL,
  keywords TEXT NOT NULL,
  comment TEXT NOT NULL DEFAULT '',
  html TEXT NOT NULL,
  terms TEXT
)`,
    'CREATE INDEX article_versions_article ON article_versions (article_id, number)',
    'CREATE INDEX article_versions_state ON article_versions (state, changed_wall_ms, expires_on, category)',
    "CREATE VIRTUAL TABLE article_search USING fts5(title, body, title_pinyin, body_pinyin, initials, content='', tokenize='unicode61')",
    `CREATE TRIGGER article_search_insert AFTER INSERT ON article_versions BEGIN INSERT INTO article_search (rowid, title, body, title_pinyin, body_pinyin, initials) SELECT new.version_id, json_extract(new.terms, '$.title'), json_extract(new.terms, '$.body'), json_extract(new.terms, '$.title_pinyin'), json_extract(new.terms, '$.body_pinyin'), json_extract(new.terms, '$.initials')
  WHERE new.terms IS NOT NULL; END`,
    `CREATE TRIGGER article_search_update AFTER UPDATE OF terms ON article_versions BEGIN INSERT INTO article_search (article_search, rowid, title, body, title_pinyin, body_pinyin, initials) SELECT 'delete', old.version_id, json_extract(old.terms, '$.title'), json_extract(old.terms, '$.body'), json_extract(old.terms, '$.title_pinyin'), json_extract(old.terms, '$.body_pinyin'), json_extract(old.terms, '$.initials')
  WHERE old.terms IS NOT NULL; INSERT INTO article_search (rowid, title, body, title_pinyin, body_pinyin, initials) SELECT new.version_id, json_extract(new.terms, '$.title'), json_extract(new.terms, '$.body'), json_extract(new.terms, '$.title_pinyin'), json_extract(new.terms, '$.body_pinyin'), json_extract(new.terms, '$.initials')
  WHERE new.terms IS NOT NULL; END`,
    'ALTER TABLE call_notes ADD COLUMN is_open INTEGER NOT NULL DEFAULT 0',
    'CREATE INDEX call_notes_open ON call_notes (author, wall_ms) WHERE is_open = 1',
  ],
  23: [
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
  sealed TEXT NOT NULL)`,
    'CREATE INDEX sms_messages_created ON sms_messages (created_wall_ms)',
    'CREATE INDEX sms_messages_state ON sms_messages (state, priority, created_wall_ms)',
    'CREATE INDEX sms_messages_number ON sms_messages (number_hash, created_wall_ms)',
    'CREATE INDEX sms_messages_claimed ON sms_messages (claimed_wall_ms)',
    `CREATE TABLE sms_receipts (
  gateway_id TEXT NOT NULL PRIMARY KEY,
  message_id TEXT,
  status TEXT,
  wall_ms INTEGER NOT NULL)`,
    'CREATE INDEX sms_receipts_message ON sms_receipts (message_id)',
    'CREATE INDEX sms_receipts_time ON sms_receipts (wall_ms)',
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
  ],
  24: [
    `CREATE TABLE survey_responses (
  contact_id TEXT NOT NULL PRIMARY KEY,
  channel TEXT NOT NULL,
  department TEXT NOT NULL,
  agent TEXT,
  questionnaire_id TEXT NOT NULL,
  offered_wall_ms INTEGER NOT NULL,
  answered_wall_ms INTEGER,
  score INTEGER,
  answers TEXT,
  ticket TEXT,
  phone_hash TEXT,
  patient_ref TEXT,
  sealed TEXT)`,
    'CREATE INDEX survey_responses_time ON survey_responses (offered_wall_ms)',
    'CREATE INDEX survey_responses_phone ON survey_responses (phone_hash, offered_wall_ms) WHERE phone_hash IS NOT NULL',
    "CREATE INDEX survey_responses_due ON survey_responses (contact_id) WHERE ticket = 'due'",
    'CREATE INDEX survey_responses_personal ON survey_responses (offered_wall_ms) WHERE sealed IS NOT NULL',
    `CREATE TABLE survey_links (
  contact_id TEXT NOT NULL PRIMARY KEY,
  token_hash TEXT NOT NULL,
  state TEXT NOT NULL,
  is_outside INTEGER NOT NULL DEFAULT 0,
  expires_wall_ms INTEGER NOT NULL,
  sealed TEXT NOT NULL)`,
    'CREATE INDEX survey_links_token ON survey_links (token_hash)',
    'CREATE INDEX survey_links_state ON survey_links (state, expires_wall_ms)',
    "CREATE INDEX call_steps_survey ON call_steps (wall_ms) WHERE kind = 'surveyExit'",
  ],
  25: [
    `CREATE TABLE outbound_calls (
  id TEXT NOT NULL PRIMARY KEY,
  purpose TEXT NOT NULL,
  priority INTEGER NOT NULL,
  state TEXT NOT NULL,
  claim TEXT,
  pressed_key TEXT,
  call_id TEXT,
  problem TEXT,
  created_wall_ms INTEGER NOT NULL,
  claimed_wall_ms INTEGER NOT NULL DEFAULT 0,
  expires_wall_ms INTEGER NOT NULL,
  sealed TEXT NOT NULL)`,
    'CREATE INDEX outbound_calls_created ON outbound_calls (created_wall_ms)',
    'CREATE INDEX outbound_calls_state ON outbound_calls (state, priority, created_wall_ms)',
  ],
  26: [
    `CREATE TABLE conversations (
  id TEXT NOT NULL PRIMARY KEY,
  revision INTEGER NOT NULL DEFAULT 0,
  channel TEXT NOT NULL,
  state TEXT NOT NULL,
  language TEXT NOT NULL,
  department TEXT,
  priority INTEGER NOT NULL DEFAULT 0,
  skills TEXT NOT NULL DEFAULT '[]',
  agent TEXT,
  disposition TEXT,
  callback TEXT,
  ended_by TEXT,
  patient_ref TEXT,
  phone_hash TEXT,
  created_wall_ms INTEGER NOT NULL,
  changed_wall_ms INTEGER NOT NULL,
  seen_wall_ms INTEGER NOT NULL,
  emergency_wall_ms INTEGER,
  queued_wall_ms INTEGER,
  answered_wall_ms INTEGER,
  ended_wall_ms INTEGER,
  phone TEXT,
  bot TEXT)`,
    'CREATE INDEX conversations_revision ON conversations (revision)',
    'CREATE INDEX conversations_state ON conversations (state, changed_wall_ms)',
    'CREATE INDEX conversations_created ON conversations (created_wall_ms)',
    'CREATE INDEX conversations_phone ON conversations (phone_hash) WHERE phone_hash IS NOT NULL',
    'CREATE INDEX conversations_patient ON conversations (patient_ref) WHERE patient_ref IS NOT NULL',
    `CREATE TABLE conversation_messages (
  conversation_id TEXT NOT NULL,
  id TEXT NOT NULL,
  position INTEGER NOT NULL,
  sender TEXT NOT NULL,
  author TEXT,
  notice TEXT,
  wall_ms INTEGER NOT NULL,
  sealed TEXT NOT NULL,
  PRIMARY KEY (conversation_id, id))`,
    `CREATE TRIGGER conversations_insert AFTER INSERT ON conversations BEGIN
  UPDATE conversations SET revision = (SELECT MAX(revision) + 1 FROM conversations) WHERE id = new.id; END`,
    `CREATE TRIGGER conversations_update AFTER UPDATE ON conversations
  WHEN new.revision = old.revision AND new.seen_wall_ms = old.seen_wall_ms BEGIN
  UPDATE conversations SET revision = (SELECT MAX(revision) + 1 FROM conversations) WHERE id = new.id; END`,
    `CREATE TRIGGER conversations_delete AFTER DELETE ON conversations BEGIN
  DELETE FROM conversation_messages WHERE conversation_id = old.id;
  DELETE FROM call_patients WHERE call_id = old.id;
  DELETE FROM call_notes WHERE call_id = old.id;
  DELETE FROM queue_entries WHERE call_id = old.id; END`,
    `CREATE TRIGGER conversation_messages_insert AFTER INSERT ON conversation_messages BEGIN
  UPDATE conversations SET revision = (SELECT MAX(revision) + 1 FROM conversations), changed_wall_ms = MAX(changed_wall_ms, new.wall_ms)
  WHERE id = new.conversation_id; END`,
    'ALTER TABLE article_versions ADD COLUMN is_public INTEGER NOT NULL DEFAULT 0',
  ],
  27: [
    `CREATE TABLE agent_states (
  from_wall_ms INTEGER NOT NULL,
  seat TEXT NOT NULL,
  to_wall_ms INTEGER NOT NULL,
  agent TEXT NOT NULL,
  state TEXT NOT NULL,
  reason TEXT,
  call_id TEXT,
  PRIMARY KEY (from_wall_ms, seat)) WITHOUT ROWID`,
    'CREATE INDEX agent_states_call ON agent_states (call_id) WHERE call_id IS NOT NULL',
    `CREATE TABLE report_periods (
  start_wall_ms INTEGER NOT NULL PRIMARY KEY,
  changes INTEGER NOT NULL DEFAULT 1,
  rolled_up INTEGER NOT NULL DEFAULT 0)`,
    'CREATE INDEX report_periods_pending ON report_periods (start_wall_ms) WHERE changes > rolled_up',
    `CREATE TABLE report_segments (
  wall_ms INTEGER NOT NULL,
  contact_id TEXT NOT NULL,
  kind TEXT NOT NULL,
  part INTEGER NOT NULL,
  period_wall_ms INTEGER,
  channel TEXT NOT NULL,
  department TEXT NOT NULL,
  agent TEXT NOT NULL,
  outcome TEXT NOT NULL,
  wait_ms INTEGER,
  target_ms INTEGER,
  emergency_wait_ms INTEGER,
  talk_ms INTEGER,
  wrap_up_ms INTEGER,
  transferred_to TEXT,
  enquiry TEXT,
  disposition TEXT,
  used_ivr INTEGER,
  is_repeat INTEGER,
  trunk TEXT,
  trunk_from_wall_ms INTEGER,
  trunk_ms INTEGER,
  mos REAL,
  score INTEGER,
  is_response_in_time INTEGER,
  is_resolution_in_time INTEGER,
  PRIMARY KEY (wall_ms, contact_id, kind, part)) WITHOUT ROWID`,
    `CREATE TABLE report_days (day TEXT NOT NULL, department TEXT NOT NULL, agent TEXT NOT NULL, channel TEXT NOT NULL, zone TEXT NOT NULL,
  offered INTEGER NOT NULL, answered INTEGER NOT NULL, answered_in_time INTEGER NOT NULL, abandoned INTEGER NOT NULL, short_abandoned INTEGER NOT NULL, callbacks INTEGER NOT NULL, answered_wait_ms INTEGER NOT NULL, longest_wait_ms INTEGER NOT NULL, handled INTEGER NOT NULL, talk_ms INTEGER NOT NULL, wrap_up_ms INTEGER NOT NULL, transferred INTEGER NOT NULL, emergencies INTEGER NOT NULL, emergencies_in_time INTEGER NOT NULL, identified_calls INTEGER NOT NULL, repeat_calls INTEGER NOT NULL, ivr_calls INTEGER NOT NULL, self_served INTEGER NOT NULL, callbacks_dialled INTEGER NOT NULL, callbacks_reached INTEGER NOT NULL, ratings INTEGER NOT NULL, rating_sum INTEGER NOT NULL, satisfied INTEGER NOT NULL, responses_due INTEGER NOT NULL, responses_in_time INTEGER NOT NULL, resolutions_due INTEGER NOT NULL, resolutions_in_time INTEGER NOT NULL, mos_calls INTEGER NOT NULL, mos_hundredths INTEGER NOT NULL, poor_calls INTEGER NOT NULL, demo_rows INTEGER NOT NULL, wait0 INTEGER NOT NULL, wait1 INTEGER NOT NULL, wait2 INTEGER NOT NULL, wait3 INTEGER NOT NULL, wait4 INTEGER NOT NULL, wait5 INTEGER NOT NULL, wait6 INTEGER NOT NULL, hour0 INTEGER NOT NULL, hour1 INTEGER NOT NULL, hour2 INTEGER NOT NULL, hour3 INTEGER NOT NULL, hour4 INTEGER NOT NULL, hour5 INTEGER NOT NULL, hour6 INTEGER NOT NULL, hour7 INTEGER NOT NULL, hour8 INTEGER NOT NULL, hour9 INTEGER NOT NULL, hour10 INTEGER NOT NULL, hour11 INTEGER NOT NULL, hour12 INTEGER NOT NULL, hour13 INTEGER NOT NULL, hour14 INTEGER NOT NULL, hour15 INTEGER NOT NULL, hour16 INTEGER NOT NULL, hour17 INTEGER NOT NULL, hour18 INTEGER NOT NULL, hour19 INTEGER NOT NULL, hour20 INTEGER NOT NULL, hour21 INTEGER NOT NULL, hour22 INTEGER NOT NULL, hour23 INTEGER NOT NULL,
  PRIMARY KEY (day, department, agent, channel)) WITHOUT ROWID`,
    `CREATE TABLE report_labels (day TEXT NOT NULL, department TEXT NOT NULL, agent TEXT NOT NULL, channel TEXT NOT NULL, dimension TEXT NOT NULL, label TEXT NOT NULL, contacts INTEGER NOT NULL,
  PRIMARY KEY (day, department, agent, channel, dimension, label)) WITHOUT ROWID`,
    `CREATE TABLE report_half_hours (
  day TEXT NOT NULL,
  slot INTEGER NOT NULL,
  department TEXT NOT NULL,
  channel TEXT NOT NULL,
  offered INTEGER NOT NULL,
  answered INTEGER NOT NULL,
  abandoned INTEGER NOT NULL,
  wait_ms INTEGER NOT NULL,
  handle_ms INTEGER NOT NULL,
  PRIMARY KEY (day, slot, department, channel)) WITHOUT ROWID`,
    `CREATE TABLE report_agent_days (
  day TEXT NOT NULL,
  agent TEXT NOT NULL,
  ready_ms INTEGER NOT NULL,
  busy_ms INTEGER NOT NULL,
  not_ready_ms INTEGER NOT NULL,
  PRIMARY KEY (day, agent)) WITHOUT ROWID`,
    `CREATE TABLE report_trunk_days (
  day TEXT NOT NULL,
  trunk TEXT NOT NULL,
  calls INTEGER NOT NULL,
  busy_ms INTEGER NOT NULL,
  peak INTEGER NOT NULL,
  PRIMARY KEY (day, trunk)) WITHOUT ROWID`,
    `CREATE TABLE report_schedules (
  schedule_id TEXT NOT NULL PRIMARY KEY,
  account_id TEXT NOT NULL,
  json TEXT NOT NULL,
  due_wall_ms INTEGER NOT NULL,
  claim TEXT NOT NULL DEFAULT '',
  sent_wall_ms INTEGER,
  problem TEXT)`,
    `CREATE TRIGGER report_call_added AFTER INSERT ON calls WHEN new.ended_wall_ms IS NOT NULL BEGIN
  INSERT INTO report_periods (start_wall_ms) SELECT DISTINCT new.opened_wall_ms - new.opened_wall_ms % 900000 WHERE true
    ON CONFLICT DO UPDATE SET changes = changes + 1;
  INSERT INTO report_periods (start_wall_ms) SELECT DISTINCT opened_wall_ms - opened_wall_ms % 900000 FROM (SELECT opened_wall_ms FROM calls WHERE party_hash = new.party_hash AND direction = 'inbound'
      AND opened_wall_ms > new.opened_wall_ms AND opened_wall_ms <= new.opened_wall_ms + 86400000
      ORDER BY opened_wall_ms LIMIT 1) WHERE true
    ON CONFLICT DO UPDATE SET changes = changes + 1; END`,
    `CREATE TRIGGER report_call_changed AFTER UPDATE ON calls WHEN new.ended_wall_ms IS NOT NULL BEGIN
  INSERT INTO report_periods (start_wall_ms) SELECT DISTINCT new.opened_wall_ms - new.opened_wall_ms % 900000 WHERE true
    ON CONFLICT DO UPDATE SET changes = changes + 1;
  INSERT INTO report_periods (start_wall_ms) SELECT DISTINCT opened_wall_ms - opened_wall_ms % 900000 FROM (SELECT opened_wall_ms FROM calls WHERE party_hash = new.party_hash AND direction = 'inbound'
      AND opened_wall_ms > new.opened_wall_ms AND opened_wall_ms <= new.opened_wall_ms + 86400000
      ORDER BY opened_wall_ms LIMIT 1) WHERE true
    ON CONFLICT DO UPDATE SET changes = changes + 1; END`,
    `CREATE TRIGGER report_call_corrected AFTER UPDATE ON calls WHEN old.ended_wall_ms IS NOT NULL BEGIN
  INSERT INTO report_periods (start_wall_ms) SELECT DISTINCT old.opened_wall_ms - old.opened_wall_ms % 900000 WHERE true
    ON CONFLICT DO UPDATE SET changes = changes + 1; END`,
    `CREATE TRIGGER report_step_added AFTER INSERT ON call_steps BEGIN INSERT INTO report_periods (start_wall_ms) SELECT DISTINCT opened_wall_ms - opened_wall_ms % 900000 FROM calls WHERE call_id = new.call_id AND ended_wall_ms IS NOT NULL
    ON CONFLICT DO UPDATE SET changes = changes + 1; END`,
    `CREATE TRIGGER report_keyword_added AFTER INSERT ON trigger_log BEGIN INSERT INTO report_periods (start_wall_ms) SELECT DISTINCT opened_wall_ms - opened_wall_ms % 900000 FROM calls WHERE call_id = new.call_id AND ended_wall_ms IS NOT NULL
    ON CONFLICT DO UPDATE SET changes = changes + 1; END`,
    `CREATE TRIGGER report_state_added AFTER INSERT ON agent_states WHEN new.seat NOT GLOB 'demo-*' BEGIN
  INSERT INTO report_periods (start_wall_ms) SELECT DISTINCT new.from_wall_ms - new.from_wall_ms % 900000 WHERE true
    ON CONFLICT DO UPDATE SET changes = changes + 1; INSERT INTO report_periods (start_wall_ms) SELECT DISTINCT opened_wall_ms - opened_wall_ms % 900000 FROM calls WHERE call_id = new.call_id AND ended_wall_ms IS NOT NULL
    ON CONFLICT DO UPDATE SET changes = changes + 1; END`,
    `CREATE TRIGGER report_tickets_insert AFTER INSERT ON tickets WHEN true
    BEGIN INSERT INTO report_periods (start_wall_ms) SELECT DISTINCT new.created_wall_ms - new.created_wall_ms % 900000 WHERE true
    ON CONFLICT DO UPDATE SET changes = changes + 1; END`,
    `CREATE TRIGGER report_tickets_update AFTER UPDATE ON tickets WHEN true
    BEGIN INSERT INTO report_periods (start_wall_ms) SELECT DISTINCT new.created_wall_ms - new.created_wall_ms % 900000 WHERE true
    ON CONFLICT DO UPDATE SET changes = changes + 1; END`,
    `INSERT INTO report_periods (start_wall_ms) SELECT DISTINCT created_wall_ms - created_wall_ms % 900000 FROM tickets new WHERE true
    ON CONFLICT DO UPDATE SET changes = changes + 1;`,
    `CREATE TRIGGER report_conversations_insert AFTER INSERT ON conversations WHEN new.ended_wall_ms IS NOT NULL
    BEGIN INSERT INTO report_periods (start_wall_ms) SELECT DISTINCT new.created_wall_ms - new.created_wall_ms % 900000 WHERE true
    ON CONFLICT DO UPDATE SET changes = changes + 1; END`,
    `CREATE TRIGGER report_conversations_update AFTER UPDATE ON conversations WHEN new.ended_wall_ms IS NOT NULL
    BEGIN INSERT INTO report_periods (start_wall_ms) SELECT DISTINCT new.created_wall_ms - new.created_wall_ms % 900000 WHERE true
    ON CONFLICT DO UPDATE SET changes = changes + 1; END`,
    `INSERT INTO report_periods (start_wall_ms) SELECT DISTINCT created_wall_ms - created_wall_ms % 900000 FROM conversations new WHERE new.ended_wall_ms IS NOT NULL
    ON CONFLICT DO UPDATE SET changes = changes + 1;`,
    `CREATE TRIGGER report_survey_responses_insert AFTER INSERT ON survey_responses WHEN new.score IS NOT NULL AND new.contact_id NOT GLOB 'demo-*'
    BEGIN INSERT INTO report_periods (start_wall_ms) SELECT DISTINCT new.offered_wall_ms - new.offered_wall_ms % 900000 WHERE true
    ON CONFLICT DO UPDATE SET changes = changes + 1; END`,
    `CREATE TRIGGER report_survey_responses_update AFTER UPDATE ON survey_responses WHEN new.score IS NOT NULL AND new.contact_id NOT GLOB 'demo-*'
    BEGIN INSERT INTO report_periods (start_wall_ms) SELECT DISTINCT new.offered_wall_ms - new.offered_wall_ms % 900000 WHERE true
    ON CONFLICT DO UPDATE SET changes = changes + 1; END`,
    `INSERT INTO report_periods (start_wall_ms) SELECT DISTINCT offered_wall_ms - offered_wall_ms % 900000 FROM survey_responses new WHERE new.score IS NOT NULL AND new.contact_id NOT GLOB 'demo-*'
    ON CONFLICT DO UPDATE SET changes = changes + 1;`,
    `INSERT INTO report_periods (start_wall_ms) SELECT DISTINCT opened_wall_ms - opened_wall_ms % 900000 FROM calls WHERE opened_wall_ms > 0
    ON CONFLICT DO UPDATE SET changes = changes + 1;`,
  ],
  28: [
    `CREATE TABLE licences (
  licence_id TEXT NOT NULL PRIMARY KEY,
  agent_id TEXT NOT NULL,
  scope TEXT NOT NULL,
  state TEXT NOT NULL,
  expires_on TEXT NOT NULL,
  expires_wall_ms INTEGER NOT NULL,
  uploaded_by TEXT NOT NULL,
  uploaded_wall_ms INTEGER NOT NULL,
  decided_by TEXT,
  verified_wall_ms INTEGER,
  registry_result TEXT,
  registry_wall_ms INTEGER,
  notice_days INTEGER,
  notice_wall_ms INTEGER,
  changed_wall_ms INTEGER NOT NULL,
  comment TEXT NOT NULL DEFAULT '',
  sealed TEXT NOT NULL)`,
    `CREATE TABLE courses (
  course_id TEXT NOT NULL PRIMARY KEY,
  title TEXT NOT NULL,
  valid_days INTEGER,
  pass_percent INTEGER NOT NULL,
  is_archived INTEGER NOT NULL,
  changed_wall_ms INTEGER NOT NULL,
  material TEXT NOT NULL,
  questions TEXT NOT NULL)`,
    `CREATE TABLE course_attempts (
  attempt_id TEXT NOT NULL PRIMARY KEY,
  agent_id TEXT NOT NULL,
  course_id TEXT NOT NULL,
  wall_ms INTEGER NOT NULL,
  percent INTEGER,
  is_passed INTEGER NOT NULL,
  recorded_by TEXT NOT NULL,
  changed_wall_ms INTEGER NOT NULL)`,
    'CREATE INDEX course_attempts_agent ON course_attempts (agent_id, course_id, wall_ms)',
    `CREATE TABLE qualification_overrides (
  agent_id TEXT NOT NULL,
  department TEXT NOT NULL,
  until_wall_ms INTEGER NOT NULL,
  granted_by TEXT NOT NULL,
  reason TEXT NOT NULL,
  changed_wall_ms INTEGER NOT NULL,
  PRIMARY KEY (agent_id, department))`,
    `CREATE TABLE qualification_settings (
  name TEXT NOT NULL PRIMARY KEY,
  json TEXT NOT NULL,
  changed_wall_ms INTEGER NOT NULL)`,
  ],
  29: [
    `CREATE TABLE surges (
  id TEXT NOT NULL PRIMARY KEY,
  cause TEXT NOT NULL,
  wait_seconds INTEGER NOT NULL,
  trunk_percent INTEGER NOT NULL,
  started_wall_ms INTEGER NOT NULL,
  until_wall_ms INTEGER NOT NULL,
  ended_wall_ms INTEGER,
  started_by TEXT,
  ended_by TEXT,
  notified TEXT NOT NULL DEFAULT 'none')`,
    'CREATE INDEX surges_started ON surges (started_wall_ms)',
  ],
  30: [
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
  ends_wall_ms INTEGER)`,
    'CREATE INDEX campaigns_state ON campaigns (state)',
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
    `CREATE TRIGGER campaign_sms_news AFTER UPDATE OF state ON sms_messages
  WHEN NEW.state NOT IN ('waiting', 'sending') BEGIN UPDATE campaign_recipients SET news = NEW.state, problem = NEW.problem, revision = revision + 1 WHERE delivery_id = NEW.id; END`,
    `CREATE TRIGGER campaign_call_news AFTER UPDATE OF state ON outbound_calls
  WHEN NEW.state NOT IN ('waiting', 'calling')
  BEGIN UPDATE campaign_recipients SET news = NEW.state, problem = NEW.problem, revision = revision + 1, pressed_key = NEW.pressed_key, call_id = NEW.call_id WHERE delivery_id = NEW.id; END`,
    `CREATE TABLE campaign_counts (
  campaign_id TEXT NOT NULL,
  channel TEXT NOT NULL,
  state TEXT NOT NULL,
  result TEXT NOT NULL,
  count INTEGER NOT NULL,
  PRIMARY KEY (campaign_id, channel, state, result))`,
    `CREATE TRIGGER campaign_recipients_added AFTER INSERT ON campaign_recipients BEGIN INSERT INTO campaign_counts
  VALUES (NEW.campaign_id, NEW.channel, NEW.state, COALESCE(NEW.result, ''), 1)
  ON CONFLICT DO UPDATE SET count = count + excluded.count; END`,
    `CREATE TRIGGER campaign_recipients_updated AFTER UPDATE OF state, result ON campaign_recipients
  BEGIN INSERT INTO campaign_counts
  VALUES (OLD.campaign_id, OLD.channel, OLD.state, COALESCE(OLD.result, ''), -1)
  ON CONFLICT DO UPDATE SET count = count + excluded.count; INSERT INTO campaign_counts
  VALUES (NEW.campaign_id, NEW.channel, NEW.state, COALESCE(NEW.result, ''), 1)
  ON CONFLICT DO UPDATE SET count = count + excluded.count; END`,
    `CREATE TRIGGER campaign_recipients_deleted AFTER DELETE ON campaign_recipients BEGIN INSERT INTO campaign_counts
  VALUES (OLD.campaign_id, OLD.channel, OLD.state, COALESCE(OLD.result, ''), -1)
  ON CONFLICT DO UPDATE SET count = count + excluded.count; END`,
    "CREATE INDEX his_items_appointments ON his_items (day) WHERE kind = 'appointment'",
  ],
  31: [
    `CREATE TABLE rosters (
  week TEXT NOT NULL,
  agent TEXT NOT NULL,
  revision INTEGER NOT NULL,
  draft TEXT NOT NULL,
  published TEXT NOT NULL,
  published_wall_ms INTEGER,
  changed_wall_ms INTEGER NOT NULL,
  PRIMARY KEY (week, agent)
)`,
  ],
  32: [
    `CREATE TABLE risk_numbers (
  number_key TEXT NOT NULL PRIMARY KEY,
  list TEXT,
  sealed TEXT NOT NULL,
  expires_wall_ms INTEGER,
  changed_by TEXT NOT NULL,
  changed_wall_ms INTEGER NOT NULL) WITHOUT ROWID`,
    'CREATE INDEX risk_numbers_list ON risk_numbers (list, changed_wall_ms)',
    'CREATE INDEX risk_numbers_expiry ON risk_numbers (expires_wall_ms) WHERE expires_wall_ms IS NOT NULL',
    'CREATE TABLE risk_revision (id INTEGER NOT NULL PRIMARY KEY, revision INTEGER NOT NULL)',
    'INSERT INTO risk_revision VALUES (1, 0)',
    `CREATE TRIGGER risk_numbers_insert AFTER INSERT ON risk_numbers BEGIN
  UPDATE risk_revision SET revision = revision + 1; END`,
    `CREATE TRIGGER risk_numbers_update AFTER UPDATE ON risk_numbers BEGIN
  UPDATE risk_revision SET revision = revision + 1; END`,
    `CREATE TRIGGER risk_numbers_delete AFTER DELETE ON risk_numbers BEGIN
  UPDATE risk_revision SET revision = revision + 1; END`,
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
  ],
  33: [
    `CREATE TABLE sharing_partners (
  partner_id TEXT NOT NULL PRIMARY KEY,
  name TEXT NOT NULL,
  certificate TEXT NOT NULL,
  signing_key TEXT NOT NULL,
  openpgp_key TEXT NOT NULL,
  openpgp_fingerprint TEXT NOT NULL,
  changed_wall_ms INTEGER NOT NULL,
  removed_wall_ms INTEGER)`,
    `CREATE TABLE sharing_agreements (
  agreement_id TEXT NOT NULL PRIMARY KEY,
  partner_id TEXT NOT NULL,
  document TEXT NOT NULL,
  partner_signature TEXT,
  hospital_signature TEXT,
  created_wall_ms INTEGER NOT NULL,
  changed_wall_ms INTEGER NOT NULL,
  revoked_wall_ms INTEGER)`,
    `CREATE TABLE sharing_consents (
  consent_id TEXT NOT NULL PRIMARY KEY,
  agreement_id TEXT NOT NULL,
  patient_ref TEXT NOT NULL,
  method TEXT NOT NULL,
  form_id TEXT,
  recorded_by TEXT NOT NULL,
  given_wall_ms INTEGER NOT NULL,
  withdrawn_wall_ms INTEGER,
  sealed TEXT NOT NULL)`,
    'CREATE INDEX sharing_consents_patient ON sharing_consents (patient_ref, agreement_id)',
    'CREATE INDEX sharing_consents_agreement ON sharing_consents (agreement_id, given_wall_ms)',
    `CREATE INDEX audit_entries_patient ON audit_entries (json_extract(entry, '$.detail.patient'), wall_ms)
  WHERE json_extract(entry, '$.detail.patient') IS NOT NULL`,
    `CREATE INDEX audit_entries_candidates ON audit_entries (wall_ms, json_extract(entry, '$.detail.candidates'))
  WHERE json_extract(entry, '$.detail.candidates') <> ''`,
  ],
  34: [
    `CREATE TABLE consent_templates (
  id TEXT NOT NULL,
  version INTEGER NOT NULL,
  is_enabled INTEGER NOT NULL,
  json TEXT NOT NULL,
  changed_by TEXT NOT NULL,
  changed_wall_ms INTEGER NOT NULL,
  PRIMARY KEY (id, version))`,
    `CREATE TABLE consents (
  id TEXT NOT NULL PRIMARY KEY,
  kind TEXT NOT NULL,
  template_id TEXT NOT NULL,
  patient_ref TEXT NOT NULL,
  call_id TEXT,
  sender TEXT NOT NULL,
  clinician TEXT NOT NULL,
  state TEXT NOT NULL,
  stage INTEGER NOT NULL,
  change_id TEXT NOT NULL,
  created_wall_ms INTEGER NOT NULL,
  changed_wall_ms INTEGER NOT NULL,
  expires_wall_ms INTEGER NOT NULL,
  summary TEXT NOT NULL,
  sealed TEXT NOT NULL)`,
    'CREATE INDEX consents_time ON consents (created_wall_ms, sender, clinician)',
    'CREATE INDEX consents_patient ON consents (patient_ref)',
    'CREATE INDEX consents_state ON consents (state, created_wall_ms)',
    `CREATE TABLE consent_links (
  consent_id TEXT NOT NULL,
  purpose TEXT NOT NULL,
  token_hash TEXT NOT NULL,
  expires_wall_ms INTEGER NOT NULL,
  failures INTEGER NOT NULL DEFAULT 0,
  code_hash TEXT,
  code_expires_wall_ms INTEGER,
  session_hash TEXT,
  verified_wall_ms INTEGER,
  PRIMARY KEY (consent_id, purpose))`,
    'CREATE INDEX consent_links_token ON consent_links (token_hash)',
    `CREATE TABLE consent_documents (
  consent_id TEXT NOT NULL,
  kind TEXT NOT NULL,
  created_wall_ms INTEGER NOT NULL,
  due_wall_ms INTEGER NOT NULL,
  claim TEXT NOT NULL DEFAULT '',
  attempts INTEGER NOT NULL DEFAULT 0,
  problem TEXT,
  signed_wall_ms INTEGER,
  sha256 TEXT,
  write_id TEXT,
  sealed TEXT,
  PRIMARY KEY (consent_id, kind))`,
    'CREATE INDEX consent_documents_open ON consent_documents (signed_wall_ms) WHERE write_id IS NULL',
    'CREATE INDEX consent_documents_hash ON consent_documents (sha256)',
  ],
  35: [
    `CREATE TABLE crypto_profile (
  id INTEGER NOT NULL PRIMARY KEY,
  profile TEXT NOT NULL,
  changed_wall_ms INTEGER NOT NULL,
  fields TEXT NOT NULL DEFAULT 'null',
  attachments_left TEXT NOT NULL DEFAULT '{}'
)`,
  ],
};
