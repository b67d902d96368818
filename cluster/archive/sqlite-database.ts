/** Opens a SQLite database that runs the store's statements as rqlited does. Every call blocks. */
import { DatabaseSync, type SQLInputValue } from 'node:sqlite';
import type { Row, SqlValue } from '../store/store-port.js';

/** Node binds every number as REAL. rqlited binds a whole number as INTEGER, which matters in a division or a cast to text. */
export function bindValues(values: readonly SqlValue[]): SQLInputValue[] {
  return values.map((value) => {
    if (typeof value === 'boolean') return BigInt(value);
    return typeof value === 'number' && Number.isSafeInteger(value) ? BigInt(value) : value;
  });
}

export class SqliteDatabase extends DatabaseSync {
  constructor(path: string, { readOnly = false } = {}) {
    // rqlited enforces no foreign keys, and the defensive mode would ignore `journal_mode = OFF`.
    super(path, { readOnly, enableForeignKeyConstraints: false, defensive: false });
    // A sort or a VACUUM must not leave patient data in a temporary file.
    this.exec('PRAGMA temp_store = MEMORY');
  }

  all(sql: string, ...values: readonly SqlValue[]): readonly Row[] {
    return this.prepare(sql).all(...bindValues(values));
  }

  /** @returns The number of changed rows. */
  run(sql: string, ...values: readonly SqlValue[]): number {
    return Number(this.prepare(sql).run(...bindValues(values)).changes);
  }
}
