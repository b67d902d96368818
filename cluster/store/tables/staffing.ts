/** The table of the weekly rosters (web-admin/features/workforce/staffing). `draft` and `published` are JSON lists of shifts. */
import { defineTables } from '../table-rules.js';

export const STAFFING_TABLES = defineTables({
  baseline: [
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
  tables: {
    rosters: {
      content: 'data',
      retention: { expire: [{ days: 1096, after: 'week', isDate: true }] },
      merge: { order: 310, since: 'changed_wall_ms >= ?', version: ['changed_wall_ms'] },
      restore: 'records',
      encrypted: [],
    },
  },
});
