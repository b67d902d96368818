/** The backup keys and the schedule. The backups themselves are files (ops/backup). */
import { defineTables } from '../table-rules.js';

export const BACKUPS_TABLES = defineTables({
  migrations: {
    12: [
      `CREATE TABLE backup_keys (
  key_id TEXT NOT NULL PRIMARY KEY,
  sealed TEXT NOT NULL,
  is_own INTEGER NOT NULL,
  created_wall_ms INTEGER NOT NULL,
  kit_wall_ms INTEGER
)`,
      'CREATE TABLE backup_settings (name TEXT NOT NULL PRIMARY KEY, value TEXT NOT NULL)',
    ],
  },
  tables: {
    backup_keys: {
      retention: 'forever',
      merge: 'review',
      restore: 'separately',
      encrypted: ['backup_keys.sealed'],
    },
    backup_settings: {
      retention: 'bounded',
      merge: 'review',
      restore: 'settings',
      beforeRestore: "DELETE FROM backup_settings WHERE name <> 'schedule'",
      encrypted: [],
    },
  },
});
