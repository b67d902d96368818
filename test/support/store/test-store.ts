/**
 * The store for tests of a feature's rules. They send thousands of small requests, and the HTTP to rqlited costs several times
 * as much as the SQL. `npm test` therefore runs their SQL in the test's own process (docs/adr/0124).
 */
import { setImmediate } from 'node:timers/promises';
import sqlite from 'node-sqlite3-wasm';
import { clusterErrors } from '#cluster/errors.js';
import { refusalOf } from '#cluster/store/refusal.js';
import type { Row, Statement, StorePort } from '#cluster/store/store-port.js';
import type { TestContext } from '../spec.js';
import { startRqlited } from './rqlited-group.js';

/** Some statements contain the current time, so they are never used again. */
const PREPARED_MAX = 1000;

/** SQLite in memory, with the transactions and errors of `RqliteClient`. */
class MemoryStore implements StorePort {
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

  async execute(statements: readonly Statement[]): Promise<void> {
    await this.#transact(statements, 'COMMIT');
  }

  async query(statement: Statement): Promise<readonly Row[]> {
    // A query cannot write in rqlited either.
    const [rows = []] = await this.#transact([statement], 'ROLLBACK');
    return rows;
  }

  /** The request and the response each take a turn of the event loop, so that concurrent callers interleave. */
  async #transact(statements: readonly Statement[], end: 'COMMIT' | 'ROLLBACK'): Promise<Row[][]> {
    // As on the wire, undefined and Infinity become null.
    const received = JSON.parse(JSON.stringify(statements)) as Statement[];
    await setImmediate();
    if (!this.#database.isOpen) throw clusterErrors.STORE_CLOSED();
    try {
      this.#run(['BEGIN']);
      const results = received.map((statement) => this.#run(statement));
      this.#run([end]);
      return results;
    } finally {
      if (this.#database.inTransaction) this.#run(['ROLLBACK']);
      await setImmediate();
    }
  }

  #run([sql, ...values]: Statement): Row[] {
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

/** Returns an in-process store without tables, for unit tests of rules that are written in SQL. */
export function openMemoryStore(t: Pick<TestContext, 'defer'>): StorePort {
  return new MemoryStore(t);
}

/** Returns a store without tables, which is a real rqlited in a thorough run. */
export async function openTestStore(t: TestContext): Promise<StorePort> {
  return process.env['WARDLINE_TEST_IN_PROCESS'] !== '1'
    ? (await startRqlited(t)).client
    : openMemoryStore(t);
}
