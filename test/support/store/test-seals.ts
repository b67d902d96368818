/** Sealed rows with a ledger in memory, under the seal key of this test process. */
import { RealClock } from '#cluster/base/clock.js';
import { createDataKeyFile } from '#cluster/base/data-key-file.js';
import { openLog } from '#cluster/base/log.js';
import { RqliteIdentity } from '#cluster/store/identity/rqlite-identity.js';
import { Ledger } from '#cluster/store/seals/ledger.js';
import { SealKey } from '#cluster/store/seals/seal-key.js';
import { selectPlain } from '#cluster/store/seals/seal-statements.js';
import { rowIdOf, SEALED_TABLES } from '#cluster/store/seals/sealed-tables.js';
import { Seals, type SealsOptions } from '#cluster/store/seals/seals.js';
import type { StorePort } from '#cluster/store/store-port.js';
import { dataKey } from './test-data-key.js';

const key = new SealKey(createDataKeyFile());
const log = openLog({ name: 'test', level: 'silent' });

export function createSeals(store: StorePort, options: Partial<SealsOptions> = {}): Seals {
  const ledger = new Ledger({ read: async () => undefined, write: async () => undefined }, log);
  return new Seals({ node: 'a', store, ledger, key, dataKey, clock: new RealClock(), ...options });
}

/** Seals the rows that a test has written or deleted with SQL. */
export async function sealPlainRows(seals: Seals): Promise<void> {
  const { store, clock } = seals.options;
  for (const table of SEALED_TABLES) {
    const plain = await store.query(selectPlain(table, clock.wallMs()), 'weak', 10_000);
    for (const row of await seals.read(table, 'weak'))
      if (plain.every((one) => rowIdOf(table, one) !== rowIdOf(table, row)))
        await seals.update(table, row, () => undefined);
    for (const row of plain) await seals.put(table, row);
  }
}

export function identityOver(seals: Seals): RqliteIdentity {
  return new RqliteIdentity({ seals, selectTrusted: async (nodes) => nodes });
}
