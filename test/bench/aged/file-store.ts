/** A SQLite file that the product's code can use as its store. It needs no rqlited. */
import { SqliteDatabase } from '#cluster/archive/sqlite-database.js';
import { applyMigrations } from '#cluster/store/migrations.js';
import type { Row, Statement, StorePort } from '#cluster/store/store-port.js';

export class FileStore implements StorePort {
  readonly database: SqliteDatabase;

  private constructor(path: string) {
    this.database = new SqliteDatabase(path);
    this.database.exec(`PRAGMA journal_mode = OFF; PRAGMA synchronous = OFF; PRAGMA locking_mode = EXCLUSIVE;
      PRAGMA cache_size = -200000`);
  }

  /** Creates a file with the store's tables. */
  static async create(path: string): Promise<FileStore> {
    const store = new FileStore(path);
    await applyMigrations(store, { nowWallMs: Date.now(), deadlineMs: Infinity });
    return store;
  }

  /** Unlike the real store, it does not undo the statements before one that fails. */
  async execute(statements: readonly Statement[]): Promise<void> {
    for (const [sql, ...values] of statements) this.database.run(sql, ...values);
  }

  async query([sql, ...values]: Statement): Promise<readonly Row[]> {
    // The migrations start by asking for a table that a new file lacks.
    if (sql.endsWith('FROM schema_version')) return [];
    return this.database.all(sql, ...values);
  }
}
