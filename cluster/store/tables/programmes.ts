/** The tables of programmes (docs/developer/programmes.md). `sealed` holds the answers. */
import { trackChanges } from '../changes.js';
import { ALWAYS, defineTables } from '../table-rules.js';

/** Whether the patient with this surviving record, or a record that was merged into it, has ever been enrolled. */
const isEnrolled = (
  survivor: string,
): string => `EXISTS (SELECT 1 FROM follow_up_enrolments WHERE patient_ref IN
    (SELECT ${survivor} UNION ALL SELECT ref FROM his_patients WHERE merged_into = ${survivor}))`;

const queueCheck = (kind: 'patient' | 'number', key: string, wallMs: string): string =>
  `BEGIN INSERT INTO follow_up_checks VALUES ('${kind}', ${key}, ${wallMs}) ON CONFLICT DO NOTHING; END`;

const HAS_PLANS = 'EXISTS (SELECT 1 FROM follow_up_versions)';
const ITEM_SURVIVOR = '(SELECT COALESCE(merged_into, ref) FROM his_patients WHERE ref = NEW.patient_ref)';
const KEPT_DAYS = 400;

const queueTally = (contacts: string): string =>
  `INSERT INTO follow_up_untallied SELECT id FROM follow_up_contacts WHERE ${contacts} AND answer_count > 0 ON CONFLICT DO NOTHING`;

const queueFigures = (ids: string): string => `INSERT INTO programme_untallied ${ids} ON CONFLICT DO NOTHING`;
const answeredContacts = (condition: string): string =>
  `SELECT id FROM follow_up_contacts WHERE ${condition} AND answer_count > 0`;

