/** The revisions of the change feed. A table becomes a topic with `trackChanges` beside its definition. */
import { defineTables } from '../table-rules.js';

export const CHANGES_TABLES = defineTables({
  baseline: [
    'CREATE TABLE change_revisions (topic TEXT NOT NULL PRIMARY KEY, revision INTEGER NOT NULL DEFAULT 0) WITHOUT ROWID',
  ],
  tables: {
    change_revisions: {
      content: 'data',
      retention: 'bounded',
      merge: 'ignore',
      restore: 'never',
      encrypted: [],
    },
  },
});
