/**
 * The SQL for whole records, which runs both in the store and in the files. A record's content is JSON: for each table of
 * its series an array of rows, each an array of values.
 */
import type { ArchiveRule, RecordKey, SeriesName } from '../store/archive/series.js';
import { findMergeRule, TABLES } from '../store/catalogue.js';
import type { Store } from '../store/store.js';

export interface TableShape extends ArchiveRule {
  readonly name: string;
  /** Without the generated ones. */
  readonly columns: readonly string[];
  readonly realColumns: readonly string[];
  readonly primaryKey: readonly string[];
  /** From the table's merge rule. */
  readonly version: readonly string[];
  readonly separate: readonly string[];
  /** Creates the table and its indexes. */
  readonly schema: readonly string[];
}

export interface StoredRecord {
  readonly record: RecordKey;
  readonly content: string;
}

/** Returns the tables of a series. Those that find their key in another table come first. */
export function tablesOf(series: SeriesName): readonly (ArchiveRule & { readonly name: string })[] {
  return TABLES.flatMap(({ name, retention }) =>
    typeof retention === 'object' && 'archive' in retention && retention.archive.series === series
      ? { name, ...retention.archive }
      : [],
  ).toSorted((a, b) => Number(hasOwnKey(a)) - Number(hasOwnKey(b)));
}

/** A file takes its schema from the store, so that the same statements and index names work in both. */
export function readShapes(store: Store, series: SeriesName): Promise<readonly TableShape[]> {
  return Promise.all(
    tablesOf(series).map(async (table) => {
      const [columns, schema] = await Promise.all([
        store.readReplica([
          'SELECT name /* string */, type /* string */, pk /* number */ FROM pragma_table_info(?) ORDER BY cid',
          table.name,
        ]),
        store.readReplica([
          `SELECT sql /* string */ FROM sqlite_master WHERE tbl_name = ? AND type IN ('table', 'index') AND sql IS NOT NULL
            ORDER BY type DESC, name`,
          table.name,
        ]),
      ]);
      const namesOf = (some: typeof columns): readonly string[] => some.map(({ name }) => name);
      const { version = [], separate = [] } = findMergeRule(table.name) ?? {};
      return {
        ...table,
        columns: namesOf(columns),
        realColumns: namesOf(columns.filter(({ type }) => type === 'REAL')),
        primaryKey: namesOf(columns.filter(({ pk }) => pk > 0).toSorted((a, b) => a.pk - b.pk)),
        version,
        separate,
        schema: schema.map(({ sql }) => sql),
      };
    }),
  );
}

export function hasOwnKey({ key }: ArchiveRule): boolean {
  return key !== 'part_id';
}

/**
 * Returns the condition for the rows of some records.
 * @param keys An expression, or a query.
 */
export function ofRecords(table: ArchiveRule, keys: string, database = 'main'): string {
  return hasOwnKey(table)
    ? `${table.key} IN (${keys})`
    : `part_id IN (SELECT part_id FROM ${database}.recording_parts WHERE call_id IN (${keys}))`;
}

/** Returns a query for the distinct keys that some tables have, as `record`. */
export function selectKeys(tables: readonly (ArchiveRule & { readonly name: string })[]): string {
  return tables
    .filter(hasOwnKey)
    .map(({ name, key }) => `SELECT DISTINCT ${key} AS record FROM ${name}`)
    .join(' UNION ');
}

/** Returns the expression for a row as a JSON array. Only `quote` writes every digit of a REAL. */
export function rowTextOf({ columns, realColumns }: TableShape): string {
  const values = columns.map((name) =>
    realColumns.includes(name) ? `json(iif(${name} IS NULL, 'null', quote(${name})))` : name,
  );
  return `json_array(${values.join(', ')})`;
}

/** Returns the expression for the content of the record with a key. */
export function contentOf(tables: readonly TableShape[], key: string, place: 'store' | 'file'): string {
  const lists = tables.map((table) => {
    const isWanted =
      place === 'store' && table.isObsolete !== undefined ? `NOT (${table.isObsolete})` : 'true';
    // The plus sign keeps SQLite from reading the whole table in the order of its primary key.
    const order = table.primaryKey.map((name) => `+${name}`).join(', ');
    return `(SELECT json_group_array(${rowTextOf(table)})
      FROM (SELECT * FROM main.${table.name} WHERE ${ofRecords(table, key)} AND ${isWanted} ORDER BY ${order}))`;
  });
  return `'[' || ${lists.join(" || ',' || ")} || ']'`;
}

/** Returns the start of a statement that inserts the rows in its parameter, a JSON array of arrays. */
export function insertRows({ name, columns }: TableShape): string {
  const values = columns.map((_, index) => `value ->> ${String(index)}`);
  return `INSERT INTO main.${name} (${columns.join(', ')}) SELECT ${values.join(', ')} FROM json_each(?) WHERE true`;
}

/** Returns the conflict clause by which a row replaces the one in a file, unless it is an older version. */
export function unlessOlder({ columns, primaryKey, version, separate, isFinal }: TableShape): string {
  const changing = columns.filter((name) => !primaryKey.includes(name));
  if (isFinal === true || changing.length === 0) return 'ON CONFLICT DO NOTHING';
  const assignments = changing.map((name) => {
    const order = separate.includes(name) ? separate.slice(0, 1) : version;
    const rankOf = (prefix: string): string =>
      `(0, ${[...order.map((column) => `COALESCE(${prefix}${column}, -1)`), '0'].join(', ')})`;
    return `${name} = iif(${rankOf('excluded.')} >= ${rankOf('')}, excluded.${name}, ${name})`;
  });
  return `ON CONFLICT (${primaryKey.join(', ')}) DO UPDATE SET ${assignments.join(', ')}`;
}
