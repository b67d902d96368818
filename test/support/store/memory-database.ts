import type { StatementSync } from 'node:sqlite';
import { bindValues, SqliteDatabase } from '#cluster/archive/sqlite-database.js';
import { clusterErrors } from '#cluster/errors.js';
import { refusalOf } from '#cluster/store/refusal.js';
import type { Row, Statement } from '#cluster/store/store-port.js';
import type { TestContext } from '../spec.js';

/** Some statements contain the current time, so they are never used again. */
const PREPARED_MAX = 1000;

/** SQLite in memory, with the errors of `RqliteClient`. */
export class MemoryDatabase {
  readonly #database = new SqliteDatabase(':memory:');
  readonly #prepared = new Map<string, StatementSync>();

  constructor(t: Pick<TestContext, 'defer'>) {
    t.defer(() => {
      this.#database.close();
    });
  }

  commit(statements: readonly Statement[]): void {
    this.rollBackAfter(() => {
      for (const statement of statements) this.run(statement);
      this.run(['COMMIT']);
    });
  }

  /** Runs `work` in a transaction, and undoes whatever it has not committed. */
  rollBackAfter<T>(work: () => T): T {
    if (!this.#database.isOpen) throw clusterErrors.STORE_CLOSED();
    this.run(['BEGIN']);
    try {
      return work();
    } finally {
      if (this.#database.isTransaction) this.run(['ROLLBACK']);
    }
  }

  run([sql, ...values]: Statement): Row[] {
    if (this.#prepared.size > PREPARED_MAX) this.#prepared.clear();
    try {
      const prepared = this.#prepared.get(sql) ?? this.#database.prepare(sql);
      this.#prepared.set(sql, prepared);
      // Node's rows have no prototype, unlike those that rqlited sends as JSON.
      return prepared.all(...bindValues(values)).map((row) => ({ ...row }));
    } catch (error) {
      throw refusalOf(sql, (error as Error).message);
    }
  }
}
