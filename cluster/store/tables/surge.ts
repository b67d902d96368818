/** The runs of the surge plan (appliance/business/channels/surge). They contain no personal data. */
import { trackChanges } from '../changes.js';
import { defineTables } from '../table-rules.js';

export const SURGE_TABLES = defineTables({
  baseline: [
    // `notified` is the last event of which the reserve agents were told: none, start or end.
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
    ...trackChanges('surges'),
  ],
  tables: {
    surges: {
      content: 'data',
      retention: { expire: [{ days: 1827, after: 'started_wall_ms' }] },
      merge: 'ignore',
      restore: 'records',
      beforeRestore:
        "UPDATE surges SET ended_wall_ms = COALESCE(ended_wall_ms, started_wall_ms), notified = 'end'",
      encrypted: [],
    },
  },
});
