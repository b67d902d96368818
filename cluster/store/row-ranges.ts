/** Reads the tables of one replica in small ranges of their primary keys, for compare-replica.ts. */
import { describeErrorChain } from '../base/errors.js';
import { sha256Of } from '../base/sha256.js';
import type { SqlValue, Statement, StorePort } from './store-port.js';

type Replica = Pick<StorePort, 'query'>;

export interface RowRange {
  readonly table: string;
  /** The columns of the primary key. */
  readonly key: readonly string[];
  readonly columns: readonly string[];
  /** The lowest key in the range, and the first key above it. A missing bound is the end of the table. */
  readonly from?: readonly SqlValue[];
  readonly below?: readonly SqlValue[];
}

/** Each row as text, by its key as text. */
export type RangeRows = ReadonlyMap<string, string>;

/** A long read would hold up the checkpoint of a Raft snapshot, and with it every write. */
const RANGE = { rowsMax: 1000, bytesMax: 512 * 1024 };
/** With this deadline a query is sent alone, so a damaged table fails no other read (query-batcher.ts). */
const TIMEOUT_MS = 9000;
const SCHEMA: RowRange = { table: 'sqlite_master', key: ['name'], columns: ['sql'] };
const UNREADABLE = /no such (table|column)|malformed|not a database/;

export const quoted = (name: string): string => `"${name.replaceAll('"', '""')}"`;
const asText = (columns: readonly string[]): string =>
  columns.map((column) => `quote(${quoted(column)})`).join(" || ',' || ");

function select(list: string, { table, key, from, below }: RowRange, limit: number): Statement {
  const [columns, marks] = [key.map(quoted).join(', '), key.map(() => '?').join(', ')];
  const conditions = [
    // An rqlited from 8.30.0 on may have created tables of statistics outside the Raft log.
    table === SCHEMA.table ? "name NOT GLOB 'sqlite_stat*'" : '1',
    from === undefined ? '1' : `(${columns}) >= (${marks})`,
    below === undefined ? '1' : `(${columns}) < (${marks})`,
  ];
  const order = key.map((column) => `${quoted(column)} DESC`).join(', ');
  const sql = `SELECT ${list} FROM ${quoted(table)} WHERE ${conditions.join(' AND ')} ORDER BY ${order} LIMIT ${String(limit)}`;
  return [sql, ...(from ?? []), ...(below ?? [])];
}

/**
 * Lists the schema and each table as one range. It leaves out full-text indexes, whose layout may differ between replicas
 * with the same content, and the unused `replica_samples`, in which they may differ too.
 */
export async function listTables(replica: Replica): Promise<readonly RowRange[]> {
  const sql = `SELECT t.name AS tbl, c.name AS col, c.pk AS pk FROM sqlite_master t, pragma_table_info(t.name) c
    WHERE t.name IN (SELECT name FROM pragma_table_list WHERE type = 'table')
      AND t.name NOT LIKE 'sqlite%' AND t.name != 'replica_samples' ORDER BY t.name, c.pk, c.cid`;
  const all = await replica.query([sql], 'none', TIMEOUT_MS);
  const tables = [...new Set(all.map(({ tbl }) => String(tbl)))].map((table) => {
    const own = all.filter(({ tbl }) => tbl === table);
    const key = own.filter(({ pk }) => Number(pk) > 0).map(({ col }) => String(col));
    return { table, key: key.length > 0 ? key : ['rowid'], columns: own.map(({ col }) => String(col)) };
  });
  return [SCHEMA, ...tables];
}

/** Resolves to undefined if the table is missing or damaged on this replica. */
function findRows(replica: Replica, statement: Statement) {
  return replica.query(statement, 'none', TIMEOUT_MS).catch((error: unknown) => {
    if (UNREADABLE.test(describeErrorChain(error))) return undefined;
    throw error;
  });
}

/** Finds the empty tables in one request, which saves three for each of them. */
export async function listEmpty(replica: Replica, tables: readonly RowRange[]): Promise<readonly string[]> {
  const tests = tables.map(({ table }) => `EXISTS (SELECT 1 FROM ${quoted(table)}) AS ${quoted(table)}`);
  const [row = {}] = (await findRows(replica, [`SELECT ${tests.join(', ')}`])) ?? [];
  return Object.keys(row).filter((table) => row[table] === 0);
}

/** Returns the upper end of a range, as much as one read may take. */
export async function nextRange(replica: Replica, rest: RowRange): Promise<RowRange> {
  const keys = rest.key.map((column, index) => `${quoted(column)} AS k${String(index)}`).join(', ');
  const size = rest.columns.map((column) => `coalesce(octet_length(${quoted(column)}), 0)`).join(' + ');
  const rows = (await findRows(replica, select(`${keys}, ${size} AS size_`, rest, RANGE.rowsMax))) ?? [];
  let bytes = 0;
  const last =
    rows.find((row) => (bytes += Number(row['size_'])) >= RANGE.bytesMax) ?? rows[RANGE.rowsMax - 1];
  if (last === undefined) return rest;
  return { ...rest, from: rest.key.map((_, index) => last[`k${String(index)}`] as SqlValue) };
}

/** A missing or damaged table is returned as one row that no intact table has. */
export async function readRange(replica: Replica, range: RowRange): Promise<RangeRows> {
  const list = `${asText(range.key)} AS key_, ${asText(range.columns)} AS row_`;
  // The limit bounds the work on a replica that has far more rows than the leader.
  const rows = await findRows(replica, select(list, range, 2 * RANGE.rowsMax));
  return new Map(rows?.map((row) => [String(row['key_']), String(row['row_'])]) ?? [['', 'unreadable']]);
}

export async function digestRange(replica: Replica, range: RowRange): Promise<string> {
  return sha256Of(JSON.stringify([...(await readRange(replica, range))]));
}
