import type { DataKeyPort } from '#cluster/store/data-key-port.js';
import { PROOF_RULES, prove, type ProvenTable } from '#cluster/store/proofs.js';
import type { Statement, StorePort } from '#cluster/store/store-port.js';
import { query } from './sample-rows.js';

/** Gives a valid proof to every row of a table that the test has written or changed with SQL. */
export async function proveRows(store: StorePort, dataKey: DataKeyPort, table: ProvenTable): Promise<void> {
  const { where = 'TRUE' } = PROOF_RULES[table];
  const rows = await query(store, `SELECT rowid AS row_number, * FROM ${table} WHERE ${where}`);
  const updates = rows.map((row): Statement => [
    `UPDATE ${table} SET proof = ? WHERE rowid = ?`,
    prove(dataKey, table, row as never),
    Number(row['row_number']),
  ]);
  if (updates.length > 0) await store.execute(updates, 10_000);
}
