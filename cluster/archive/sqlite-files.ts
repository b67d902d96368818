/** Reads and writes the archive's files. Everything here blocks, so it runs only in a worker thread (file-worker.ts). */
import type { ArchiveManifest } from '../store/archive/archive-port.js';
import { SERIES, type RecordKey, type SeriesName } from '../store/archive/series.js';
import type { Row, Statement } from '../store/store-port.js';
import { ANY_ROW, buildIndex, findRowids, searchIndexes } from './lookup-index.js';
import {
  contentOf,
  insertRows,
  ofRecords,
  rowTextOf,
  selectKeys,
  tablesOf,
  unlessOlder,
  type StoredRecord,
  type TableShape,
} from './record-sql.js';
import { SqliteDatabase } from './sqlite-database.js';

type Tables = readonly TableShape[];
type Summary = Pick<ArchiveManifest, 'records' | 'expirable' | 'fromWallMs' | 'toWallMs' | 'tallies'>;

export interface Expiry {
  readonly beforeWallMs: number;
  readonly heldCallIds: readonly string[];
}

const LISTED = 'SELECT value FROM json_each(?)';

function withDatabase<T>(database: SqliteDatabase, use: (database: SqliteDatabase) => T): T {
  try {
    return use(database);
  } finally {
    database.close();
  }
}

const openFile = (path: string): SqliteDatabase => new SqliteDatabase(path, { readOnly: true });

/** A draft that fails is thrown away, so it needs no journal. */
function openDraft(path: string): SqliteDatabase {
  const database = new SqliteDatabase(path);
  database.exec('PRAGMA journal_mode = OFF; PRAGMA synchronous = OFF; PRAGMA cache_size = -16000');
  return database;
}

function createTables(database: SqliteDatabase, tables: Tables): void {
  for (const sql of tables.flatMap(({ schema }) => schema)) database.run(sql);
}

/** Copies all records of a file, or those with some keys. The file may be from a release with other columns. */
function copyFile(database: SqliteDatabase, tables: Tables, path: string, keys?: readonly RecordKey[]): void {
  database.run("ATTACH ? AS 'other'", path);
  for (const table of tables) {
    const known = database.all("SELECT name FROM pragma_table_info(?, 'other')", table.name);
    const columns = table.columns.filter((column) => known.some(({ name }) => name === column)).join(', ');
    if (columns === '') continue;
    const where = keys === undefined ? 'true' : ofRecords(table, LISTED, 'other');
    database.run(
      `INSERT INTO main.${table.name} (${columns}) SELECT ${columns} FROM other.${table.name} WHERE ${where} ${unlessOlder(table)}`,
      ...(keys === undefined ? [] : [JSON.stringify(keys)]),
    );
  }
  database.run("DETACH 'other'");
}

function addRecords(database: SqliteDatabase, tables: Tables, records: readonly StoredRecord[]): void {
  const contents = records.map(({ content }) => JSON.parse(content) as readonly (readonly unknown[])[]);
  for (const [index, table] of tables.entries()) {
    const rows = contents.flatMap((content) => content[index] ?? []);
    if (rows.length > 0) database.run(`${insertRows(table)} ${unlessOlder(table)}`, JSON.stringify(rows));
  }
}

function tidy(database: SqliteDatabase, series: SeriesName): number {
  return (SERIES[series].tidy ?? []).reduce((sum, sql) => sum + database.run(sql), 0);
}

function readContents(
  database: SqliteDatabase,
  tables: Tables,
  keys: readonly RecordKey[],
): readonly unknown[] {
  const sql = `SELECT ${contentOf(tables, 'item.value', 'file')} AS content FROM json_each(?) item ORDER BY item.key`;
  return database.all(sql, JSON.stringify(keys)).map(({ content }) => content);
}

/** Returns a query for the keys of the records that expire with age, or of those that are due now. */
function selectExpirable(series: SeriesName, due?: Expiry): string {
  const { expiry } = SERIES[series];
  const keys = selectKeys(tablesOf(series).filter(({ isPermanent }) => isPermanent !== true));
  const isKept = due && expiry?.isKept('item.record', '(SELECT value FROM json_each(?1))', due.beforeWallMs);
  return `SELECT record FROM (${keys}) item WHERE NOT ${expiry?.outlives('item.record') ?? 'true'} AND NOT ${isKept ?? 'false'}`;
}

function dropExpired(database: SqliteDatabase, series: SeriesName, expiry: Expiry): void {
  const held = JSON.stringify(expiry.heldCallIds);
  database.run(`CREATE TEMP TABLE expired AS ${selectExpirable(series, expiry)}`, held);
  for (const table of tablesOf(series).filter(({ isPermanent }) => isPermanent !== true))
    database.run(`DELETE FROM ${table.name} WHERE ${ofRecords(table, 'SELECT record FROM expired')}`);
}

