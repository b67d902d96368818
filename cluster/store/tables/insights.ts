/** How the assistant's contacts ended, and what it could not answer (appliance/business/patients/insights). */
import { ALWAYS, defineTables } from '../table-rules.js';

export const INSIGHTS_TABLES = defineTables({
  baseline: [
    // The key is a keyed hash of the call's or chat's ID. An hour after its last turn, a contact moves into the counts.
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
    // Equal questions have the same keyed hash. The text is erased when staff have dealt with the question.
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
  tables: {
    assistant_contacts: {
      content: 'data',
      retention: 'bounded',
      // The other site may have counted the contact already.
      merge: 'ignore',
      restore: 'never',
      encrypted: [],
    },
    assistant_counts: {
      content: 'data',
      retention: { expire: [{ days: 400, after: 'day', isDate: true }] },
      // If both sites served on a day, the higher count stays.
      merge: { order: 392, since: "day >= date(? / 1000, 'unixepoch', '-1 day')", version: ['contacts'] },
      restore: 'records',
      encrypted: [],
    },
    unanswered_questions: {
      content: 'data',
      retention: { expire: [{ days: 14, after: 'asked_wall_ms' }] },
      merge: { order: 393, since: ALWAYS, version: ['is_closed'] },
      restore: 'records',
      encrypted: ['unanswered_questions.text'],
    },
  },
});
