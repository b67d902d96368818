/**
 * Accepts what release 1.1 has written without a seal or a proof (docs/adr/0097). A panel does this only from its first start
 * after the upgrade until no node can run 1.1 any more. Its own disk says so, and nothing in the store can start it again.
 */
import { unlessUnknownKey, type DataKeyPort } from '../data-key-port.js';
import { adoptRows, PROOF_RULES } from '../proofs.js';
import { queryRows } from '../result-rows.js';
import type { Row } from '../store-port.js';
import { adoptSettings, checkDevices } from './check-settings.js';
import type { Seals } from './seals.js';

const DEADLINE_MS = 10_000;

/** Returns whether a refused row of this table may be one of release 1.1 that has no proof yet. */
export function mayBeAdopted(seals: Seals, table: string): boolean {
  return seals.isAdopting && (table === 'config_versions' || table in PROOF_RULES);
}

/** A key under a data key that the site has lost opens nothing, but is no forgery. */
function isEncrypted(dataKey: DataKeyPort, { sealed }: Row): boolean {
  return (
    unlessUnknownKey(() => dataKey.findDecrypted('backup_keys.sealed', String(sealed)) !== undefined) ?? true
  );
}

/**
 * Seals the backup keys, except any that is in clear. Does nothing once the adoption has ended.
 * @throws STORE_..., DATA_KEY_MISSING, SEAL_KEY_MISSING
 */
export async function adoptBackupKeys(seals: Seals): Promise<void> {
  if (!seals.isAdopting) return;
  const { store, dataKey } = seals.options;
  for (const row of await queryRows(store, ['SELECT * FROM backup_keys'], 'weak', DEADLINE_MS))
    if (isEncrypted(dataKey, row)) await seals.put('backup_keys', row);
}

/**
 * Does nothing once the adoption has ended.
 * @throws STORE_..., DATA_KEY_MISSING, SEAL_KEY_MISSING
 */
export async function adopt(seals: Seals): Promise<void> {
  if (!seals.isAdopting) return;
  // Release 1.1 knows nothing of queued HL7 messages. This row stops the queueing, so it precedes the settings (docs/adr/0104).
  await seals.options.store.execute([['INSERT OR IGNORE INTO open_adoption (id) VALUES (1)']], DEADLINE_MS);
  await checkDevices(seals);
  // The business process starts to send once it has its settings, and must then find its campaigns.
  await adoptRows(seals.options.store, seals.options.dataKey);
  await adoptSettings(seals);
  await adoptBackupKeys(seals);
}

/**
 * Call it once no node can run release 1.1 any more.
 * @throws STORE_...
 */
export async function endAdoption({ options: { store, ledger } }: Seals): Promise<void> {
  await store.execute([['DELETE FROM open_adoption']], DEADLINE_MS);
  ledger.change({ phase: 'adopted' });
  await ledger.save();
}
