/**
 * Proves that a process with the site data key has written a row (docs/adr/0097). The proof is an encrypted hash of the
 * row's table and columns. As a ciphertext, it follows key rotations, profile switches and restores like any other.
 */
import { sha256Of } from '../base/sha256.js';
import { TABLES, type DeclaredTable } from './catalogue.js';
import { unlessUnknownKey, type DataKeyPort } from './data-key-port.js';
import type { Row, SqlValue, Statement, StorePort } from './store-port.js';
import type { ProofRule } from './table-rules.js';

type ProvenEntry = Extract<DeclaredTable, { readonly proof: object }>;
export type ProvenTable = ProvenEntry['name'];
type ColumnsOf<Table> = Readonly<
  Record<Extract<ProvenEntry, { readonly name: Table }>['proof']['columns'][number], unknown>
>;

export type ProvenRow<Table extends ProvenTable> = ColumnsOf<Table> & { readonly proof: unknown };

export const PROOF_FIELD = 'row.proof';
export const PROOF_RULES = Object.fromEntries(
  TABLES.flatMap(({ name, proof }) => (proof === undefined ? [] : [[name, proof]])),
) as Readonly<Record<ProvenTable, ProofRule>>;

const DEADLINE_MS = 30_000;
const PAGE_ROWS = 200;

function digestOf(table: ProvenTable, row: Row): string {
  return sha256Of(JSON.stringify([table, ...PROOF_RULES[table].columns.map((column) => row[column])]));
}

/** Returns the value of the column `proof`. Pass each column as the store returns it, such as 1 for true. */
export function prove<Table extends ProvenTable>(
  dataKey: DataKeyPort,
  table: Table,
  row: ColumnsOf<Table>,
): string {
  return dataKey.encrypt(PROOF_FIELD, digestOf(table, row));
}

function verify(dataKey: DataKeyPort, table: ProvenTable, row: Row): boolean {
  return (
    unlessUnknownKey(() => dataKey.findDecrypted(PROOF_FIELD, String(row['proof']))) === digestOf(table, row)
  );
}

/**
 * Returns whether a row may be used, and notes a refusal if not.
 * @throws DATA_KEY_MISSING
 */
export function isProven<Table extends ProvenTable>(
  dataKey: DataKeyPort,
  table: Table,
  row: ProvenRow<Table>,
): boolean {
  if (verify(dataKey, table, row)) return true;
  dataKey.noteRefusal({ table, id: String((row as Row)[PROOF_RULES[table].columns[0]]).slice(0, 100) });
  return false;
}

/** Removes each row without a valid proof, unless it has changed since it was read. The data key must be the site's. */
export async function removeUnproven(store: StorePort, dataKey: DataKeyPort): Promise<void> {
  for (const table of Object.keys(PROOF_RULES) as ProvenTable[]) {
    const { where = 'TRUE', erase } = PROOF_RULES[table];
    const remove = erase === undefined ? `DELETE FROM ${table}` : `UPDATE ${table} SET ${erase}`;
    const columns = [...PROOF_RULES[table].columns, 'proof'];
    const select = `SELECT rowid AS position, ${columns.join(', ')} FROM ${table}
      WHERE rowid > ? AND (${where}) ORDER BY rowid LIMIT ${String(PAGE_ROWS)}`;
    const isUnchanged = ['rowid', ...columns].map((column) => `${column} IS ?`).join(' AND ');
    for (let after: unknown = Number.MIN_SAFE_INTEGER; after !== undefined;) {
      const rows = await store.query([select, after as SqlValue], 'weak', DEADLINE_MS);
      const statements = rows
        .filter((row) => !verify(dataKey, table, row))
        .map((row): Statement => {
          const read = ['position', ...columns].map((column) => row[column] as SqlValue);
          return [`${remove} WHERE ${isUnchanged}`, ...read];
        });
      if (statements.length > 0) await store.execute(statements, DEADLINE_MS);
      after = rows[PAGE_ROWS - 1]?.['position'];
    }
  }
}
