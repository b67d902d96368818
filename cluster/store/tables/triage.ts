/** The clinical review of triage (appliance/business/patients/triage). */
import { trackChanges } from '../changes.js';
import { ALWAYS, defineTables } from '../table-rules.js';

/** Selects the version in force. Two sites may have given out the same number during a disaster. */
export const LATEST_TRIAGE_VERSION = 'FROM triage_versions ORDER BY version DESC, wall_ms DESC LIMIT 1';

export const TRIAGE_TABLES = defineTables({
  baseline: [
    // `contact_id` is the ID of a call or a conversation. The review erases `text`.
    `CREATE TABLE triage_cases (
  id TEXT NOT NULL PRIMARY KEY,
  contact_id TEXT NOT NULL,
  kind TEXT NOT NULL,
  channel TEXT NOT NULL,
  department TEXT NOT NULL,
  wall_ms INTEGER NOT NULL,
  reviewed_wall_ms INTEGER NOT NULL DEFAULT 0,
  text TEXT)`,
    // The draft of the next version. A removed example keeps its row without `text`, so that no merge brings it back.
    `CREATE TABLE triage_examples (
  id TEXT NOT NULL PRIMARY KEY,
  verdict TEXT NOT NULL,
  category TEXT NOT NULL,
  changed_wall_ms INTEGER NOT NULL,
  text TEXT)`,
    // `rules` and `examples` are what the clinician approved, as JSON.
    `CREATE TABLE triage_versions (
  id TEXT NOT NULL PRIMARY KEY,
  version INTEGER NOT NULL,
  approved_by TEXT NOT NULL,
  wall_ms INTEGER NOT NULL,
  rules TEXT NOT NULL,
  examples TEXT NOT NULL)`,
    ...trackChanges('triage_versions'),
  ],
  tables: {
    triage_cases: {
      content: 'data',
      retention: { expire: [{ days: 30, after: 'wall_ms' }] },
      merge: { order: 385, since: ALWAYS, version: ['reviewed_wall_ms'] },
      restore: 'records',
      encrypted: ['triage_cases.text'],
    },
    triage_examples: {
      content: 'data',
      retention: {
        expire: [{ days: 365, after: 'changed_wall_ms', where: 'text IS NULL' }],
        note: { en: 'Only removed examples.', zh: '仅删除已移除的示例。' },
      },
      merge: { order: 386, since: ALWAYS, version: ['changed_wall_ms'] },
      restore: 'records',
      encrypted: ['triage_examples.text'],
    },
    triage_versions: {
      content: { authority: 'unprotected' },
      retention: {
        expire: [{ days: 365, after: 'wall_ms', where: `id <> (SELECT id ${LATEST_TRIAGE_VERSION})` }],
        note: { en: 'The latest version stays.', zh: '最新版本保留。' },
      },
      merge: { order: 387, since: 'wall_ms >= ?', version: [], pageRows: 2 },
      restore: 'records',
      encrypted: ['triage_versions.examples'],
    },
  },
});
