/**
 * Copies the records that exist only in an outdated replica into the current store, and lists the other differences.
 * Safe to repeat. What protects a person or a recording is merged first and wins. Settings, and changes that end a
 * protection, are only listed, because a person must decide which version applies.
 */
import type { SalvageReport, UnmergedRows } from '../contracts/node-service.js';
import { findMergeRule, findTable } from '../store/catalogue.js';
import { isLater, isUnmerged, valuesOf } from '../store/compare-rows.js';
import { queryRows } from '../store/result-rows.js';
import type { Row, Statement, StorePort } from '../store/store-port.js';
import { writeWithReceipt } from '../store/write-with-retry.js';
import { ALWAYS, type MergeRule } from '../store/table-rules.js';
import { HOLD_UNFINISHED } from './held-work.js';
import { dropOtherPeople, dropRemoved, flattenMerges, planConflict } from './merge-patients.js';
import { dropErased } from './merge-protections.js';
import { readSealedTest } from './merge-seals.js';

/** How far before the last replicated call the history tables are compared. Older rows had reached the DR site. */
const MARGIN_MS = 7 * 24 * 3_600_000;
const PAGE_ROWS = 500;
const KEYS_LISTED = 10;
/** The first page of a table without an index on its time reads the whole table. */
const DEADLINE_MS = 120_000;

export interface Table {
  readonly name: string;
  readonly columns: readonly string[];
  readonly key: readonly string[];
}

interface Stores {
  readonly outdated: StorePort;
  readonly current: StorePort;
}

const listOf = (columns: readonly string[], prefix = ''): string =>
  columns.map((column) => `${prefix}"${column}"`).join(', ');
const marksOf = (columns: readonly string[]): string => `(${columns.map(() => '?').join(', ')})`;

/** Leaves out full-text indexes and their shadow tables, which triggers derive from the other tables. */
export async function readTables(store: StorePort): Promise<readonly Table[]> {
  const sql = `SELECT t.name AS tab /* string */, c.name /* string */, c.pk
    FROM sqlite_master t, pragma_table_info(t.name) c
    WHERE t.name IN (SELECT name FROM pragma_table_list WHERE type = 'table') AND t.name NOT LIKE 'sqlite_%'
    ORDER BY c.pk`;
  const rows = await queryRows(store, [sql], 'weak', DEADLINE_MS);
  const found = new Set(rows.map((row) => row.tab));
  const orderOf = (name: string): number => findMergeRule(name)?.order ?? Number.MAX_SAFE_INTEGER;
  const names = [...found].toSorted((a, b) => orderOf(a) - orderOf(b));
  return names.map((name) => {
    const own = rows.filter((row) => row.tab === name);
    const columns = own.map((row) => row.name);
    const key = own.filter((row) => row.pk !== 0).map((row) => row.name);
    return { name, columns, key: findMergeRule(name)?.key ?? (key.length > 0 ? key : columns) };
  });
}

/**
 * Yields pages of outdated rows, each paired with the current row of the same key.
 * @param sinceWallMs If absent, all rows are compared.
 */
export async function* comparePages(
  { outdated, current }: Stores,
  { name, columns, key }: Table,
  sinceWallMs?: number,
): AsyncGenerator<readonly (readonly [Row, Row | undefined])[]> {
  const rank = sinceWallMs === undefined ? undefined : findMergeRule(name)?.rank;
  const select = `SELECT ${listOf(columns)}${rank === undefined ? '' : `, ${rank} AS merge_rank`} FROM "${name}"`;
  const idOf = (row: Row): string => JSON.stringify(valuesOf(row, key));
  const since = sinceWallMs === undefined ? ALWAYS : (findMergeRule(name)?.since ?? ALWAYS);
  let last: Row | undefined;
  for (;;) {
    const after = last === undefined ? '' : `AND (${listOf(key)}) > ${marksOf(key)}`;
    const sql = `${select} WHERE ${since} ${after}
      ORDER BY ${listOf(key)} LIMIT ${String(findMergeRule(name)?.pageRows ?? PAGE_ROWS)}`;
    const from = last === undefined ? [] : valuesOf(last, key);
    const rows = await outdated.query([sql, sinceWallMs ?? 0, ...from], 'weak', DEADLINE_MS);
    last = rows.at(-1);
    if (last === undefined) return;
    // SQLite scans the whole table for IN (VALUES ...) with several columns, but uses the index for a subquery.
    const keys = `SELECT * FROM (VALUES ${rows.map(() => marksOf(key)).join(', ')})`;
    const known = await current.query(
      [`${select} WHERE (${listOf(key)}) IN (${keys})`, ...rows.flatMap((row) => valuesOf(row, key))],
      'weak',
      DEADLINE_MS,
    );
    const byId = new Map(known.map((row) => [idOf(row), row]));
    yield rows.map((row) => [row, byId.get(idOf(row))]);
  }
}

