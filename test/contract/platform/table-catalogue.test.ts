/** Checks the table catalogue against the migrated schema. Every case covers a new table without a change here. */
import { deleteExpiredRows } from '#appliance/business/base/expired-rows.js';
import { RealClock } from '#cluster/base/clock.js';
import { DAY_MS } from '#cluster/base/durations.js';
import { readTables, salvageRecords, type Table } from '#cluster/dr/salvage.js';
import { BEFORE_RESTORE, findMergeRule, TABLES } from '#cluster/store/catalogue.js';
import { applyMigrations, MIGRATIONS } from '#cluster/store/migrations.js';
import type { Statement, StorePort } from '#cluster/store/store-port.js';
import { Store } from '#cluster/store/store.js';
import { defineTables } from '#cluster/store/table-rules.js';
import { FEATURE_TABLES } from '#cluster/store/tables/index.js';
import { readProjectFiles } from '#test/support/project-files.js';
import { assert, spec } from '#test/support/spec.js';
import { startRqlited } from '#test/support/store/rqlited-group.js';

const DEADLINE_MS = 30_000;
/** These rows would erase the sample rows of other tables if they had the same keys. */
const ERASURES = new Set(['expired_recordings', 'his_removals']);

// @ts-expect-error A table without rules must not compile.
defineTables({ migrations: { 1: ['CREATE TABLE notes (id TEXT)', ...BEFORE_RESTORE] }, tables: {} });
// @ts-expect-error Nor if its statement starts on a new line.
defineTables({ migrations: { 1: ['\n  CREATE TABLE notes (id TEXT)'] }, tables: {} });
// The name is also found in this spelling.
defineTables({
  migrations: { 1: ['CREATE TABLE IF NOT EXISTS notes(id TEXT)'] },
  tables: { notes: TABLES[0]! },
});

const query = (store: StorePort, ...statement: Statement) => store.query(statement, 'weak', DEADLINE_MS);
const run = (store: StorePort, sqls: readonly string[]) =>
  store.execute(
    sqls.map((sql) => [sql]),
    DEADLINE_MS,
  );

/** Adds a row in which every number is 1 and every text is the same JSON object, unless a constraint refuses it. */
async function addSampleRows(store: StorePort): Promise<void> {
  const inserts: string[] = [];
  for (const { name } of TABLES) {
    const text = `'{"wallMs":${ERASURES.has(name) ? '2' : '1'}}'`;
    const columns = await query(store, 'SELECT type FROM pragma_table_info(?)', name);
    inserts.push(
      `INSERT OR IGNORE INTO ${name} VALUES (${columns.map(({ type }) => (type === 'TEXT' ? text : '1')).join()})`,
    );
  }
  await run(store, inserts);
}

async function listFilled(store: StorePort): Promise<readonly string[]> {
  const selects = TABLES.map(({ name }) => `SELECT '${name}' AS name FROM ${name}`);
  return (await query(store, selects.join(' UNION '))).map(({ name }) => String(name));
}

