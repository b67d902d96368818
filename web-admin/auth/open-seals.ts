/** Opens a panel's sealed rows from its folder. */
import type { Log } from '#cluster/base/log.js';
import { Ledger, ledgerFilesIn } from '#cluster/store/seals/ledger.js';
import { Seals, type SealsOptions } from '#cluster/store/seals/seals.js';

/** Never rejects. */
export async function openSeals(
  files: { readonly sealedRows: string },
  options: Omit<SealsOptions, 'ledger'>,
  log: Log,
): Promise<Seals> {
  const ledger = new Ledger(ledgerFilesIn(files.sealedRows), log);
  await ledger.load();
  return new Seals({ ...options, ledger });
}
