/** Compares every row that an earlier release has written with today's store. It follows renamed tables and columns. */
import { findJson } from '#cluster/base/json.js';
import { CONFIG_FIELD } from '#cluster/store/config/proven-settings.js';
import type { DataKeyPort } from '#cluster/store/data-key-port.js';
import { MIGRATIONS } from '#cluster/store/migrations.js';
import type { Row, StorePort } from '#cluster/store/store-port.js';
import { FROM_0_1 } from '#ops/backup/earlier/migrations/from-0.1.js';

interface Table {
  readonly name: string;
  /** The primary key, or all columns if there is none. */
  readonly key: readonly string[];
  readonly rows: readonly Row[];
}

export type Records = readonly Table[];

const DEADLINE_MS = 60_000;
const RENAME = /^ALTER TABLE (\w+) RENAME (?:(?:COLUMN )?(\w+) )?TO (\w+)$/;
const RENAMES = [...FROM_0_1, ...MIGRATIONS.flatMap(({ statements }) => statements)].flatMap((sql) => {
  const [, table, column, to] = RENAME.exec(sql) ?? [];
  return table === undefined || to === undefined ? [] : { table, column, to };
});

function rename(stored: Table): Table {
  return RENAMES.reduce((table, { table: name, column, to }): Table => {
    if (name !== table.name) return table;
    if (column === undefined) return { ...table, name: to };
    const nameOf = (one: string): string => (one === column ? to : one);
    const renameIn = (row: Row): Row =>
      Object.fromEntries(Object.entries(row).map(([one, value]) => [nameOf(one), value]));
    return { name, key: table.key.map(nameOf), rows: table.rows.map(renameIn) };
  }, stored);
}

/** Reads the tables that have rows, under today's names. The shadow tables of a full-text index are left out. */
export async function readRecords(store: StorePort): Promise<Records> {
  const query = (sql: string): Promise<readonly Row[]> => store.query([sql], 'weak', DEADLINE_MS);
  const list =
    "SELECT name FROM pragma_table_list WHERE type = 'table' AND name NOT GLOB 'sqlite_*' ORDER BY name";
  const tables: Table[] = [];
  for (const { name } of await query(list)) {
    const rows = await query(`SELECT * FROM ${String(name)}`);
    if (rows.length === 0) continue;
    const key = await query(`SELECT name FROM pragma_table_info('${String(name)}') WHERE pk`);
    const columns = key.length === 0 ? Object.keys(rows[0]!) : key.map((column) => String(column['name']));
    tables.push(rename({ name: String(name), key: columns, rows }));
  }
  return tables;
}

const isObject = (value: unknown): value is Row =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

/** Returns the paths of the changed values, down to the properties of a JSON column. Filling in a null is no change. */
function findChanged(path: string, before: unknown, after: unknown): readonly string[] {
  if (before === null || before === after) return [];
  const [one, other] = [before, after].map((value) => findJson(String(value)));
  if (!isObject(one) || !isObject(other)) return [path];
  return Object.keys(one)
    .filter((name) => JSON.stringify(one[name]) !== JSON.stringify(other[name]))
    .map((name) => `${path}.${name}`);
}

/**
 * Returns, sorted, `table` where a row is missing, and `table.column` or `table.column.property` where a value differs.
 * @param dataKey Opens the settings, which a restore encrypts again.
 */
export async function findDifferences(
  written: Records,
  store: StorePort,
  dataKey?: DataKeyPort,
): Promise<readonly string[]> {
  const open = (value: unknown): unknown => dataKey?.findDecrypted(CONFIG_FIELD, String(value)) ?? value;
  const present = await readRecords(store);
  const differences = written.flatMap(({ name, key, rows }) => {
    const idOf = (row: Row): string => JSON.stringify(key.map((column) => row[column]));
    const found = new Map(present.find((table) => table.name === name)?.rows.map((row) => [idOf(row), row]));
    return rows.flatMap((row) => {
      const now = found.get(idOf(row));
      if (now === undefined) return name;
      return Object.keys(row).flatMap((column) =>
        row[column] === now[column]
          ? []
          : findChanged(`${name}.${column}`, open(row[column]), open(now[column])),
      );
    });
  });
  return [...new Set(differences)].toSorted();
}
