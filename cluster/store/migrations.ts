/**
 * Numbered schema migrations. Each is one transaction that first inserts its number into schema_version, so if two
 * nodes run it at once, one fails there and changes nothing. Any node may therefore migrate at any time, and may retry
 * after a lost response.
 *
 * Never change a released migration; add a new one. It must keep whatever older releases use, because nodes are
 * upgraded one at a time.
 */
import { isOperatingError } from '../base/errors.js';
import { CONVERSATION_TABLES } from './conversation-tables.js';
import { CAMPAIGN_TABLES } from './campaign-tables.js';
import { CHANGE_TABLES } from './change-tables.js';
import { CONSENT_TABLES } from './consent-tables.js';
import {
  HIS_MERGE_TABLES,
  HIS_REVIEW_PARTS,
  HIS_REVIEW_TABLES,
  HIS_TABLES,
  IDENTITY_LEVELS,
} from './his-tables.js';
import { DIALER_TABLES } from './dialer-tables.js';
import { KNOWLEDGE_TABLES, PUBLIC_ARTICLES } from './knowledge-tables.js';
import { REPORT_TABLES } from './report-tables.js';
import { QUALIFICATION_TABLES } from './qualification-tables.js';
import { RISK_TABLES } from './risk-tables.js';
import { ROSTER_TABLES } from './roster-tables.js';
import { SHARING_TABLES } from './sharing-tables.js';
import { SMS_RECEIPT_TABLES, SMS_TABLES } from './sms-tables.js';
import type { Statement, StorePort } from './store-port.js';
import { SUPERVISION_TABLES } from './supervision-tables.js';
import { SURGE_TABLES } from './surge-tables.js';
import { SURVEY_TABLES } from './survey-tables.js';
import { TICKET_TABLES, VOICEMAIL_LISTENERS } from './ticket-tables.js';
import { OPERATION_START } from './seals/sealed-tables.js';

export interface Migration {
  readonly version: number;
  readonly statements: readonly string[];
}

const CALLS = `CREATE TABLE calls (
  call_id TEXT NOT NULL PRIMARY KEY,
  node TEXT NOT NULL DEFAULT '',
  generation INTEGER NOT NULL,
  revision INTEGER NOT NULL,
  direction TEXT NOT NULL DEFAULT '',
  caller TEXT NOT NULL DEFAULT '',
  dialled TEXT NOT NULL DEFAULT '',
  department TEXT,
  priority INTEGER NOT NULL DEFAULT 0,
  is_emergency INTEGER NOT NULL DEFAULT 0,
  opened_wall_ms INTEGER NOT NULL DEFAULT 0,
  answered_wall_ms INTEGER,
  ended_wall_ms INTEGER,
  waited_ms INTEGER,
  talked_ms INTEGER,
  seat TEXT,
  agent TEXT,
  end_reason TEXT,
  mos REAL,
  recording INTEGER,
  disposition TEXT,
  disposition_wall_ms INTEGER
)`;

const CALL_STEPS = `CREATE TABLE call_steps (
  call_id TEXT NOT NULL,
  step_no INTEGER NOT NULL,
  wall_ms INTEGER NOT NULL,
  kind TEXT NOT NULL,
  node TEXT NOT NULL,
  detail TEXT NOT NULL,
  PRIMARY KEY (call_id, node, step_no)
) WITHOUT ROWID`;

const TRIGGER_LOG = `CREATE TABLE trigger_log (
  trigger_id TEXT NOT NULL PRIMARY KEY,
  call_id TEXT NOT NULL,
  wall_ms INTEGER NOT NULL,
  node TEXT NOT NULL,
  input TEXT NOT NULL,
  word TEXT NOT NULL,
  source TEXT NOT NULL,
  confidence REAL NOT NULL,
  reason TEXT NOT NULL,
  outcome TEXT NOT NULL,
  undone_wall_ms INTEGER
)`;

const QUEUE_ENTRIES = `CREATE TABLE queue_entries (
  entry_id TEXT NOT NULL PRIMARY KEY,
  call_id TEXT NOT NULL,
  node TEXT NOT NULL,
  generation INTEGER NOT NULL,
  revision INTEGER NOT NULL,
  department TEXT NOT NULL,
  priority INTEGER NOT NULL,
  number TEXT NOT NULL,
  arrived_wall_ms INTEGER NOT NULL,
  state TEXT NOT NULL,
  attempts INTEGER NOT NULL,
  changed_wall_ms INTEGER NOT NULL
)`;

