/** The survey tables (docs/developer/surveys.md). `sealed` is encrypted. */
import { keyColumn } from '../archive/series.js';
import { ALWAYS, defineTables } from '../table-rules.js';

export const SURVEYS_TABLES = defineTables({
  migrations: {
    24: [
      // One row for each survey that was offered. `score` (1 to 5) is null until the patient answers. `channel` is `call`,
      // `chat` or `sms`, and `ticket` is null, `due` or `opened`. `answers` maps question IDs to numbers.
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
      // `state` is `new` until the link has been handed to the patient, and then `sent`. A DR promotion makes `new` `unknown`.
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
  },
  tables: {
    survey_responses: {
      retention: {
        archive: { series: 'surveys', key: keyColumn('contact_id'), time: 'offered_wall_ms' },
      },
      merge: { order: 328, since: 'offered_wall_ms >= ?', version: ['answered_wall_ms'] },
      restore: 'records',
      encrypted: ['survey_responses.sealed'],
      hashes: { columns: ['phone_hash'], fields: ['survey_responses.sealed'], property: 'phone' },
    },
    survey_links: {
      retention: { custom: 'Until the link has expired.' },
      merge: { order: 207, since: ALWAYS, rank: "state = 'sent'", version: [] },
      restore: 'never',
      encrypted: ['survey_links.sealed'],
    },
  },
});
