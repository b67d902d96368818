import sqlite from 'node-sqlite3-wasm';
import { clusterErrors } from '#cluster/errors.js';
import { refusalOf } from '#cluster/store/refusal.js';
import type { Row, Statement } from '#cluster/store/store-port.js';
import type { TestContext } from '../spec.js';

/** Some statements contain the current time, so they are never used again. */
const PREPARED_MAX = 1000;

/** SQLite in memory, with the errors of `RqliteClient`. */
export class MemoryDatabase {
  readonly #database = new sqlite.Database();
  readonly #prepared = new Map<string, sqlite.Statement>();

  constructor(t: Pick<TestContext, 'defer'>) {
    // The default of rqlited.
    this.#database.exec('PRAGMA foreign_keys = OFF');
    t.defer(() => {
      for (const sql of this.#prepared.keys()) this.#forget(sql);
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
      if (this.#database.inTransaction) this.run(['ROLLBACK']);
    }
  }

  run([sql, ...values]: Statement): Row[] {
    // The binding would keep the old column names of a prepared `SELECT *`.
    if (/^(?:ALTER|DROP) /.test(sql) || this.#prepared.size > PREPARED_MAX)
      for (const known of this.#prepared.keys()) this.#forget(known);
    try {
      const prepared = this.#prepared.get(sql) ?? this.#database.prepare(sql);
      this.#prepared.set(sql, prepared);
      return prepared.all(values);
    } catch (error) {
      this.#forget(sql);
      throw refusalOf(sql, (error as Error).message);
    }
  }

  #forget(sql: string): void {
    try {
      this.#prepared.get(sql)?.finalize();
    } catch {
      // SQLite repeats the error of the statement's last run.
    }
    this.#prepared.delete(sql);
  }
}
