/**
 * The tables of licences and training (docs/developer/qualifications.md). Every write must raise the row's
 * `changed_wall_ms`, by which readers notice it.
 */
import { trackChanges } from '../changes.js';
import { ALWAYS, defineTables } from '../table-rules.js';

export const QUALIFICATIONS_TABLES = defineTables({
  baseline: [
    // `sealed` holds the licence number and the mobile number. The certificate is a row of ticket_attachments.
    // `verified_wall_ms` is the latest verification, and null if there has been none.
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
    // `percent` is null for a completion that a supervisor has recorded.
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
    // Only the latest override is kept; the audit log has the earlier ones.
    `CREATE TABLE qualification_overrides (
  agent_id TEXT NOT NULL,
  department TEXT NOT NULL,
  until_wall_ms INTEGER NOT NULL,
  granted_by TEXT NOT NULL,
  reason TEXT NOT NULL,
  changed_wall_ms INTEGER NOT NULL,
  PRIMARY KEY (agent_id, department))`,
    // The names are `policy`, `registry` and `queue:<department ID>`.
    `CREATE TABLE qualification_settings (
  name TEXT NOT NULL PRIMARY KEY,
  json TEXT NOT NULL,
  changed_wall_ms INTEGER NOT NULL)`,
    ...trackChanges('course_attempts'),
    ...trackChanges('courses'),
    ...trackChanges('licences'),
    ...trackChanges('qualification_overrides'),
    ...trackChanges('qualification_settings'),
  ],
  tables: {
    licences: {
      content: { authority: 'unprotected' },
      retention: {
        forever: {
          en: 'They show who was qualified to take a past call.',
          zh: '证明以往通话的坐席具备资质。',
        },
      },
      merge: { order: 322, since: ALWAYS, version: ['changed_wall_ms'] },
      restore: 'records',
      encrypted: ['licences.sealed'],
    },
    courses: {
      content: 'data',
      retention: { forever: { en: 'Training records name them.', zh: '培训记录引用课程。' } },
      merge: { order: 323, since: ALWAYS, version: ['changed_wall_ms'] },
      restore: 'records',
      encrypted: [],
    },
    course_attempts: {
      content: { authority: 'unprotected' },
      retention: {
        expire: [{ days: 1827, after: 'wall_ms', where: 'NOT is_passed' }],
        note: {
          en: 'Only failed attempts. A pass shows who was qualified to take a past call.',
          zh: '仅删除未通过的记录；通过记录用于证明坐席资质。',
        },
      },
      merge: { order: 324, since: ALWAYS, version: ['changed_wall_ms'] },
      restore: 'records',
      encrypted: [],
    },
    qualification_overrides: {
      content: { authority: 'unprotected' },
      retention: 'bounded',
      merge: { order: 325, since: ALWAYS, version: ['changed_wall_ms'] },
      restore: 'records',
      encrypted: [],
    },
    qualification_settings: {
      content: { authority: 'encrypted' },
      retention: 'bounded',
      merge: 'review',
      restore: 'settings',
      encrypted: ['qualification_settings.json'],
    },
  },
});
