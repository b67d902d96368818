/** The node service has no seal key, so a merge only carries sealed versions from one store to the other. */
import { isSealedTable, rowIdOf } from '../store/seals/sealed-tables.js';
import { ifDropped } from '../store/seals/seals.js';
import type { Row, StorePort } from '../store/store-port.js';

const DEADLINE_MS = 120_000;
const SEALED = 'SELECT table_name || row_id AS name FROM sealed_rows';

/** Returns a test for the plain rows that the merge must leave to the panels. */
export async function readSealedTest(store: StorePort): Promise<(table: string, row: Row) => boolean> {
  const names = new Set(
    (await store.query([SEALED], 'weak', DEADLINE_MS).catch(ifDropped)).map(({ name }) => name),
  );
  return (table, row) => isSealedTable(table) && names.has(table + rowIdOf(table, row));
}
