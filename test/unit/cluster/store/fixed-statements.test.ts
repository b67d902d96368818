/** Prepares the product's fixed SQL on the migrated schema. SQLite then resolves every table, column, index and trigger. */
import { SqliteDatabase } from '#cluster/archive/sqlite-database.js';
import { MIGRATIONS, planMigration } from '#cluster/store/migrations.js';
import { assert, spec } from '#test/support/spec.js';
import { listProductStatements } from '#test/support/store/fixed-statements.js';

const MIGRATED = MIGRATIONS.flatMap((migration) => planMigration(migration, 0));
/** Every replica evaluates a write by itself, and would get another value from these. */
const NOT_REPEATABLE =
  /\b(random(blob)?\(|current_(time|date)|(date|time|datetime|julianday|unixepoch)\(\))|'now'/i;

function openSchema(): SqliteDatabase {
  const database = new SqliteDatabase(':memory:');
  for (const [sql, ...values] of MIGRATED) database.run(sql, ...values);
  // The archive creates this table in its files (cluster/archive/sqlite-files.ts).
  database.run('CREATE TEMP TABLE expired (record)');
  return database;
}

function findProblem(database: SqliteDatabase, sql: string): string | undefined {
  try {
    database.prepare(sql);
    return undefined;
  } catch (error) {
    return (error as Error).message;
  }
}

/** A text that is not valid alone, such as a subquery that refers to an outer table, is checked as part of a longer one. */
function findProblems(
  database: SqliteDatabase,
  statements: readonly (readonly [path: string, sql: string])[],
): string[] {
  const results = statements.map(([path, sql]) => ({ path, sql, problem: findProblem(database, sql) }));
  const valid = [...MIGRATED.map(([sql]) => sql), ...results.flatMap((one) => (one.problem ? [] : one.sql))];
  return results.flatMap(({ path, sql, problem }) =>
    problem === undefined || valid.some((other) => other.includes(sql))
      ? []
      : `${path}: ${problem} in: ${sql}`,
  );
}

spec('the fixed SQL statements', { deadlineMs: 60_000 }, (it) => {
  it('of the product are valid on the migrated schema', (t) => {
    const database = openSchema();
    t.defer(() => {
      database.close();
    });
    const statements = listProductStatements();
    assert.equal(findProblems(database, statements), []);
    const writes = [...MIGRATED, ...statements.map(([, sql]) => [sql])].map(([sql]) => sql);
    assert.equal(
      writes.filter((sql) => !/^\s*SELECT/.test(sql) && NOT_REPEATABLE.test(sql)),
      [],
    );
    // The search itself must not fail silently.
    assert.ok(statements.length > 700, `found only ${String(statements.length)} statements`);
  });
});
