/** Opens a panel's sealed rows from its folder. */
import type { Log } from '#cluster/base/log.js';
import { Ledger, ledgerFilesIn } from '#cluster/store/seals/ledger.js';
import { Seals, type SealsOptions } from '#cluster/store/seals/seals.js';
import { IdentityCacheFile } from './identity-cache-file.js';

/** Call it before the identity cache is opened. Never rejects. */
export async function openSeals(
  files: Readonly<Record<'accountsCache' | 'sealedRows', string>>,
  options: Omit<SealsOptions, 'ledger'>,
  log: Log,
): Promise<Seals> {
  const ledger = new Ledger(ledgerFilesIn(files.sealedRows), log);
  // Only the panel writes this file, so no store writer can make it accept unsealed rows again.
  const cacheFile = new IdentityCacheFile(files.accountsCache);
  const unsealed = await cacheFile.findUnsealed();
  await ledger.load(unsealed !== undefined);
  if (unsealed !== undefined)
    await cacheFile.write(unsealed).catch((error: unknown) => {
      log.warn({ err: error }, 'cannot write the account cache');
    });
  return new Seals({ ...options, ledger });
}
