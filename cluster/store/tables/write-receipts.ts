/** The IDs of the latest writes that may be retried (write-with-retry.ts). */
import { defineTables } from '../table-rules.js';

export const WRITE_RECEIPTS_TABLES = defineTables({
  baseline: [
    'CREATE TABLE write_receipts (seq INTEGER NOT NULL PRIMARY KEY, id TEXT NOT NULL UNIQUE)',
    // Receipts expire by number and not by age, so neither a long outage nor a wrong clock removes one early.
    `CREATE TRIGGER write_receipts_added AFTER INSERT ON write_receipts BEGIN
      DELETE FROM write_receipts WHERE seq <= NEW.seq - 20000; END`,
  ],
  tables: {
    write_receipts: {
      content: 'data',
      retention: 'bounded',
      merge: 'ignore',
      restore: 'never',
      encrypted: [],
    },
  },
});
