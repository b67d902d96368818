/** The state of the store and of the DR site (cluster/dr). migrations.ts creates `schema_version`. */
import { trackChanges } from '../changes.js';
import { defineTables } from '../table-rules.js';

export const SITE_TABLES = defineTables({
  baseline: [
    // One row, which only the two-two-one layout uses (cluster/site-role/site-lease.ts).
    `CREATE TABLE site_lease (
  id INTEGER PRIMARY KEY CHECK (id = 1),
  renewals INTEGER NOT NULL,
  phase TEXT NOT NULL,
  promotion_id TEXT NOT NULL,
  is_drill INTEGER NOT NULL
)`,
    "INSERT INTO site_lease VALUES (1, 0, 'waiting', '', 0)",
    'CREATE TABLE failback_setting (id INTEGER NOT NULL PRIMARY KEY, after_minutes INTEGER)',
    // One row for each promotion and old node (cluster/dr). `state` is `pending`, `merged` or `lost`.
    // `is_released` is set once an operator has decided that the promoted site sends reminders before the merge.
    `CREATE TABLE site_merges (
  epoch INTEGER NOT NULL,
  node_id TEXT NOT NULL,
  promoted_wall_ms INTEGER NOT NULL,
  state TEXT NOT NULL DEFAULT 'pending',
  is_released INTEGER NOT NULL DEFAULT 0,
  PRIMARY KEY (epoch, node_id)
)`,
    // One row: the last time at which the site ran with a trusted clock (clock-guard.ts).
    'CREATE TABLE clock_guard (id INTEGER PRIMARY KEY CHECK (id = 1), wall_ms INTEGER NOT NULL)',
    ...trackChanges('clock_guard'),
  ],
  tables: {
    clock_guard: {
      content: 'data',
      retention: 'bounded',
      merge: 'ignore',
      // New machines have no history by which to judge their clocks, so the backup supplies it.
      restore: 'settings',
      encrypted: [],
    },
    schema_version: {
      content: 'data',
      retention: 'bounded',
      merge: 'ignore',
      restore: 'never',
      encrypted: [],
    },
    site_lease: {
      content: 'data',
      retention: 'bounded',
      merge: 'ignore',
      restore: 'never',
      encrypted: [],
    },
    failback_setting: {
      content: 'data',
      retention: 'bounded',
      merge: 'review',
      restore: 'settings',
      encrypted: [],
    },
    site_merges: {
      content: 'data',
      retention: {
        forever: {
          en: 'One row for each promotion and old node.',
          zh: '每次灾备切换的每个原节点各一条记录。',
        },
      },
      merge: 'ignore',
      restore: 'never',
      encrypted: [],
    },
  },
});
