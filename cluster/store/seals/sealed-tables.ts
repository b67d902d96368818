/** The tables whose rows grant authority: those that declare a `seal` in the catalogue. Pure. */
import { TABLES, type DeclaredTable } from '../catalogue.js';
import type { Row } from '../store-port.js';
import type { TableRow } from '../table-rows.js';
import type { SealRule } from '../table-rules.js';

export type SealedTable = Extract<DeclaredTable, { readonly seal: object }>['name'];
/** Code that handles every sealed table alike gets untyped rows. */
export type SealedRow<Table extends SealedTable> = SealedTable extends Table ? Row : TableRow<Table>;

export const SEAL_RULES = Object.fromEntries(
  TABLES.flatMap(({ name, seal }) => (seal === undefined ? [] : [[name, seal]])),
) as Readonly<Record<SealedTable, SealRule>>;
export const SEALED_TABLES = Object.keys(SEAL_RULES) as readonly SealedTable[];

export function isSealedTable(name: string): name is SealedTable {
  return Object.hasOwn(SEAL_RULES, name);
}

/** Returns the primary key as a JSON array. */
export function rowIdOf(table: SealedTable, row: Row): string {
  return JSON.stringify(SEAL_RULES[table].key.map((column) => row[column]));
}

export function isHistory(table: SealedTable, row: Row | null, nowWallMs: number): boolean {
  const { window } = SEAL_RULES[table];
  return window !== undefined && row !== null && window.timeOf(row) < Math.floor(nowWallMs) - window.ms;
}