/** Each statement repeats its condition, because call control may write the row in the meantime. */
export function planMerge(
  table: Table,
  rule: Partial<MergeRule>,
  row: Row,
  known: Row | undefined,
): readonly Statement[] {
  const { name, columns, key } = table;
  const { rank, separate = [] } = rule;
  const version = 'merge_rank' in row ? ['merge_rank'] : (rule.version ?? []);
  const update = (changed: readonly string[], order: readonly string[]): Statement[] => {
    if (order.length === 0 || (known !== undefined && !isLater(row, known, order))) return [];
    const stored = order
      .map((column) => (column === 'merge_rank' ? rank : `COALESCE("${column}", -1)`))
      .join(', ');
    const sql = `UPDATE "${name}" SET (${listOf(changed)}) = ${marksOf(changed)}
      WHERE (${listOf(key)}) = ${marksOf(key)} AND (${stored}) < ${marksOf(order)}`;
    return [
      [sql, ...valuesOf(row, [...changed, ...key]), ...valuesOf(row, order).map((value) => value ?? -1)],
    ];
  };
  const insert = `INSERT INTO "${name}" (${listOf(columns)}) VALUES ${marksOf(columns)} ON CONFLICT DO NOTHING`;
  const fixed: readonly string[] = [...key, ...separate];
  return [
    ...(known === undefined ? [[insert, ...valuesOf(row, columns)] as const] : []),
    ...update(
      columns.filter((column) => !fixed.includes(column)),
      version,
    ),
    ...update(separate, separate.slice(0, 1)),
  ];
}

/**
 * @param replicatedWallMs The start of the newest call that the DR replica had at the promotion.
 * @param isDrill Neither site has sent anything since the promotion, so unfinished work continues.
 * @throws The errors of `StorePort`.
 */
export async function salvageRecords(
  stores: Stores,
  replicatedWallMs: number,
  isDrill = false,
): Promise<SalvageReport> {
  const { outdated, current } = stores;
  const sinceWallMs = replicatedWallMs - MARGIN_MS;
  const tables = await readTables(outdated);
  // A node with a new disk has no tables.
  if (tables.some(({ name }) => name === 'campaign_recipients')) {
    if (!isDrill) await outdated.execute(HOLD_UNFINISHED, DEADLINE_MS);
    await dropErased(current, outdated, sinceWallMs);
    await dropErased(outdated, current, sinceWallMs);
  }
  if (tables.some(({ name }) => name === 'his_removals')) {
    await dropRemoved(current, outdated, sinceWallMs);
    await dropRemoved(outdated, current, sinceWallMs);
    await dropOtherPeople(outdated, current, sinceWallMs);
  }
  const isSealed = await readSealedTest(outdated);
  let mergedRows = 0;
  const unmerged: UnmergedRows[] = [];
  for (const table of tables) {
    if (findTable(table.name)?.merge === 'ignore') continue;
    const rule = findMergeRule(table.name);
    const keys: string[] = [];
    for await (const page of comparePages(stores, table, sinceWallMs)) {
      const unsealed = page.filter(([row]) => !isSealed(table.name, row));
      const listed = (rule?.listsSealedRows === true ? page : unsealed).filter((pair) =>
        rule === undefined ? isUnmerged(...pair) : rule.isListed?.(...pair) === true,
      );
      keys.push(...listed.map(([row]) => valuesOf(row, table.key).join('/').slice(0, 80)));
      if (rule === undefined) continue;
      const plans = unsealed
        .map(([row, known]) => {
          const usual = planMerge(
            table,
            rule.isJoined?.(row) === true ? { ...rule, version: [] } : rule,
            row,
            known,
          );
          return rule.plan?.(row, known, usual, replicatedWallMs) ?? usual;
        })
        .filter((plan) => plan.length > 0);
      const conflicts = page.flatMap(([row, known]) =>
        rule.isJoined?.(row) === true ? planConflict(table.name, row, known) : [],
      );
      const statements = [...plans.flat(), ...conflicts];
      if (statements.length > 0) await writeWithReceipt(current, statements, DEADLINE_MS);
      mergedRows += plans.length;
    }
    if (table.name === 'his_patients') await flattenMerges(current);
    if (keys.length > 0)
      unmerged.push({ table: table.name, count: keys.length, keys: keys.slice(0, KEYS_LISTED) });
  }
  return { mergedRows, unmerged };
}