function summarise(database: SqliteDatabase, series: SeriesName): Summary {
  const tables = tablesOf(series);
  const times = tables.flatMap(({ name, time }) =>
    time === undefined ? [] : `SELECT ${time} AS at FROM ${name}`,
  );
  const numberOf = (sql: string): number => Number(Object.values(database.all(sql)[0] ?? {})[0] ?? 0);
  const allTimes = `(${[...times, 'SELECT NULL AS at'].join(' UNION ALL ')}) WHERE at > 0`;
  const { tallies } = SERIES[series];
  const counted = tallies === undefined ? [] : database.all(tallies);
  return {
    records: numberOf(`SELECT COUNT(*) FROM (${selectKeys(tables)})`),
    expirable: numberOf(`SELECT COUNT(*) FROM (${selectExpirable(series)})`),
    fromWallMs: numberOf(`SELECT MIN(at) FROM ${allTimes}`),
    toWallMs: numberOf(`SELECT MAX(at) FROM ${allTimes}`),
    tallies: Object.fromEntries(counted.map(({ name, value }) => [name as string, value as number])),
  };
}

export const FILE_TASKS = {
  searchIndexes,

  query: (path: string, [sql, ...values]: Statement): readonly Row[] =>
    withDatabase(openFile(path), (database) => database.all(sql, ...values)),

  /** @param rows For each table, the store's rows as a JSON array. */
  queryMerged: (
    tables: Tables,
    paths: readonly string[],
    rows: readonly string[],
    [sql, ...values]: Statement,
  ): readonly Row[] =>
    withDatabase(new SqliteDatabase(':memory:'), (database) => {
      createTables(database, tables);
      for (const path of paths) copyFile(database, tables, path);
      for (const [index, table] of tables.entries())
        database.run(`${insertRows(table)} ${unlessOlder(table)}`, rows[index] ?? '[]');
      return database.all(sql, ...values);
    }),

  /** Returns the rows of a table that meet a condition, each as a JSON array. */
  readRows: (path: string, table: TableShape, [condition, ...values]: Statement): readonly string[] =>
    withDatabase(openFile(path), (database) =>
      database
        .all(`SELECT ${rowTextOf(table)} AS text FROM ${table.name} WHERE ${condition}`, ...values)
        .map(({ text }) => text as string),
    ),

  buildIndex: (path: string, series: SeriesName): Uint8Array =>
    withDatabase(openFile(path), (database) => {
      const { indexedTable } = SERIES[series];
      const values = tablesOf(series).flatMap(({ name, lookups = [] }) =>
        lookups.flatMap((lookup) => {
          const columns = `CAST(${lookup} AS TEXT) AS text, ${name === indexedTable ? 'rowid' : String(ANY_ROW)} AS place`;
          return database
            .all(`SELECT DISTINCT ${columns} FROM ${name} WHERE text IS NOT NULL`)
            .map(({ text, place }) => [text as string, place as number] as const);
        }),
      );
      return buildIndex(values, indexedTable !== undefined);
    }),

  /** Returns the keys of the records that may have one of the values, or undefined if any record may. */
  findKeys: (
    path: string,
    indexPath: string,
    series: SeriesName,
    values: readonly string[],
  ): readonly RecordKey[] | undefined => {
    const table = tablesOf(series).find(({ name }) => name === SERIES[series].indexedTable);
    const rowids = findRowids(indexPath, values);
    if (table === undefined || rowids === undefined) return undefined;
    const sql = `SELECT ${table.key} AS record FROM ${table.name} WHERE rowid IN (${LISTED})`;
    return withDatabase(openFile(path), (database) =>
      database.all(sql, JSON.stringify(rowids)).map(({ record }) => record as RecordKey),
    );
  },

  /** Returns the keys of the records that would add nothing to a file. Only they may leave the store. */
  findIncluded: (
    path: string,
    series: SeriesName,
    tables: Tables,
    records: readonly StoredRecord[],
  ): readonly RecordKey[] =>
    withDatabase(new SqliteDatabase(':memory:'), (database) => {
      const keys = records.map(({ record }) => record);
      createTables(database, tables);
      copyFile(database, tables, path, keys);
      const before = readContents(database, tables, keys);
      if (records.every(({ content }, index) => content === before[index])) return keys;
      addRecords(database, tables, records);
      tidy(database, series);
      const after = readContents(database, tables, keys);
      return keys.filter((_, index) => after[index] === before[index]);
    }),

  countExpired: (path: string, series: SeriesName, expiry: Expiry): number =>
    withDatabase(openFile(path), (database) => {
      const sql = `SELECT COUNT(*) AS count FROM (${selectExpirable(series, expiry)})`;
      return Number(database.all(sql, JSON.stringify(expiry.heldCallIds))[0]?.['count']);
    }),

  /** Creates a draft with the records of earlier files, of which the later ones win. */
  startDraft: (path: string, tables: Tables, sources: readonly string[]): void => {
    withDatabase(openDraft(path), (database) => {
      createTables(database, tables);
      for (const source of sources) copyFile(database, tables, source);
    });
  },

  addToDraft: (path: string, tables: Tables, records: readonly StoredRecord[]): void => {
    withDatabase(openDraft(path), (database) => {
      database.exec('BEGIN');
      addRecords(database, tables, records);
      database.exec('COMMIT');
    });
  },

  /** @param mark Makes the file differ from every earlier one, even if it has the same rows. */
  finishDraft: (path: string, series: SeriesName, mark: string, expiry?: Expiry): Summary =>
    withDatabase(openDraft(path), (database) => {
      const tidied = tidy(database, series);
      if (expiry !== undefined) dropExpired(database, series, expiry);
      database.run('CREATE TABLE archive_mark AS SELECT ? AS mark', mark);
      // Deleted rows must not linger in free pages.
      if (tidied > 0 || expiry !== undefined) database.exec('VACUUM');
      return summarise(database, series);
    }),
};
