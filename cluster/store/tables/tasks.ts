/** Who has taken which task (docs/developer/tasks.md). The tasks themselves are derived from the tables of their sources. */
import { defineTables } from '../table-rules.js';

export const TASKS_TABLES = defineTables({
  migrations: {
    73: [
      `CREATE TABLE task_claims (
  cause TEXT NOT NULL PRIMARY KEY,
  account TEXT NOT NULL,
  state TEXT NOT NULL,
  wall_ms INTEGER NOT NULL)`,
    ],
  },
  tables: {
    task_claims: {
      content: 'data',
      retention: { expire: [{ days: 1, after: 'wall_ms' }] },
      // A claim lasts 30 minutes. Without it, its task is open again.
      merge: 'ignore',
      restore: 'never',
      encrypted: [],
    },
  },
});
