/** SQL for `sealed_rows`, and for the plain copy that each row has in its own table. Pure. */
import type { Statement } from '../store-port.js';
import type { RowVersion } from './row-version.js';
import type { SealKey } from './seal-key.js';
import { SEAL_RULES, type SealedTable } from './sealed-tables.js';

const INTO = 'INTO sealed_rows (table_name, row_id, body, seal)';
export const OF_ROW = 'table_name = ? AND row_id = ?';
const LAST_SEAL = `(SELECT * FROM sealed_rows WHERE ${OF_ROW} ORDER BY seq DESC LIMIT 1) WHERE seal = ?`;

/** Selects the plain rows that are not history. */
export function selectPlain(table: SealedTable, nowWallMs: number): Statement {
  const { window } = SEAL_RULES[table];
  const sql = `SELECT * FROM ${table}`;
  return window === undefined ? [sql] : [`${sql} WHERE ${window.sql}`, Math.floor(nowWallMs) - window.ms];
}

/** @param verb Such as `DELETE` or `SELECT *`. */
export function onPlainRow(verb: string, table: SealedTable, id: string): Statement {
  const { key } = SEAL_RULES[table];
  const matches = key.map((column, index) => `${column} = ? ->> ${String(index)}`);
  return [`${verb} FROM ${table} WHERE ${matches.join(' AND ')}`, ...key.map(() => id)];
}

/** Adds a version beside the row's others. */
export function planSeal(key: SealKey, version: RowVersion): Statement {
  const body = JSON.stringify(version);
  return [`INSERT OR IGNORE ${INTO} VALUES (?, ?, ?, ?)`, version.table, version.id, body, key.seal(body)];
}

/**
 * Makes a version the row's only one, and its plain copy. Does nothing if a version was added after `lastSeq`, or if a
 * condition fails. Safe to repeat.
 */
export function planWrite(
  key: SealKey,
  version: RowVersion,
  lastSeq: number,
  conditions: readonly Statement[] = [],
): readonly Statement[] {
  const { table, id, row } = version;
  const body = JSON.stringify(version);
  const seal = key.seal(body);
  const isLast = `EXISTS (SELECT 1 FROM ${LAST_SEAL})`;
  const last = [table, id, seal];
  const all: readonly Statement[] = [
    [`NOT EXISTS (SELECT 1 FROM sealed_rows WHERE ${OF_ROW} AND seq > ?)`, table, id, lastSeq],
    ...conditions,
  ];
  const [remove, ...removed] = onPlainRow('DELETE', table, id);
  const columns = Object.keys(row ?? {});
  // The values come from the body, because rqlite would store a parameter such as x'00' as a blob.
  const copy = `INSERT OR REPLACE INTO ${table} ("${columns.join('", "')}")
    SELECT ${columns.map((column) => `body ->> '$.row.${column}'`).join(', ')} FROM ${LAST_SEAL}`;
  return [
    [
      `INSERT OR REPLACE ${INTO} SELECT ?, ?, ?, ? WHERE ${all.map(([sql]) => `(${sql})`).join(' AND ')}`,
      table,
      id,
      body,
      seal,
      ...all.flatMap(([, ...values]) => values),
    ],
    row === null ? [`${remove} AND ${isLast}`, ...removed, ...last] : [copy, ...last],
    [`DELETE FROM sealed_rows WHERE ${OF_ROW} AND seal <> ? AND ${isLast}`, ...last, ...last],
  ];
}
