/** Diverges two stores in every table of the catalogue, and merges them twice. A new table needs no change here. */
import { readTables, salvageRecords, type Table } from '#cluster/dr/salvage.js';
import { findMergeRule, findTable, TABLES } from '#cluster/store/catalogue.js';
import { applyMigrations } from '#cluster/store/migrations.js';
import type { Row, SqlValue, Statement, StorePort } from '#cluster/store/store-port.js';
import { assert, spec } from '#test/support/spec.js';
import { openTestStore } from '#test/support/store/test-store.js';
import { addSampleRows, listFilled, query, readAllRows } from '#test/support/store/sample-rows.js';

const DEADLINE_MS = 180_000;
/** A trigger moves each row to `audit_inbox`. */
const ALWAYS_EMPTY = ['panel_audit'];
/** These record the merge's own writes. */
const COUNTERS = ['change_revisions', 'risk_revision', 'write_receipts'];

/** Accounts are merged by their content: a disabled one wins. */
const ACCOUNT = { revision: 1, changedWallMs: 1, roles: [], departments: [] };
const ACCOUNT_VERSIONS = {
  earlier: { revision: 1, json: JSON.stringify({ ...ACCOUNT, isDisabled: false }) },
  later: { revision: 1, json: JSON.stringify({ ...ACCOUNT, isDisabled: true }) },
};

/** The columns in which the two versions of a table's sample row differ. */
interface Divergence {
  readonly table: Table;
  readonly earlier: Row;
  readonly later: Row;
}

const pick = (row: Row | undefined, like: Row): Row =>
  Object.fromEntries(Object.keys(like).map((column) => [column, row?.[column] ?? null]));

/** Tries the words of a rank in each of its columns, and returns the changes that give the lowest and the highest rank. */
async function findRankedPair(
  store: StorePort,
  { name, columns }: Table,
  rank: string,
): Promise<readonly Row[]> {
  const words = [...rank.matchAll(/'(\w+)'/g)].map(([, word = '']) => word);
  for (const column of columns.filter((one) => new RegExp(`\\b${one}\\b`).test(rank))) {
    const others = columns.filter((one) => one !== column).map((one) => `"${one}"`);
    const ranked: { readonly change: Row; readonly rank: number }[] = [];
    const [info] = await query(
      store,
      'SELECT type, "notnull" FROM pragma_table_info(?) WHERE name = ?',
      name,
      column,
    );
    const values = [...(info?.['type'] === 'TEXT' ? ['1', '2'] : [1, 2]), null, ...words];
    for (const value of values.filter((one) => one !== null || info?.['notnull'] === 0)) {
      const sql = `SELECT ${rank} AS rank FROM (SELECT ? AS "${column}", ${others.join()} FROM ${name})`;
      const [row] = await query(store, sql, value).catch(() => []);
      if (row !== undefined) ranked.push({ change: { [column]: value }, rank: Number(row['rank']) });
    }
    const [lowest, ...rest] = ranked.toSorted((a, b) => a.rank - b.rank);
    const highest = rest.at(-1);
    if (lowest !== undefined && highest !== undefined && highest.rank > lowest.rank)
      return [lowest.change, highest.change];
  }
  throw new Error(`no two versions of a row of ${name} differ in their rank`);
}

/** The versions differ in what orders them, and in one column of content if the table has one. */
async function planDivergence(store: StorePort, table: Table, sample: Row): Promise<Divergence> {
  if (table.name === 'accounts') return { table, ...ACCOUNT_VERSIONS };
  const { version = [], separate = [], rank = '', isJoined } = findMergeRule(table.name) ?? {};
  const [info] = await query(store, 'SELECT sql FROM sqlite_master WHERE name = ?', table.name);
  const isFree = (column: string): boolean =>
    ![...table.key, ...version, ...separate].includes(column) &&
    !rank.includes(column) &&
    !String(info?.['sql']).includes(`CHECK (${column} `);
  const free = table.columns.filter(isFree);
  const lastText = free.findLast((column) => String(sample[column]).startsWith('{"wallMs"'));
  const content = isJoined === undefined ? (lastText ?? free.at(-1)) : 'fields';
  const ranked = rank === '' ? [] : await findRankedPair(store, table, rank);
  const versionOf = (step: number): Row => ({
    ...Object.fromEntries([...version, ...separate.slice(0, 1)].map((column) => [column, 2 + step])),
    ...(content !== undefined && {
      [content]: typeof sample[content] === 'string' ? `{"wallMs":${String(10 + step)}}` : 10 + step,
    }),
    ...(isJoined !== undefined && { changed_wall_ms: 10 + step }),
    ...(table.name === 'his_removals' && { wall_ms: 10 + step }),
    ...ranked[step],
  });
  return { table, earlier: versionOf(0), later: versionOf(1) };
}

