/** Repeats the product's writes, as a sender does after a lost response, and fails the test if a repeat has any effect. */
import type { Statement } from '#cluster/store/store-port.js';
import { projectRoot } from '../project-files.js';
import type { TestContext } from '../spec.js';
import type { MemoryDatabase } from './memory-database.js';

/** The senders of retried writes and of migrations take these refusals as a success. */
const ALREADY_APPLIED = /UNIQUE constraint failed: (write_receipts|schema_version)\./;
/** These counters only tell a reader to look again, so it does not matter how far they advance. */
const CHANGE_SIGNALS = new Set([
  'change_revisions.revision',
  'report_periods.changes',
  'risk_revision.revision',
  'site_lease.renewals',
]);
const WRITTEN_TABLE = /(?<=\b(?:INTO|UPDATE(?: OR \w+)?|DELETE FROM)\s+"?)\w+/gi;
/** Matches a stack frame of the product, except for the classes that only pass a write on. */
const PRODUCT_FRAME =
  /^(?!.*\/(test|node_modules)\/|.*\/store\/(failover-)?store\.).*\/(appliance|cluster|ops|web-admin)\//m;

/** A test's own writes need not be safe to repeat, except in a hook that the product calls. */
export function isCalledByProduct(): boolean {
  return PRODUCT_FRAME.test(new Error('caller').stack?.replaceAll(projectRoot, '') ?? '');
}

export class RepeatCheck {
  readonly #database: MemoryDatabase;
  readonly #problems = new Set<string>();

  /** The failure comes at the end of the test, because the product would catch the error of many a write. */
  constructor(t: Pick<TestContext, 'defer'>, database: MemoryDatabase) {
    this.#database = database;
    t.defer(() => {
      if (this.#problems.size === 0) return;
      const advice = 'A write is not safe to repeat. Send it with Store.write, or make it idempotent.';
      throw new Error([advice, ...this.#problems].join('\n'));
    });
  }

  /** Call this directly after the statements have been committed. The repeat is rolled back. */
  repeat(statements: readonly Statement[]): void {
    try {
      const repeated = this.#database.rollBackAfter(() => {
        const writers = new Set(statements.filter((one) => this.#writesRows(one)).map(([sql]) => sql));
        const byTable = new Map<string, string[]>();
        for (const sql of writers)
          for (const table of this.#listWrittenTables(sql))
            byTable.set(table, [...(byTable.get(table) ?? []), sql]);
        return [...byTable].map(([table, sql]) => ({ table, sql, content: this.#read(table) }));
      });
      for (const { table, sql, content } of repeated)
        if (content !== this.#read(table))
          this.#problems.add(`The repeat changes ${table}: ${sql.join('; ')}`);
    } catch (error) {
      const { message } = error as Error;
      if (!ALREADY_APPLIED.test(message)) this.#problems.add(`The repeat fails: ${message}`);
    }
  }

  #writesRows(statement: Statement): boolean {
    const count = (): unknown => this.#database.run(['SELECT total_changes() AS count'])[0]?.['count'];
    const before = count();
    this.#database.run(statement);
    return count() !== before;
  }

  /** Includes the tables that triggers write. */
  #listWrittenTables(sql: string): ReadonlySet<string> {
    const triggers = "SELECT sql FROM sqlite_master WHERE type = 'trigger' AND tbl_name = ?";
    const tables = new Set(sql.match(WRITTEN_TABLE));
    for (const table of tables)
      for (const trigger of this.#database.run([triggers, table]))
        for (const name of String(trigger['sql']).match(WRITTEN_TABLE) ?? []) tables.add(name);
    return tables;
  }

  /** Returns all rows as one text, or undefined if there is no such table. */
  #read(table: string): unknown {
    const row = this.#database
      .run(['SELECT name FROM pragma_table_info(?)', table])
      .filter(({ name }) => !CHANGE_SIGNALS.has(`${table}.${String(name)}`))
      .map(({ name }) => `quote("${String(name)}")`)
      .join(" || ',' || ");
    if (row === '') return undefined;
    const sql = `SELECT group_concat(line, ';') AS content FROM (SELECT ${row} AS line FROM "${table}" ORDER BY 1)`;
    return this.#database.run([sql])[0]?.['content'];
  }
}