export const PROGRAMME_TABLES = defineTables({
  baseline: [
    // `draft` is the plan as it was last saved. It enrols only while `enrols_since_wall_ms` is set.
    // `authors` is a JSON array of the accounts that have saved the draft since its last approval.
    `CREATE TABLE follow_up_plans (
  id TEXT NOT NULL PRIMARY KEY,
  revision INTEGER NOT NULL,
  draft TEXT NOT NULL,
  version_id TEXT,
  enrols_since_wall_ms INTEGER,
  changed_wall_ms INTEGER NOT NULL,
  authors TEXT NOT NULL DEFAULT '[]')`,
    // What a clinician has approved. A row never changes.
    `CREATE TABLE follow_up_versions (
  id TEXT NOT NULL PRIMARY KEY,
  plan_id TEXT NOT NULL,
  version INTEGER NOT NULL,
  content TEXT NOT NULL,
  approved_by TEXT NOT NULL,
  wall_ms INTEGER NOT NULL,
  proof TEXT)`,
    // `day` is the local date of the discharge or visit. `is_final` marks an end that the HIS cannot take back.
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
    // One questionnaire of one patient. appliance/business/channels/programmes/contact-store.ts describes the columns.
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
  sealed TEXT,
  proof TEXT)`,
    'CREATE INDEX follow_up_contacts_enrolment ON follow_up_contacts (enrolment_id, state, answer_count)',
    'CREATE INDEX follow_up_contacts_expiry ON follow_up_contacts (expires_wall_ms)',
    'CREATE INDEX follow_up_contacts_due ON follow_up_contacts (due_wall_ms) WHERE due_wall_ms IS NOT NULL',
    'CREATE INDEX follow_up_contacts_token ON follow_up_contacts (token_hash) WHERE token_hash IS NOT NULL',
    'CREATE INDEX follow_up_contacts_delivery ON follow_up_contacts (delivery_id) WHERE delivery_id IS NOT NULL',
    'CREATE INDEX follow_up_contacts_agent ON follow_up_contacts (agent) WHERE agent IS NOT NULL',
    'CREATE INDEX follow_up_contacts_calls ON follow_up_contacts (agent_due_wall_ms) WHERE agent_due_wall_ms IS NOT NULL',
    // The patients and numbers whose enrolments must be decided again. Triggers fill it, so it also follows a restore
    // and a failback.
    `CREATE TABLE follow_up_checks (
  kind TEXT NOT NULL,
  key TEXT NOT NULL,
  wall_ms INTEGER NOT NULL,
  PRIMARY KEY (kind, key, wall_ms))`,
    ...['INSERT', 'UPDATE'].flatMap((event) => [
      `CREATE TRIGGER follow_up_encounter_${event.toLowerCase()} AFTER ${event} ON his_items
  WHEN NEW.kind = 'encounter' AND ${HAS_PLANS} AND (NEW.fields ->> 'isLive' IS NOT NULL OR ${isEnrolled(ITEM_SURVIVOR)})
  ${queueCheck('patient', 'NEW.patient_ref', 'NEW.changed_wall_ms')}`,
      `CREATE TRIGGER follow_up_opt_out_${event.toLowerCase()} AFTER ${event} ON sms_opt_outs
  WHEN NEW.is_opted_out AND ${HAS_PLANS} ${queueCheck('number', 'NEW.number_hash', 'NEW.wall_ms')}`,
    ]),
    `CREATE TRIGGER follow_up_patient_update AFTER UPDATE OF fields, merged_into ON his_patients
  WHEN ${HAS_PLANS} AND (NEW.merged_into IS NOT OLD.merged_into OR ${isEnrolled('COALESCE(NEW.merged_into, NEW.ref)')})
  ${queueCheck('patient', 'NEW.ref', 'NEW.changed_wall_ms')}`,
    // An enrolment from the other site or from a backup may have ended here.
    `CREATE TRIGGER follow_up_enrolment_insert AFTER INSERT ON follow_up_enrolments
  ${queueCheck('patient', 'NEW.patient_ref', 'NEW.changed_wall_ms')}`,
    // A plan continues when its patient's number leaves the do-not-contact list.
    ...['INSERT', 'UPDATE'].map(
      (event) => `CREATE TRIGGER follow_up_opt_in_${event.toLowerCase()} AFTER ${event} ON sms_opt_outs
  WHEN NOT NEW.is_opted_out AND ${HAS_PLANS} ${queueCheck('number', 'NEW.number_hash', 'NEW.wall_ms')}`,
    ),
    // A plan reaches only its department's clinics, so a new map is applied to its patients and to the last day's stays.
    `CREATE TRIGGER follow_up_clinic_map AFTER UPDATE OF is_active ON config_versions
  WHEN NEW.kind = 'clinic-map' AND NEW.is_active AND ${HAS_PLANS} BEGIN
  INSERT INTO follow_up_checks SELECT 'patient', patient_ref, NEW.created_wall_ms FROM (
    SELECT patient_ref FROM follow_up_enrolments WHERE ends_wall_ms > NEW.created_wall_ms
    UNION SELECT patient_ref FROM his_items WHERE changed_wall_ms > NEW.created_wall_ms - 86400000 AND +kind = 'encounter')
  WHERE true ON CONFLICT DO NOTHING; END`,
    ...trackChanges('follow_up_checks'),
    ...trackChanges('follow_up_contacts'),
  ],
  migrations: {
    75: [
      // What a callee has said about a patient, and no person has checked: `kind` is `died` or `wrongNumber`.
      `CREATE TABLE callee_reports (
  id TEXT NOT NULL PRIMARY KEY,
  patient_ref TEXT NOT NULL,
  kind TEXT NOT NULL,
  phone_key TEXT,
  is_withdrawn INTEGER NOT NULL DEFAULT 0,
  wall_ms INTEGER NOT NULL)`,
      // Each answer other than free text, for the results. It names no patient: `response` is a keyed hash, and `wall_ms`
      // the start of a day. `worth` is what an average counts. A rated party is written as `ID^name`.
      `CREATE TABLE follow_up_figures (
  plan_id TEXT NOT NULL,
  question TEXT NOT NULL,
  wall_ms INTEGER NOT NULL,
  response TEXT NOT NULL,
  value REAL NOT NULL,
  worth REAL NOT NULL,
  department TEXT,
  ward TEXT,
  doctor TEXT,
  PRIMARY KEY (plan_id, question, wall_ms, response)) WITHOUT ROWID`,
      // The contacts whose figures are out of date. Triggers fill it, so it follows a restore, a failback and an older release.
      'CREATE TABLE follow_up_untallied (contact_id TEXT NOT NULL PRIMARY KEY)',
      'CREATE INDEX callee_reports_patient ON callee_reports (patient_ref)',
      'CREATE INDEX callee_reports_time ON callee_reports (wall_ms)',
      'CREATE INDEX follow_up_figures_time ON follow_up_figures (wall_ms)',
      'ALTER TABLE follow_up_contacts ADD COLUMN deferrals INTEGER NOT NULL DEFAULT 0',
      // Set once an operator has decided that the promoted site sends invitations before the merge.
      'ALTER TABLE site_merges ADD COLUMN invites INTEGER NOT NULL DEFAULT 0',
      'UPDATE site_merges SET invites = 1',
      queueTally('true'),
      `CREATE TRIGGER follow_up_tally_insert AFTER INSERT ON follow_up_contacts BEGIN ${queueTally('id = NEW.id')}; END`,
      `CREATE TRIGGER follow_up_tally_update AFTER UPDATE ON follow_up_contacts
  WHEN NEW.answer_count <> OLD.answer_count OR NEW.answered_wall_ms IS NOT OLD.answered_wall_ms
  BEGIN ${queueTally('id = NEW.id')}; END`,
      // A merge brings a contact before its enrolment.
      `CREATE TRIGGER follow_up_tally_enrolment AFTER INSERT ON follow_up_enrolments
  BEGIN ${queueTally('enrolment_id = NEW.id')}; END`,
      // A recurring plan schedules its next questionnaire when one opens.
      `CREATE TRIGGER follow_up_recurrence AFTER UPDATE OF state ON follow_up_contacts
  WHEN OLD.state = 'scheduled' AND NEW.state NOT IN ('scheduled', 'cancelled') BEGIN
  INSERT INTO follow_up_checks SELECT 'patient', patient_ref, NEW.changed_wall_ms
    FROM follow_up_enrolments e CROSS JOIN follow_up_versions v ON v.id = version_id
    WHERE e.id = NEW.enrolment_id AND content ->> 'everyDays' IS NOT NULL ON CONFLICT DO NOTHING; END`,
      ...['INSERT', 'UPDATE'].map(
        (event) => `CREATE TRIGGER follow_up_report_${event.toLowerCase()} AFTER ${event} ON callee_reports
  ${queueCheck('patient', 'NEW.patient_ref', 'NEW.wall_ms + NEW.is_withdrawn')}`,
      ),
    ],
    // Release 1.4 counts in `follow_up_figures` until the last node has switched, and again after a rollback.
    80: [
      // Each answer other than free text, of every programme. It names no patient: `response` is a keyed hash, and `wall_ms`
      // the start of a day. `worth` is what an average counts. A party that the HIS names is written as `ID^name`.
      `CREATE TABLE programme_figures (
  programme_id TEXT NOT NULL,
  series TEXT NOT NULL,
  wall_ms INTEGER NOT NULL,
  response TEXT NOT NULL,
  value REAL NOT NULL,
  worth REAL NOT NULL,
  department TEXT,
  ward TEXT,
  doctor TEXT,
  agent TEXT,
  PRIMARY KEY (programme_id, series, wall_ms, response)) WITHOUT ROWID`,
      // The contacts and survey responses whose figures are out of date.
      'CREATE TABLE programme_untallied (contact_id TEXT NOT NULL PRIMARY KEY)',
      'CREATE INDEX programme_figures_time ON programme_figures (wall_ms)',
      'CREATE INDEX follow_up_figures_response ON follow_up_figures (response)',
      'CREATE INDEX follow_up_versions_plan ON follow_up_versions (plan_id, version)',
      // The version whose wording the patient has seen. Null until then, and in a row that release 1.4 has written.
      'ALTER TABLE follow_up_contacts ADD COLUMN asked_version_id TEXT',
      'ALTER TABLE survey_responses ADD COLUMN asked_version_id TEXT',
      // How often staff have enrolled the patient again after they had ended the enrolment.
      'ALTER TABLE follow_up_enrolments ADD COLUMN restarts INTEGER NOT NULL DEFAULT 0',
      queueFigures(answeredContacts('true')),
      queueFigures('SELECT contact_id FROM survey_responses WHERE score IS NOT NULL'),
      `CREATE TRIGGER programme_contact_insert AFTER INSERT ON follow_up_contacts
  BEGIN ${queueFigures(answeredContacts('id = NEW.id'))}; END`,
      `CREATE TRIGGER programme_contact_update AFTER UPDATE ON follow_up_contacts
  WHEN NEW.answer_count <> OLD.answer_count OR NEW.answered_wall_ms IS NOT OLD.answered_wall_ms
  BEGIN ${queueFigures('VALUES (NEW.id)')}; END`,
      `CREATE TRIGGER programme_enrolment_insert AFTER INSERT ON follow_up_enrolments
  BEGIN ${queueFigures(answeredContacts('enrolment_id = NEW.id'))}; END`,
      `CREATE TRIGGER programme_response_insert AFTER INSERT ON survey_responses WHEN NEW.score IS NOT NULL
  BEGIN ${queueFigures('VALUES (NEW.contact_id)')}; END`,
      `CREATE TRIGGER programme_response_update AFTER UPDATE OF answers ON survey_responses
  BEGIN ${queueFigures('VALUES (NEW.contact_id)')}; END`,
    ],
    85: [
      // These two have every column of a programme's response rate, which then reads no row of either table.
      'DROP INDEX follow_up_contacts_enrolment',
      'CREATE INDEX follow_up_contacts_enrolment ON follow_up_contacts (enrolment_id, state, answer_count, opens_wall_ms, step, channel)',
      'CREATE INDEX follow_up_enrolments_reach ON follow_up_enrolments (plan_id, id, department)',
    ],
  },
  tables: {
    callee_reports: {
      content: 'data',
      // It must outlast every enrolment that it has ended.
      retention: { expire: [{ days: 1095, after: 'wall_ms' }] },
      merge: { order: 123, since: ALWAYS, version: ['is_withdrawn'] },
      restore: 'protections',
      encrypted: [],
    },
    follow_up_figures: {
      content: 'data',
      retention: {
        expire: [{ days: KEPT_DAYS, after: 'wall_ms', key: 'plan_id, question, wall_ms, response' }],
      },
      merge: 'ignore',
      restore: 'never',
      encrypted: [],
    },
    programme_figures: {
      content: 'data',
      retention: {
        expire: [{ days: KEPT_DAYS, after: 'wall_ms', key: 'programme_id, series, wall_ms, response' }],
      },
      merge: 'ignore',
      restore: 'never',
      encrypted: [],
    },
    programme_untallied: {
      content: 'data',
      retention: 'bounded',
      merge: 'ignore',
      restore: 'never',
      encrypted: [],
    },
    follow_up_untallied: {
      content: 'data',
      retention: {
        expire: [{ where: 'contact_id NOT IN (SELECT id FROM follow_up_contacts)' }],
        note: { en: 'With its questionnaire.', zh: '随对应的问卷删除。' },
      },
      merge: 'ignore',
      restore: 'never',
      encrypted: [],
    },
    follow_up_plans: {
      content: 'data',
      retention: 'bounded',
      merge: { order: 219, since: ALWAYS, version: ['changed_wall_ms'] },
      restore: 'records',
      encrypted: [],
    },
    follow_up_versions: {
      content: { authority: 'proven' },
      retention: {
        forever: { en: 'They show what a clinician has approved.', zh: '证明医师审核过的内容。' },
      },
      merge: { order: 216, since: ALWAYS, version: [], pageRows: 10 },
      restore: 'records',
      encrypted: ['row.proof'],
      proof: { columns: ['id', 'content', 'approved_by'] },
    },
    follow_up_contacts: {
      content: { authority: 'proven' },
      retention: { expire: [{ days: KEPT_DAYS, after: 'expires_wall_ms' }] },
      // Answers and invitations outrank a later change at a site that has not seen them.
      merge: {
        order: 217,
        since: 'changed_wall_ms >= ?',
        version: ['answer_count', 'step', 'changed_wall_ms'],
      },
      restore: 'records',
      encrypted: ['follow_up_contacts.sealed', 'row.proof'],
      proof: {
        columns: ['id', 'token_hash', 'session_hash', 'session_until_wall_ms'],
        where: 'token_hash IS NOT NULL OR session_hash IS NOT NULL',
        erase: 'token_hash = NULL, session_hash = NULL',
      },
    },
    follow_up_enrolments: {
      content: 'data',
      retention: { expire: [{ days: KEPT_DAYS, after: 'ends_wall_ms' }] },
      merge: {
        order: 218,
        since: 'changed_wall_ms >= ?',
        version: ['restarts', 'is_final', 'changed_wall_ms'],
      },
      restore: 'records',
      encrypted: [],
    },
    follow_up_checks: {
      content: 'data',
      retention: 'bounded',
      merge: 'ignore',
      restore: 'never',
      encrypted: [],
    },
  },
});
