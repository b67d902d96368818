/** Drills, promotions and other operations (ops/runner), their signed reports, and the drill schedule. */
import { DAY_MS } from '../../base/durations.js';
import { trackChanges } from '../changes.js';
import { findJsonField, greatest } from '../compare-rows.js';
import { defineTables } from '../table-rules.js';

/** The index `operations_started` has this expression. */
export const OPERATION_START = "iif(json_valid(record), record ->> 'startedWallMs', NULL)";

/** Returns a row while any operation is under way. */
export const RUNNING_OPERATION = "SELECT 1 FROM operations WHERE state IN ('running', 'undoing') LIMIT 1";

/** Returns a row until the last node has switched to the new release, or back. */
export const RUNNING_UPGRADE =
  "SELECT 1 FROM operations o WHERE o.state IN ('running', 'undoing') AND o.kind = 'upgrade'";

export const OPERATIONS_TABLES = defineTables({
  baseline: [
    `CREATE TABLE operations (
  operation_id TEXT NOT NULL PRIMARY KEY,
  kind TEXT NOT NULL,
  state TEXT NOT NULL,
  term INTEGER NOT NULL,
  revision INTEGER NOT NULL,
  record TEXT NOT NULL
)`,
    'CREATE INDEX operations_state ON operations (state)',
    `CREATE INDEX operations_started ON operations (${OPERATION_START})`,
    `CREATE TABLE operation_reports (
  operation_id TEXT NOT NULL,
  format TEXT NOT NULL,
  base64 TEXT NOT NULL,
  PRIMARY KEY (operation_id, format)
)`,
    'CREATE TABLE drill_schedules (kind TEXT NOT NULL PRIMARY KEY, schedule TEXT NOT NULL, since_wall_ms INTEGER NOT NULL)',
    // One row, which the health check writes to measure replication.
    'CREATE TABLE drill_marker (id INTEGER NOT NULL PRIMARY KEY, marker TEXT NOT NULL)',
    ...trackChanges('drill_schedules'),
    ...trackChanges('operations'),
  ],
  tables: {
    operations: {
      content: { authority: 'sealed' },
      retention: {
        forever: {
          en: 'They list the signed reports of drills, promotions and restores.',
          zh: '是演练、灾备切换和恢复的签名报告的目录。',
        },
      },
      merge: 'review',
      restore: 'records',
      beforeRestore: "DELETE FROM operations WHERE state IN ('running', 'undoing')",
      encrypted: [],
      seal: {
        key: ['operation_id'],
        merge: greatest(({ term, revision }) => [term, revision]),
        window: {
          ms: 30 * DAY_MS,
          sql: `${OPERATION_START} >= ?`,
          timeOf: ({ record }) => Number(findJsonField(record, 'startedWallMs')),
        },
        findRestorable: (row) => (row['state'] === 'running' || row['state'] === 'undoing' ? undefined : row),
      },
    },
    operation_reports: {
      content: 'data',
      retention: { archive: { series: 'reports', key: 'operation_id', isFinal: true } },
      merge: 'review',
      restore: 'records',
      encrypted: [],
    },
    drill_schedules: {
      content: { authority: 'sealed' },
      retention: 'bounded',
      merge: 'review',
      restore: 'settings',
      encrypted: [],
      seal: { key: ['kind'] },
    },
    drill_marker: {
      content: 'data',
      retention: 'bounded',
      merge: 'review',
      restore: 'never',
      encrypted: [],
    },
  },
});
