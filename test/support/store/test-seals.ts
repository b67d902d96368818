/** Sealed rows with a ledger in memory, under the seal key of this test process. */
import { RealClock } from '#cluster/base/clock.js';
import { createDataKeyFile } from '#cluster/base/data-key-file.js';
import { openLog } from '#cluster/base/log.js';
import { RqliteIdentity } from '#cluster/store/identity/rqlite-identity.js';
import { Ledger } from '#cluster/store/seals/ledger.js';
import { SealKey } from '#cluster/store/seals/seal-key.js';
import { sealPlainRows } from '#cluster/store/seals/seal-upkeep.js';
import { Seals, type SealsOptions } from '#cluster/store/seals/seals.js';
import type { StorePort } from '#cluster/store/store-port.js';
import { dataKey } from './test-data-key.js';

const key = new SealKey(createDataKeyFile());
const log = openLog({ name: 'test', level: 'silent' });

export function createSeals(store: StorePort, options: Partial<SealsOptions> = {}): Seals {
  const ledger = new Ledger({ read: async () => undefined, write: async () => undefined }, log);
  return new Seals({ node: 'a', store, ledger, key, dataKey, clock: new RealClock(), ...options });
}

/** Accepts the rows that a test has written with SQL, as the end of an upgrade does. */
export function sealAsUpgrade(seals: Seals): Promise<void> {
  seals.options.ledger.change({ phase: 'open' });
  return sealPlainRows(seals);
}

export function identityOver(seals: Seals): RqliteIdentity {
  return new RqliteIdentity({ seals, selectTrusted: async (nodes) => nodes });
}