spec('the table catalogue', { deadlineMs: DEADLINE_MS }, (it, before) => {
  let outdated: StorePort;
  let current: StorePort;
  let schema: readonly Table[];

  before({ deadlineMs: 60_000 }, async (t) => {
    [{ client: outdated }, { client: current }] = await Promise.all([startRqlited(t), startRqlited(t)]);
    await Promise.all(
      [outdated, current].map((store) => applyMigrations(store, { nowWallMs: 0, deadlineMs: DEADLINE_MS })),
    );
    schema = await readTables(current);
    await addSampleRows(outdated);
  });

  async function mergeTwice() {
    await salvageRecords({ outdated, current }, 0);
    const { mergedRows, unmerged } = await salvageRecords({ outdated, current }, 0);
    assert.is(mergedRows, 0);
    return unmerged.map(({ table }) => table);
  }

  it('has exactly one entry for each table of the migrated schema', () => {
    assert.equal(TABLES.map(({ name }) => name).toSorted(), schema.map(({ name }) => name).toSorted());
  });

  it('gives each new migration the next number, because a site never applies a number twice', () => {
    assert.equal(
      MIGRATIONS.map(({ version }) => version),
      MIGRATIONS.map((_, index) => index + 1),
    );
    const numbers = FEATURE_TABLES.flatMap(({ migrations }) => Object.keys(migrations).map(Number));
    const shared = numbers.filter((number, index) => number !== 49 && numbers.indexOf(number) < index);
    assert.equal(
      shared.toSorted((a, b) => a - b),
      [1, 2, 22, 26, 40, 42],
    );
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
      if (typeof retention === 'object' && 'archive' in retention) named.push(retention.archive.key.column);
      const { columns } = schema.find((table) => table.name === name)!;
      for (const column of named.flatMap((some) => some ?? []))
        assert.ok(columns.includes(column), `${name}.${column}`);
      assert.ok(seal === undefined || encrypted.length <= 1, name);
    }
  });

  it('has a row that only the old site has merged, listed or ignored, as declared', async () => {
    const listed = await mergeTwice();
    const [sampled, merged] = await Promise.all([listFilled(outdated), listFilled(current)]);
    assert.ok(sampled.length > 100);
    for (const { name, merge } of TABLES.filter((table) => sampled.includes(table.name))) {
      // A merge never creates an account.
      const isReviewed = merge === 'review' || name === 'accounts';
      assert.is(listed.includes(name), isReviewed, name);
      if (merge !== 'ignore') assert.is(merged.includes(name), !isReviewed, name);
    }
  });

  it('has the later version of a row win, whichever site wrote it', async () => {
    // The dr-merge tests cover the ranked and the joined tables, whose order depends on the content of a row.
    const versioned = (await listFilled(outdated)).flatMap((name) => {
      const { version: [column] = [], rank, isJoined } = findMergeRule(name) ?? {};
      return column === undefined || (rank ?? isJoined) !== undefined ? [] : { name, column };
    });
    for (const [store, version] of [
      [outdated, 2],
      [current, 3],
    ] as const) {
      await run(
        store,
        versioned.map(({ name, column }) => `UPDATE ${name} SET ${column} = ${String(version)}`),
      );
      await mergeTwice();
      for (const { name, column } of versioned)
        assert.equal(await query(current, `SELECT ${column} AS version FROM ${name}`), [{ version }], name);
    }
  });

  it('has rows deleted after their period, in as many batches as needed, and only at a serving site', async () => {
    const clock = new RealClock();
    const store = new Store(outdated, clock);
    const limitWallMs = Math.floor(clock.wallMs()) - 8 * DAY_MS;
    await run(outdated, [
      `WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < 1500)
        INSERT INTO sip_login_failures SELECT ${String(limitWallMs)} - i, 'expired', '', 1 FROM n`,
      `INSERT INTO sip_login_failures VALUES (${String(limitWallMs + 600_000)}, 'kept', '', 1)`,
    ]);
    const filled = await listFilled(outdated);
    await deleteExpiredRows({ store, clock, isServing: () => false });
    assert.equal(await listFilled(outdated), filled);

    await deleteExpiredRows({ store, clock, isServing: () => true });
    assert.equal(await query(outdated, 'SELECT node FROM sip_login_failures'), [{ node: 'kept' }]);
    const left = await listFilled(outdated);
    for (const name of [
      'sms_messages',
      'outbound_calls',
      'his_items',
      'campaign_recipients',
      'consent_links',
    ])
      assert.not.ok(left.includes(name), name);
    // The sample rows of these tables are old too, but do not meet the condition of their rule.
    for (const name of ['consents', 'his_outbox', 'his_removals', 'risk_numbers', 'campaigns'])
      assert.ok(left.includes(name), name);
  });

  it('has a planned destruction dropped from a backup, each table before the one that selects its rows', async () => {
    await run(outdated, [
      'UPDATE key_destructions SET certificate = NULL',
      'UPDATE expired_recordings SET erased_wall_ms = NULL, call_id = (SELECT call_id FROM key_destruction_calls)',
      ...BEFORE_RESTORE,
    ]);
    const left = await listFilled(outdated);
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
});
