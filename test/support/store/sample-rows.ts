/** One row for every table of the catalogue, made from its schema, so that a test covers new tables by itself. */
import { TABLES } from '#cluster/store/catalogue.js';
import type { Row, Statement, StorePort } from '#cluster/store/store-port.js';

const DEADLINE_MS = 30_000;
/** These rows would erase or replace the sample rows of other tables if they had the same keys. */
const UNRELATED = ['expired_recordings', 'his_removals', 'his_items', 'his_conflicts', 'sms_receipts'];

export const query = (store: StorePort, ...statement: Statement): Promise<readonly Row[]> =>
  store.query(statement, 'weak', DEADLINE_MS);

export const run = (store: StorePort, sqls: readonly string[]): Promise<void> =>
  store.execute(
    sqls.map((sql) => [sql]),
    DEADLINE_MS,
  );

/** Every number is 1, and every text is a JSON object or the first value that a CHECK lists for its column. */
export async function addSampleRows(store: StorePort): Promise<void> {
  const columns = await query(
    store,
    "SELECT t.name AS tab, t.sql, c.name, c.type FROM sqlite_master t, pragma_table_info(t.name) c WHERE t.type = 'table'",
  );
  const inserts = TABLES.map(({ name: table }) => {
    const text = `'{"wallMs":${String(2 + UNRELATED.indexOf(table))}}'`;
    const values = columns
      .filter(({ tab }) => tab === table)
      .map(({ sql, name, type }) => {
        const listed = new RegExp(`CHECK \\(${String(name)} IN \\(('[^']*')`).exec(String(sql))?.[1];
        return listed ?? (type === 'TEXT' ? text : '1');
      });
    return `INSERT OR IGNORE INTO ${table} VALUES (${values.join()})`;
  });
  await run(store, inserts);
}

/** Returns the rows of every table, by its name. */
export async function readAllRows(store: StorePort): Promise<ReadonlyMap<string, readonly Row[]>> {
  const read = async ({ name }: { readonly name: string }) =>
    [name, await query(store, `SELECT * FROM ${name}`)] as const;
  return new Map(await Promise.all(TABLES.map(read)));
}

export async function listFilled(store: StorePort): Promise<readonly string[]> {
  return [...(await readAllRows(store))].flatMap(([name, rows]) => (rows.length > 0 ? name : []));
}
