import { readTables } from '#cluster/dr/salvage.js';
import type { SqlValue, Statement, StorePort } from '#cluster/store/store-port.js';

const DEADLINE_MS = 10_000;

/** Makes some tables of `target` equal to those of `source`, as replication or a backup does. */
export async function copyTables(source: StorePort, target: StorePort, names: RegExp): Promise<void> {
  for (const { name, columns } of await readTables(source)) {
    if (!names.test(name)) continue;
    const rows = await source.query([`SELECT * FROM ${name}`], 'weak', DEADLINE_MS);
    const sql = `INSERT INTO ${name} (${columns.join()}) VALUES (${columns.map(() => '?').join()})`;
    const inserts = rows.map((row): Statement => [sql, ...columns.map((column) => row[column] as SqlValue)]);
    await target.execute([[`DELETE FROM ${name}`], ...inserts], DEADLINE_MS);
  }
}