/** One row per seat. The generation is always 0, because generations are not comparable between sites. */
const SEAT_LOGINS = `CREATE TABLE seat_logins (
  seat_id TEXT NOT NULL PRIMARY KEY,
  generation INTEGER NOT NULL,
  revision INTEGER NOT NULL,
  agent_id TEXT,
  not_ready_reason TEXT
)`;

const CONFIG_VERSIONS = `CREATE TABLE config_versions (
  kind TEXT NOT NULL,
  version INTEGER NOT NULL,
  sha256 TEXT NOT NULL,
  json TEXT NOT NULL,
  created_by TEXT NOT NULL,
  created_wall_ms INTEGER NOT NULL,
  is_active INTEGER NOT NULL DEFAULT 0,
  activated_by TEXT,
  activated_wall_ms INTEGER,
  PRIMARY KEY (kind, version),
  UNIQUE (kind, sha256)
)`;

const PANEL_AUDIT = `CREATE TABLE panel_audit (
  entry_id TEXT NOT NULL PRIMARY KEY,
  node TEXT NOT NULL,
  wall_ms INTEGER NOT NULL,
  actor TEXT NOT NULL,
  action TEXT NOT NULL,
  subject TEXT NOT NULL,
  outcome TEXT NOT NULL,
  detail TEXT NOT NULL
)`;

/** Tables for panel accounts and access. */
const IDENTITY = [
  `CREATE TABLE accounts (
  account_id TEXT NOT NULL PRIMARY KEY,
  name TEXT NOT NULL UNIQUE,
  revision INTEGER NOT NULL,
  json TEXT NOT NULL
)`,
  `CREATE TABLE panel_nodes (
  node_id TEXT NOT NULL PRIMARY KEY,
  token_key TEXT NOT NULL,
  certificate TEXT NOT NULL
)`,
  'CREATE TABLE session_revocations (subject TEXT NOT NULL PRIMARY KEY, before_wall_ms INTEGER NOT NULL)',
  `CREATE TABLE approvals (
  approval_id TEXT NOT NULL PRIMARY KEY,
  revision INTEGER NOT NULL,
  requested_wall_ms INTEGER NOT NULL,
  json TEXT NOT NULL
)`,
  'CREATE INDEX approvals_requested ON approvals (requested_wall_ms)',
  PANEL_AUDIT,
  'CREATE INDEX panel_audit_time ON panel_audit (wall_ms)',
];

/** The index of the recording archive, written by the recorders. It holds no keys and no audio. */
const RECORDING_INDEX = [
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
  // The holder is a node ID or "s3".
  `CREATE TABLE recording_copies (
  part_id TEXT NOT NULL,
  holder TEXT NOT NULL,
  PRIMARY KEY (part_id, holder)
) WITHOUT ROWID`,
  // The vault key to which each part's session key is encrypted.
  `CREATE TABLE recording_keys (
  part_id TEXT NOT NULL,
  vault_id TEXT NOT NULL,
  fingerprint TEXT NOT NULL,
  PRIMARY KEY (part_id, vault_id)
) WITHOUT ROWID`,
  'CREATE INDEX recording_keys_fingerprint ON recording_keys (fingerprint)',
];

/** Approval keys, legal holds and the records of expiry (web-admin/features/recording/keys and retention). */
const KEY_CUSTODY = [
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
];

/** The copies of the nodes' audit logs (cluster/audit). */
const AUDIT_LOG = [
  // The searched columns are derived from the signed text, so that they cannot differ from it.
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
  // Entries that wait for a panel to add them to its log.
  PANEL_AUDIT.replace('panel_audit', 'audit_inbox'),
  'CREATE INDEX audit_inbox_time ON audit_inbox (wall_ms, entry_id)',
  'INSERT INTO audit_inbox SELECT * FROM panel_audit',
  'DELETE FROM panel_audit',
  // The old table stays, empty, for nodes that have not been upgraded yet.
  `CREATE TRIGGER panel_audit_forward AFTER INSERT ON panel_audit BEGIN
  INSERT OR IGNORE INTO audit_inbox SELECT * FROM panel_audit;
  DELETE FROM panel_audit;
END`,
];

