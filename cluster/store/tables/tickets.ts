/** The tables of tickets and voicemail (docs/developer/tickets.md). */
import { trackChanges } from '../changes.js';
import { endedBy } from '../compare-rows.js';
import { ALWAYS, defineTables } from '../table-rules.js';

/** That of outpatient records (医疗机构病历管理规定, article 29). */
const KEPT_DAYS = 5479;
/** That of the answers themselves (programmes.ts). */
const ANSWERS_KEPT_DAYS = 400;
const IS_FINISHED = 'resolved_wall_ms IS NOT NULL';
const PROGRAMME_CHANNELS = "('followUp', 'callSurvey', 'chatSurvey')";
const HAS_ANSWERS = `${IS_FINISHED} AND channel IN ${PROGRAMME_CHANNELS} AND description <> ''`;

export const TICKETS_TABLES = defineTables({
  baseline: [
    // The number is not unique, because a promoted DR site may reuse one that it had not received.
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
    // This index covers every filter of the list, so that no search reads the encrypted text of other tickets.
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
    // The hash names the encrypted file. `sealed` holds its name and key, and is emptied when it is removed.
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
    // `legacy_listeners` is unused.
    `CREATE TABLE voicemail_grants (
  grant_id TEXT NOT NULL PRIMARY KEY,
  department TEXT NOT NULL,
  statement TEXT NOT NULL,
  approval TEXT NOT NULL,
  expires_wall_ms INTEGER NOT NULL,
  revoked_wall_ms INTEGER,
  approved_by TEXT,
  legacy_listeners TEXT)`,
    `CREATE INDEX tickets_unclosed ON tickets
  (status, created_wall_ms, department, type, priority, assignee, response_due_wall_ms, resolution_due_wall_ms)
  WHERE status <> 'closed'`,
    ...trackChanges('ticket_attachments'),
    ...trackChanges('tickets'),
    ...trackChanges('voicemail_grants'),
  ],
  migrations: {
    74: [
      // The department that has sent the ticket to another, and that calls the patient back.
      'ALTER TABLE tickets ADD COLUMN owner TEXT',
      // When the ticket came to its present department.
      'ALTER TABLE tickets ADD COLUMN arrived_wall_ms INTEGER',
      'ALTER TABLE tickets ADD COLUMN source TEXT',
      'ALTER TABLE tickets ADD COLUMN cause TEXT',
      'ALTER TABLE tickets ADD COLUMN concerned TEXT',
      // The values of the type's own fields, as an encrypted JSON object.
      'ALTER TABLE tickets ADD COLUMN fields TEXT',
      'CREATE INDEX tickets_arrived ON tickets (arrived_wall_ms) WHERE arrived_wall_ms IS NOT NULL',
      'DROP INDEX tickets_list',
      `CREATE INDEX tickets_list ON tickets (created_wall_ms, department, status, type, priority, assignee,
  response_due_wall_ms, resolution_due_wall_ms, owner, source, cause, concerned)`,
      'DROP INDEX tickets_unclosed',
      `CREATE INDEX tickets_unclosed ON tickets (status, created_wall_ms, department, type, priority, assignee,
  response_due_wall_ms, resolution_due_wall_ms, owner, source, cause, concerned) WHERE status <> 'closed'`,
    ],
    77: [
      // The account name of the agent whom the ticket's survey has rated, and who must not learn by whom.
      'ALTER TABLE tickets ADD COLUMN rated TEXT',
      'CREATE INDEX tickets_rated ON tickets (rated) WHERE rated IS NOT NULL',
    ],
    82: [
      // No user has entered `concerned`: it is the department to which the complaint was sent.
      'ALTER TABLE tickets ADD COLUMN is_inferred INTEGER NOT NULL DEFAULT 0',
      // `supervisor` for a complaint on a site without a complaints office.
      'ALTER TABLE tickets ADD COLUMN settler TEXT',
      // The departments that the ticket's survey rates, as a JSON array. Their members must not learn who has answered.
      'ALTER TABLE tickets ADD COLUMN rated_departments TEXT',
      'CREATE INDEX tickets_rated_departments ON tickets (rated_departments) WHERE rated_departments IS NOT NULL',
      `UPDATE tickets SET concerned = department, is_inferred = resolved_wall_ms IS NULL
  WHERE type = 'complaint' AND owner IS NOT NULL AND concerned IS NULL`,
      `UPDATE tickets SET rated = (SELECT name FROM risk_events JOIN accounts ON account_id = risk_events.subject
  WHERE event_id = substr(ticket_id, length('risk-') + 1)) WHERE type = 'riskCase'`,
    ],
    84: [
      `CREATE INDEX tickets_finished ON tickets (changed_wall_ms) WHERE ${IS_FINISHED}`,
      `CREATE INDEX tickets_answers ON tickets (changed_wall_ms) WHERE ${HAS_ANSWERS}`,
      `CREATE TRIGGER tickets_deleted AFTER DELETE ON tickets BEGIN
  DELETE FROM ticket_events WHERE ticket_id = OLD.ticket_id;
  UPDATE ticket_attachments SET removed_wall_ms = OLD.changed_wall_ms, sealed = ''
    WHERE ticket_id = OLD.ticket_id AND removed_wall_ms IS NULL; END`,
      // A later answer is added to the ticket as a comment without an author.
      `CREATE TRIGGER tickets_answers_erased AFTER UPDATE OF description ON tickets
  WHEN NEW.description = '' AND OLD.description <> '' AND NEW.channel IN ${PROGRAMME_CHANNELS} BEGIN
  DELETE FROM ticket_events WHERE ticket_id = NEW.ticket_id AND kind = 'comment' AND actor = ''; END`,
    ],
  },
  tables: {
    tickets: {
      content: 'data',
      retention: {
        expire: [
          {
            days: ANSWERS_KEPT_DAYS,
            after: 'changed_wall_ms',
            where: HAS_ANSWERS,
            erase: "description = ''",
          },
          { days: KEPT_DAYS, after: 'changed_wall_ms', where: IS_FINISHED },
        ],
        note: {
          en: 'From the last change of a resolved ticket. The shorter period is for the answers that a programme or survey has put into it.',
          zh: '自已解决工单的最后一次变更起算。较短的期限适用于随访或满意度调查写入工单的答复。',
        },
      },
      merge: {
        order: 320,
        since: 'MAX(changed_wall_ms, COALESCE(escalated_wall_ms, 0)) >= ?',
        version: ['changed_wall_ms'],
        separate: ['escalated_wall_ms', 'escalation'],
      },
      restore: 'records',
      encrypted: ['tickets.description', 'tickets.fields', 'tickets.phone', 'tickets.subject'],
      hashes: { columns: ['phone_hash'], fields: ['tickets.phone'] },
    },
    ticket_events: {
      content: 'data',
      retention: { with: 'tickets' },
      merge: { order: 321, since: 'wall_ms >= ?', version: [] },
      restore: 'records',
      encrypted: ['ticket_events.text'],
    },
    ticket_attachments: {
      content: 'data',
      retention: {
        forever: {
          en: 'The list of files. A node deletes a file only when it is listed as removed.',
          zh: '附件清单；只有清单中标为已删除的文件，节点才会删除。',
        },
      },
      merge: { order: 114, since: ALWAYS, version: ['removed_wall_ms'] },
      restore: 'records',
      encrypted: ['ticket_attachments.sealed'],
    },
    ticket_targets: {
      content: 'data',
      retention: 'bounded',
      merge: 'review',
      restore: 'settings',
      encrypted: [],
    },
    voicemail_grants: {
      content: { authority: 'sealed' },
      retention: { forever: { en: 'They show who was allowed to listen.', zh: '证明何人曾获准调阅留言。' } },
      merge: { order: 109, since: ALWAYS, version: ['revoked_wall_ms'] },
      restore: 'records',
      encrypted: [],
      seal: { key: ['grant_id'], merge: endedBy('revoked_wall_ms') },
    },
  },
});