function planUpdate({ name }: Table, change: Row): Statement {
  const assignments = Object.keys(change).map((column) => `"${column}" = ?`);
  return [`UPDATE OR REPLACE ${name} SET ${assignments.join()}`, ...(Object.values(change) as SqlValue[])];
}

spec('the merge rule of every table', { deadlineMs: DEADLINE_MS }, (it, before) => {
  let outdated: StorePort;
  let current: StorePort;

  before({ deadlineMs: DEADLINE_MS }, async (t) => {
    [outdated, current] = await Promise.all([openTestStore(t), openTestStore(t)]);
    await Promise.all(
      [outdated, current].map((store) => applyMigrations(store, { nowWallMs: 0, deadlineMs: DEADLINE_MS })),
    );
    await addSampleRows(outdated);
  });

  /** Returns the tables that are listed for review. A drill holds no work, which would change the sample rows. */
  async function mergeTwice(): Promise<readonly string[]> {
    await salvageRecords({ outdated, current }, 0, true);
    const merged = await readAllRows(current);
    const { mergedRows, unmerged } = await salvageRecords({ outdated, current }, 0, true);
    for (const [name, rows] of await readAllRows(current))
      if (name !== 'write_receipts')
        assert.equal(rows, merged.get(name), `the second merge has changed ${name}`);
    assert.is(mergedRows, 0);
    return unmerged.map(({ table }) => table);
  }

  it('is tried on a sample row', async () => {
    const sampled = [...(await listFilled(outdated)), ...ALWAYS_EMPTY];
    assert.equal(
      TABLES.map(({ name }) => name).filter((name) => !sampled.includes(name)),
      [],
    );
  });

  it('merges, lists or ignores a row that only the old site has', async () => {
    const [listed, merged] = [await mergeTwice(), await listFilled(current)];
    for (const { name, merge } of TABLES.filter((table) => !ALWAYS_EMPTY.includes(table.name))) {
      // A merge never creates an account.
      const isReviewed = merge === 'review' || name === 'accounts';
      assert.is(listed.includes(name), isReviewed, name);
      if (merge !== 'ignore') assert.is(merged.includes(name), !isReviewed, name);
    }
  });

  it('lets the declared version win, whichever site has written the later one', async () => {
    await addSampleRows(current);
    const samples = await readAllRows(outdated);
    const divergences: Divergence[] = [];
    for (const table of await readTables(current)) {
      if (COUNTERS.includes(table.name)) continue;
      const [sample] = samples.get(table.name) ?? [];
      const divergence = sample && (await planDivergence(outdated, table, sample));
      // A row that consists of its key has only one version.
      if (divergence !== undefined && Object.keys(divergence.later).length > 0) divergences.push(divergence);
    }
    for (const [atOld, atCurrent] of [
      ['earlier', 'later'],
      ['later', 'earlier'],
    ] as const) {
      await outdated.execute(
        divergences.map((one) => planUpdate(one.table, one[atOld])),
        DEADLINE_MS,
      );
      await current.execute(
        divergences.map((one) => planUpdate(one.table, one[atCurrent])),
        DEADLINE_MS,
      );
      const unmerged = await readAllRows(current);
      const [listed, merged] = [await mergeTwice(), await readAllRows(current)];
      const wrong = divergences.flatMap(({ table: { name }, later }): readonly object[] => {
        const { merge } = findTable(name)!;
        const [row] = merged.get(name) ?? [];
        if (name === 'accounts')
          return String(row?.['json']).includes('"isDisabled":true') ? [] : [{ name, row }];
        const [own] = unmerged.get(name) ?? [];
        const rule = findMergeRule(name);
        const isJoined = rule?.isJoined?.(row ?? {}) === true;
        const isOrdered =
          rule !== undefined && !isJoined && (rule.version.length > 0 || rule.rank !== undefined);
        // `dropRemoved` keeps the later removal.
        const isLaterKept = isOrdered || name === 'his_removals';
        const [separate] = rule?.separate ?? [];
        const expected = {
          ...(isLaterKept ? later : pick(own, later)),
          ...(separate !== undefined && pick(later, { [separate]: null })),
        };
        // The business process joins the versions later, so the old site's must have been kept for it.
        const isKept =
          !isJoined ||
          merged
            .get('his_conflicts')
            ?.some(({ ref, fields }) => ref === row?.['ref'] && fields === later['fields']);
        const isListed = merge !== 'review' || listed.includes(name);
        const isWon = JSON.stringify(pick(row, expected)) === JSON.stringify(expected);
        return isWon && (atOld === 'earlier' || isKept === true) && isListed ? [] : [{ name, row, expected }];
      });
      assert.equal(wrong, [], `the old site has the ${atOld} version`);
    }
  });
});