/** Drills, promotions and other operations (ops/runner), their signed reports, and the drill schedule. */
const OPERATIONS = [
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
  // One row, which the health check writes to measure replication.
  'CREATE TABLE drill_marker (id INTEGER NOT NULL PRIMARY KEY, marker TEXT NOT NULL)',
];

/** The conditions of three partial indexes, which list the rows whose numbers are not encrypted yet. */
export const IN_CLEAR = {
  calls: 'number_hashes IS NULL AND revision > 0',
  steps: `instr(detail, '"number":') > 0 AND instr(detail, '"number":"enc:') = 0`,
  callbacks: "substr(number, 1, 4) <> 'enc:'",
} as const;

const FIELD_ENCRYPTION = [
  'ALTER TABLE calls ADD COLUMN number_hashes TEXT',
  `CREATE INDEX calls_in_clear ON calls (call_id) WHERE ${IN_CLEAR.calls}`,
  `CREATE INDEX call_steps_in_clear ON call_steps (call_id) WHERE ${IN_CLEAR.steps}`,
  `CREATE INDEX queue_entries_in_clear ON queue_entries (entry_id) WHERE ${IN_CLEAR.callbacks}`,
];

/** Alerts and the replica check. `replica_samples` is scratch space in which each replica holds its own rows. */
const MONITORING = [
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
];

/** The backup keys, encrypted with the site data key, and the schedule. The backups themselves are files (ops/backup). */
const BACKUPS = [
  `CREATE TABLE backup_keys (
  key_id TEXT NOT NULL PRIMARY KEY,
  sealed TEXT NOT NULL,
  is_own INTEGER NOT NULL,
  created_wall_ms INTEGER NOT NULL,
  kit_wall_ms INTEGER
)`,
  'CREATE TABLE backup_settings (name TEXT NOT NULL PRIMARY KEY, value TEXT NOT NULL)',
];

/** One row, which only the two-two-one layout uses (cluster/site-role/site-lease.ts). */
const SITE_LEASE = [
  `CREATE TABLE site_lease (
  id INTEGER PRIMARY KEY CHECK (id = 1),
  renewals INTEGER NOT NULL,
  phase TEXT NOT NULL,
  promotion_id TEXT NOT NULL,
  is_drill INTEGER NOT NULL
)`,
  "INSERT INTO site_lease VALUES (1, 0, 'waiting', '', 0)",
];

/** Empty until the site switches its profile. The last two columns are the progress of the re-encryption, as JSON. */
const CRYPTO_PROFILE = `CREATE TABLE crypto_profile (
  id INTEGER NOT NULL PRIMARY KEY,
  profile TEXT NOT NULL,
  changed_wall_ms INTEGER NOT NULL,
  fields TEXT NOT NULL DEFAULT 'null',
  attachments_left TEXT NOT NULL DEFAULT '{}'
)`;

/** The desk phones that have asked for their configuration, and their approvals (web-admin/features/telephony/phones). */
const PROVISIONING_REQUESTS = `CREATE TABLE provisioning_requests (
  mac TEXT NOT NULL,
  address TEXT NOT NULL,
  user_agent TEXT NOT NULL,
  seen_wall_ms INTEGER NOT NULL,
  is_served INTEGER NOT NULL DEFAULT 0,
  approved_key TEXT NOT NULL DEFAULT '',
  approved_until_wall_ms INTEGER NOT NULL DEFAULT 0,
  PRIMARY KEY (mac, address)
)`;

/** The patient that an agent chose for a call, and the agents' notes (web-admin/features/patients/screen-pop). */
const SCREEN_POP = [
  `CREATE TABLE call_patients (
  call_id TEXT NOT NULL PRIMARY KEY,
  patient_ref TEXT NOT NULL,
  wall_ms INTEGER NOT NULL
) WITHOUT ROWID`,
  'CREATE INDEX call_patients_patient ON call_patients (patient_ref)',
  // The text is encrypted. The outbox ID is null if no HIS interface took call notes.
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
];

/** A note is open while it is in its author's notes box (appliance/business/patients/screen-pop/note-drafts.ts). */
const NOTE_DRAFTS = [
  'ALTER TABLE call_notes ADD COLUMN is_open INTEGER NOT NULL DEFAULT 0',
  'CREATE INDEX call_notes_open ON call_notes (author, wall_ms) WHERE is_open = 1',
];

