/** The authentic versions of the rows that grant authority (cluster/store/seals). */
import { greatest } from '../compare-rows.js';
import type { Row, Statement } from '../store-port.js';
import { ALWAYS, defineTables } from '../table-rules.js';

const COLUMNS = ['table_name', 'row_id', 'body', 'seal'];

function planCopySeal(row: Row): Statement {
  return [
    `INSERT OR IGNORE INTO sealed_rows (${COLUMNS.join(', ')}) VALUES (?, ?, ?, ?)`,
    ...COLUMNS.map((column) => String(row[column])),
  ];
}

export const SEALS_TABLES = defineTables({
  baseline: [
    `CREATE TABLE sealed_rows (
  seq INTEGER PRIMARY KEY AUTOINCREMENT,
  table_name TEXT NOT NULL,
  row_id TEXT NOT NULL,
  body TEXT NOT NULL,
  seal TEXT NOT NULL UNIQUE
)`,
    'CREATE INDEX sealed_rows_row ON sealed_rows (table_name, row_id)',
    'CREATE TABLE active_settings (kind TEXT NOT NULL PRIMARY KEY, sequence INTEGER NOT NULL, sealed TEXT NOT NULL)',
  ],
  tables: {
    // The latest version of each feature's settings that a panel has seen (seals/check-settings.ts).
    active_settings: {
      content: { authority: 'sealed' },
      retention: 'bounded',
      merge: 'ignore',
      restore: 'never',
      encrypted: ['active_settings.sealed'],
      seal: { key: ['kind'], merge: greatest(({ sequence }) => [sequence]) },
    },
    sealed_rows: {
      content: { authority: 'signed' },
      retention: {
        custom: {
          en: 'Until a later version replaces it, or its row grants nothing any more.',
          zh: '保留至被新版本取代，或对应记录不再授予任何权限。',
        },
      },
      // The panels verify these versions, decide between them, and then update the plain rows.
      merge: {
        order: 100,
        since: ALWAYS,
        key: ['seal'],
        pageRows: 100,
        plan: (row, known) => (known === undefined ? [planCopySeal(row)] : []),
        version: [],
      },
      restore: 'separately',
      encrypted: [
        'accounts.totpKey',
        'active_settings.sealed',
        'alert_channels.sealed',
        'backup_keys.sealed',
        'sharing_consents.sealed',
      ],
      // A change in SQL would break the seals.
      reencryption: { skipsTable: true },
    },
  },
});
