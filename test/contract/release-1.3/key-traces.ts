/** Finds what a data key can read in a store. It knows nothing about the schema, so it also covers later tables. */
import { ENCRYPTED_FIELDS } from '#cluster/store/catalogue.js';
import { endingsOf, numberKeys, partyHashes } from '#cluster/store/cdr/call-numbers.js';
import { CIPHERTEXT, type DataKeyPort } from '#cluster/store/data-key-port.js';
import type { StorePort } from '#cluster/store/store-port.js';
import { DEADLINE_MS } from './open-site.js';

/** The text of all values, keyed by `table.column`. */
export type Columns = ReadonlyMap<string, string>;

export async function readColumns(store: StorePort): Promise<Columns> {
  const query = (sql: string) => store.query([sql], 'weak', DEADLINE_MS);
  const tables = (await query("SELECT name FROM pragma_table_list WHERE type = 'table' ORDER BY name")).map(
    ({ name }) => String(name),
  );
  const contents = await Promise.all(tables.map((table) => query(`SELECT * FROM ${table}`)));
  return new Map(
    contents.flatMap((rows, index) =>
      Object.keys(rows[0] ?? {}).map(
        (column) =>
          [`${tables[index]!}.${column}`, rows.map((row) => String(row[column])).join(' ')] as const,
      ),
    ),
  );
}

/** Returns `<column> <field> <plain text>` for each ciphertext of this key, sorted. */
export function decryptAll(columns: Columns, key: DataKeyPort): readonly string[] {
  let fields = [...ENCRYPTED_FIELDS];
  const decrypt = (stored: string): string => {
    for (const field of fields) {
      try {
        const text = key.decrypt(field, stored);
        fields = [...new Set([field, ...fields])];
        return `${field} ${text}`;
      } catch {
        // Only the right field authenticates.
      }
    }
    throw new Error(`no field decrypts ${stored}`);
  };
  return [...columns]
    .flatMap(([name, text]) =>
      [...text.matchAll(CIPHERTEXT)]
        .filter(([, id]) => id === key.ids[0])
        .map(([stored]) => `${name} ${decrypt(stored)}`),
    )
    .toSorted();
}

/** Returns the columns that hold this key's hash of any number in the plain texts. */
export function findHashedColumns(
  columns: Columns,
  key: DataKeyPort,
  plainTexts: readonly string[],
): readonly string[] {
  const hashes = new Set(
    [...new Set(plainTexts.join(' ').match(/\+?\d{7,13}\*?/g))].flatMap((number) => [
      ...partyHashes(key, number),
      ...numberKeys(key, number),
      ...[number, ...endingsOf(number)].flatMap((text) => key.hashes(text)),
    ]),
  );
  return [...columns].flatMap(([name, text]) =>
    text.split(/[^\w-]/).some((word) => hashes.has(word)) ? name : [],
  );
}