/** Set once an operator has decided that the promoted site sends reminders before the merge. */
const RELEASED_REMINDERS = 'ALTER TABLE site_merges ADD COLUMN is_released INTEGER NOT NULL DEFAULT 0';

/** One row for each promotion and old node (cluster/dr). `state` is `pending`, `merged` or `lost`. */
const SITE_MERGES = [
  `CREATE TABLE site_merges (
  epoch INTEGER NOT NULL,
  node_id TEXT NOT NULL,
  promoted_wall_ms INTEGER NOT NULL,
  state TEXT NOT NULL DEFAULT 'pending',
  PRIMARY KEY (epoch, node_id)
)`,
  "CREATE INDEX campaign_recipients_held ON campaign_recipients (result) WHERE result = 'held'",
];

/** The authentic versions of the rows that grant authority (cluster/store/seals). */
const SEALS = [
  `CREATE TABLE sealed_rows (
  seq INTEGER PRIMARY KEY AUTOINCREMENT,
  table_name TEXT NOT NULL,
  row_id TEXT NOT NULL,
  body TEXT NOT NULL,
  seal TEXT NOT NULL UNIQUE
)`,
  'CREATE INDEX sealed_rows_row ON sealed_rows (table_name, row_id)',
  `CREATE INDEX operations_started ON operations (${OPERATION_START})`,
  'ALTER TABLE panel_nodes ADD COLUMN signature TEXT',
  `CREATE TABLE phone_approvals (
  mac TEXT NOT NULL PRIMARY KEY,
  address TEXT NOT NULL,
  key_id TEXT NOT NULL,
  until_wall_ms INTEGER NOT NULL
)`,
];

export const MIGRATIONS: readonly Migration[] = [
  {
    version: 1,
    statements: [
      CALLS,
      'CREATE INDEX calls_opened ON calls (opened_wall_ms)',
      'CREATE INDEX calls_open ON calls (opened_wall_ms) WHERE ended_wall_ms IS NULL',
      CALL_STEPS,
      TRIGGER_LOG,
      'CREATE INDEX trigger_log_call ON trigger_log (call_id)',
      'CREATE INDEX trigger_log_time ON trigger_log (wall_ms)',
      QUEUE_ENTRIES,
      'CREATE INDEX queue_entries_state ON queue_entries (state, arrived_wall_ms)',
      CONFIG_VERSIONS,
      'CREATE UNIQUE INDEX config_versions_active ON config_versions (kind) WHERE is_active = 1',
    ],
  },
  { version: 2, statements: IDENTITY },
  // Columns needed to recover a callback request after live state is lost. Older rows have no home node and are not
  // recovered.
  {
    version: 3,
    statements: [
      "ALTER TABLE queue_entries ADD COLUMN home_node_id TEXT NOT NULL DEFAULT ''",
      "ALTER TABLE queue_entries ADD COLUMN trunk TEXT NOT NULL DEFAULT ''",
      "ALTER TABLE queue_entries ADD COLUMN reason TEXT NOT NULL DEFAULT 'requested'",
      "ALTER TABLE queue_entries ADD COLUMN skills TEXT NOT NULL DEFAULT '[]'",
      'ALTER TABLE queue_entries ADD COLUMN trigger_name TEXT',
    ],
  },
  // Marks rolled-back versions, so that a second rollback does not return to the version that the first one left.
  {
    version: 4,
    statements: ['ALTER TABLE config_versions ADD COLUMN rolled_back_wall_ms INTEGER'],
  },
  { version: 5, statements: RECORDING_INDEX },
  { version: 6, statements: KEY_CUSTODY },
  { version: 7, statements: AUDIT_LOG },
  { version: 8, statements: OPERATIONS },
  { version: 9, statements: [SEAT_LOGINS] },
  { version: 10, statements: FIELD_ENCRYPTION },
  { version: 11, statements: MONITORING },
  { version: 12, statements: BACKUPS },
  { version: 13, statements: SITE_LEASE },
  { version: 14, statements: [PROVISIONING_REQUESTS] },
  {
    version: 15,
    statements: ['CREATE TABLE failback_setting (id INTEGER NOT NULL PRIMARY KEY, after_minutes INTEGER)'],
  },
  {
    version: 16,
    statements: [
      "CREATE INDEX call_steps_voicemail ON call_steps (wall_ms) WHERE kind = 'voicemailStarted'",
      'CREATE INDEX queue_entries_call ON queue_entries (call_id)',
    ],
  },
  { version: 17, statements: HIS_TABLES },
  {
    version: 18,
    statements: ['CREATE TABLE flow_drafts (account_id TEXT NOT NULL PRIMARY KEY, json TEXT NOT NULL)'],
  },
  { version: 19, statements: SCREEN_POP },
  { version: 20, statements: SUPERVISION_TABLES },
  { version: 21, statements: TICKET_TABLES },
  { version: 22, statements: [...KNOWLEDGE_TABLES, ...NOTE_DRAFTS] },
  { version: 23, statements: SMS_TABLES },
  { version: 24, statements: SURVEY_TABLES },
  { version: 25, statements: DIALER_TABLES },
  { version: 26, statements: [...CONVERSATION_TABLES, PUBLIC_ARTICLES] },
  { version: 27, statements: REPORT_TABLES },
  { version: 28, statements: QUALIFICATION_TABLES },
  { version: 29, statements: SURGE_TABLES },
  { version: 30, statements: CAMPAIGN_TABLES },
  { version: 31, statements: ROSTER_TABLES },
  { version: 32, statements: RISK_TABLES },
  { version: 33, statements: SHARING_TABLES },
  { version: 34, statements: CONSENT_TABLES },
  { version: 35, statements: [CRYPTO_PROFILE] },
  { version: 36, statements: HIS_REVIEW_TABLES },
  { version: 37, statements: SMS_RECEIPT_TABLES },
  { version: 38, statements: SITE_MERGES },
  { version: 39, statements: VOICEMAIL_LISTENERS },
  { version: 40, statements: [...HIS_MERGE_TABLES, ...HIS_REVIEW_PARTS, RELEASED_REMINDERS] },
  { version: 41, statements: IDENTITY_LEVELS },
  { version: 42, statements: SEALS },
  { version: 43, statements: CHANGE_TABLES },
];

