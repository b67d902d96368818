/** Compares the baseline with the schema that the migrations of release 1.3.0 have created. See README.md. */
import { applyMigrations, BASELINE_VERSION, MIGRATIONS } from '#cluster/store/migrations.js';
import type { StorePort } from '#cluster/store/store-port.js';
import { assert, assertRejects, spec, type TestContext } from '#test/support/spec.js';
import { query, run } from '#test/support/store/sample-rows.js';
import { readLines } from '#test/support/store/test-tables.js';
import { openMemoryStore, openTestStore } from '#test/support/store/test-store.js';
import { DEADLINE_MS, loadDump, readFixture } from './open-site.js';

const OPTIONS = { nowWallMs: 0, deadlineMs: DEADLINE_MS };
const BASELINE = { ...OPTIONS, migrations: MIGRATIONS.slice(0, 1) };

/** Returns the statement of each table, index and trigger, without its layout. */
async function readSchema(store: StorePort): Promise<readonly string[]> {
  const statements = await readLines(store, 'SELECT sql FROM sqlite_master WHERE sql NOT NULL');
  return statements.map((sql) => sql.replaceAll(/\s+/g, ' ').replaceAll(/ ?([(),]) ?/g, '$1')).toSorted();
}

async function readRows(store: StorePort): Promise<readonly string[]> {
  const tables = "SELECT name FROM pragma_table_list WHERE type = 'table' AND name NOT GLOB 'sqlite_*'";
  const rows: string[] = [];
  for (const table of await readLines(store, tables))
    for (const row of await query(store, `SELECT * FROM ${table}`))
      rows.push(`${table} ${JSON.stringify(row, Object.keys(row).toSorted())}`);
  return rows.toSorted();
}

async function openDump(t: TestContext, name: string): Promise<StorePort> {
  const store = openMemoryStore(t);
  await loadDump(store, readFixture(name));
  return store;
}

spec('the baseline', { deadlineMs: 60_000 }, (it) => {
  it('gives a new site the tables, indexes, triggers and rows of release 1.3.0', async (t) => {
    const [store, released] = [await openTestStore(t), await openDump(t, 'new-site.sql')];
    await applyMigrations(store, BASELINE);
    assert.equal(await readSchema(store), await readSchema(released));
    // Release 1.3.0 reads only the highest version, so the store is current for it too.
    await run(released, [
      'DELETE FROM schema_version WHERE version < (SELECT MAX(version) FROM schema_version)',
    ]);
    assert.equal(await readRows(store), await readRows(released));
  });

  it('leaves the store of a 1.3.0 site as it is', async (t) => {
    const store = await openDump(t, 'store.sql');
    const before = [await readSchema(store), await readRows(store)];
    assert.is(await applyMigrations(store, BASELINE), BASELINE_VERSION);
    assert.equal([await readSchema(store), await readRows(store)], before);
  });

  it('is followed by migrations that give an upgraded site the schema of a new one', async (t) => {
    const [upgraded, fresh] = [await openDump(t, 'store.sql'), openMemoryStore(t)];
    for (const store of [upgraded, fresh]) await applyMigrations(store, OPTIONS);
    assert.equal(await readSchema(upgraded), await readSchema(fresh));
  });

  it('refuses an older store, and leaves it as it is', async (t) => {
    for (const version of [1, 59, BASELINE_VERSION - 1]) {
      const store = openMemoryStore(t);
      await run(store, [
        'CREATE TABLE schema_version (version INTEGER NOT NULL PRIMARY KEY, applied_wall_ms INTEGER NOT NULL)',
        `INSERT INTO schema_version VALUES (${version}, 0)`,
      ]);
      const before = [await readSchema(store), await readRows(store)];
      await assertRejects(applyMigrations(store, OPTIONS), /older than that of release 1\.3/);
      assert.equal([await readSchema(store), await readRows(store)], before);
    }
  });
});
