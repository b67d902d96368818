/** The tables of service level targets and quality reviews (web-admin/features/workforce/supervision and quality). */
import { defineTables } from '../table-rules.js';

export const SUPERVISION_TABLES = defineTables({
  baseline: [
    `CREATE TABLE department_settings (
  name TEXT NOT NULL,
  department TEXT NOT NULL,
  revision INTEGER NOT NULL,
  json TEXT NOT NULL,
  PRIMARY KEY (name, department)
)`,
    // The comment is encrypted. A skipped review keeps its row, so that the call is not sampled again.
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
  tables: {
    department_settings: {
      content: 'data',
      retention: 'bounded',
      merge: 'review',
      restore: 'settings',
      encrypted: [],
    },
    quality_reviews: {
      content: 'data',
      retention: { expire: [{ days: 1096, after: 'call_wall_ms' }] },
      merge: { order: 309, since: 'changed_wall_ms >= ?', version: ['revision', 'changed_wall_ms'] },
      restore: 'records',
      encrypted: ['quality_reviews.comment'],
    },
  },
});