const SCHEMA_VERSION =
  'CREATE TABLE IF NOT EXISTS schema_version (version INTEGER NOT NULL PRIMARY KEY, applied_wall_ms INTEGER NOT NULL)';

/** Pure. */
export function planMigration({ version, statements }: Migration, nowWallMs: number): readonly Statement[] {
  return [
    [SCHEMA_VERSION],
    ['INSERT INTO schema_version (version, applied_wall_ms) VALUES (?, ?)', version, Math.floor(nowWallMs)],
    ...statements.map((sql): Statement => [sql]),
  ];
}

/** Returns whether the error means that the migration has already been applied, for example by another node. */
function isAlreadyApplied(error: unknown): boolean {
  const problem = isOperatingError(error, 'STORE_REFUSED') ? String(error.details['problem']) : '';
  return problem.includes('UNIQUE constraint failed: schema_version');
}

/**
 * Returns the schema version at the leader, or 0 if there is none.
 * @throws STORE_UNAVAILABLE, STORE_NO_LEADER, STORE_REFUSED
 */
async function readVersion(store: StorePort, deadlineMs: number): Promise<number> {
  try {
    const [row] = await store.query(
      ['SELECT MAX(version) AS version FROM schema_version'],
      'weak',
      deadlineMs,
    );
    return Number(row?.['version'] ?? 0);
  } catch (error) {
    if (isOperatingError(error, 'STORE_NO_TABLES')) return 0;
    throw error;
  }
}

/**
 * Applies all missing migrations.
 * @param options.deadlineMs Timeout for each request.
 * @returns The store's schema version, which may be newer than this release knows.
 * @throws STORE_UNAVAILABLE or STORE_NO_LEADER, which can be retried.
 * @throws STORE_REFUSED if a migration is invalid.
 */
export async function applyMigrations(
  store: StorePort,
  options: {
    readonly nowWallMs: number;
    readonly deadlineMs: number;
    readonly migrations?: readonly Migration[];
  },
): Promise<number> {
  const { nowWallMs, deadlineMs, migrations = MIGRATIONS } = options;
  let version = await readVersion(store, deadlineMs);
  for (const migration of migrations) {
    if (migration.version <= version) continue;
    try {
      await store.execute(planMigration(migration, nowWallMs), deadlineMs);
    } catch (error) {
      // Ignore the error if another node was faster or an earlier attempt succeeded after all.
      if (!isAlreadyApplied(error)) throw error;
    }
    version = migration.version;
  }
  return version;
}
