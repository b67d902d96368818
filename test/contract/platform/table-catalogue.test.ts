/** Checks the table catalogue against the migrated schema. Every case covers a new table without a change here. */
import { readTables, type Table } from '#cluster/dr/salvage.js';
import { BEFORE_RESTORE, findMergeRule, TABLES } from '#cluster/store/catalogue.js';
import { applyMigrations, BASELINE_VERSION, MIGRATIONS } from '#cluster/store/migrations.js';
import type { StorePort } from '#cluster/store/store-port.js';
import { defineTables } from '#cluster/store/table-rules.js';
import { FEATURE_TABLES } from '#cluster/store/tables/index.js';
import { exampleSite } from '#ops/tooling/lab/example-site.js';
import { parseNode } from '#firmware-config/load/parse-node.js';
import { parseSite } from '#firmware-config/load/parse-site.js';
import { DATA_FOLDERS } from '#firmware-config/paths/data-folders.js';
import { panelFiles } from '#firmware-config/paths/panel-files.js';
import { planServices } from '#firmware-config/services/plan-services.js';
import { readProjectFiles } from '#test/support/project-files.js';
import { assert, spec } from '#test/support/spec.js';
import { startRqlited } from '#test/support/store/rqlited-group.js';
import { addSampleRows, listFilled, query, run } from '#test/support/store/sample-rows.js';

const DEADLINE_MS = 30_000;

// @ts-expect-error A table without rules must not compile.
defineTables({ migrations: { 1: ['CREATE TABLE notes (id TEXT)', ...BEFORE_RESTORE] }, tables: {} });
// @ts-expect-error Nor one of the baseline.
defineTables({ baseline: ['CREATE TABLE notes (id TEXT)'], tables: {} });
// @ts-expect-error Nor if its statement starts on a new line.
defineTables({ migrations: { 1: ['\n  CREATE TABLE notes (id TEXT)'] }, tables: {} });
// The name is also found in this spelling.
defineTables({
  migrations: { 1: ['CREATE TABLE IF NOT EXISTS notes(id TEXT)'] },
  tables: { notes: TABLES[0]! },
});

spec('the table catalogue', { deadlineMs: DEADLINE_MS }, (it, before) => {
  let store: StorePort;
  let schema: readonly Table[];

  before({ deadlineMs: 60_000 }, async (t) => {
    ({ client: store } = await startRqlited(t));
    await applyMigrations(store, { nowWallMs: 0, deadlineMs: DEADLINE_MS });
    schema = await readTables(store);
    await addSampleRows(store);
  });

  it('has exactly one entry for each table of the migrated schema', () => {
    assert.equal(TABLES.map(({ name }) => name).toSorted(), schema.map(({ name }) => name).toSorted());
  });

  it('gives each new migration the next number, because a site never applies a number twice', () => {
    assert.equal(
      MIGRATIONS.map(({ version }) => version),
      MIGRATIONS.map((_, index) => BASELINE_VERSION + index),
    );
    const numbers = FEATURE_TABLES.flatMap(({ migrations }) => Object.keys(migrations).map(Number));
    assert.equal(numbers, [...new Set(numbers)], 'two features have the same number');
  });

  it('names only columns that exist', () => {
    for (const { name, retention, seal, hashes, encrypted, reencryption } of TABLES) {
      const { version, separate, key } = findMergeRule(name) ?? {};
      const named = [
        version,
        separate,
        key,
        seal?.key,
        hashes?.columns,
        hashes?.version,
        reencryption?.skipsColumn,
      ];
      // The list of columns has no generated ones, such as the time of an audit entry.
      if (typeof retention === 'object' && 'archive' in retention && name !== 'audit_entries')
        named.push(retention.archive.key);
      const { columns } = schema.find((table) => table.name === name)!;
      for (const column of named.flatMap((some) => some ?? []))
        assert.ok(columns.includes(column), `${name}.${column}`);
      assert.ok(seal === undefined || encrypted.length <= 1, name);
    }
  });

  it('has a trigger for each table that is deleted with its parent', async () => {
    const triggers = await query(store, "SELECT tbl_name, sql FROM sqlite_master WHERE type = 'trigger'");
    for (const { name, retention } of TABLES) {
      if (typeof retention !== 'object' || !('with' in retention)) continue;
      const deletes = new RegExp(`(AFTER|BEFORE) DELETE ON .*DELETE FROM ${name}\\b`, 's');
      assert.ok(
        triggers.some((one) => one['tbl_name'] === retention.with && deletes.test(String(one['sql']))),
        name,
      );
    }
  });

  it('has a planned destruction dropped from a backup, each table before the one that selects its rows', async () => {
    await run(store, [
      'UPDATE key_destructions SET certificate = NULL',
      'UPDATE expired_recordings SET erased_wall_ms = NULL, call_id = (SELECT call_id FROM key_destruction_calls)',
      ...BEFORE_RESTORE.map((sql) => sql.replaceAll('?1', '0')),
    ]);
    const left = await listFilled(store);
    for (const name of ['key_destruction_calls', 'key_destructions', 'expired_recordings'])
      assert.not.ok(left.includes(name), name);
  });
});

spec('the catalogue of data folders', { deadlineMs: DEADLINE_MS }, (it) => {
  it('is the only product code that builds a path on the data disk', () => {
    const builders = [...readProjectFiles()].filter(
      ([path, text]) => /^(?!test\/).*\.ts$/.test(path) && /[{.]data\}\/|join\([\w.]*paths\.data,/.test(text),
    );
    assert.equal(
      builders.map(([path]) => path),
      ['firmware-config/paths/data-folders.ts'],
    );
  });

  it("has an entry for every folder of a service, and for every folder among the panel's files", () => {
    const site = parseSite(exampleSite());
    const paths = site.nodes.flatMap(({ id }) => {
      const node = parseNode({ version: 1, nodeId: id, paths: { data: '/data' } });
      const services = planServices(site, node).flatMap(({ directories }) =>
        directories.map(({ path }) => path),
      );
      return [...services, ...Object.values(panelFiles(node)).map(String)];
    });
    // The panel keeps data of several kinds, so each of its subfolders has its own entry.
    const folders = paths.flatMap((path) => /^\/data\/((?:admin\/)?[\w-]+)(?:\/|$)/.exec(path)?.[1] ?? []);
    assert.ok(folders.includes('admin/attachments') && folders.includes('rqlite'));
    assert.equal(
      folders.filter((name) => !(name in DATA_FOLDERS)),
      [],
    );
    const subfolders = /panelFiles\(\w+\)\.folder\}\/[\w-]+[`/]/;
    assert.equal(
      [...readProjectFiles()]
        .filter(([path, text]) => !path.startsWith('test/') && subfolders.test(text))
        .map(([path]) => path),
      [],
    );
  });
});
