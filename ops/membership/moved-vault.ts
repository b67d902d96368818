/**
 * Erases the keys that a vault has left on a node, once its new host has them (docs/adr/0192). `wardline apply` can open the
 * vault's folder, and the host service cannot. So the first notes which key it waits for, and the second watches for it.
 */
import { existsSync } from 'node:fs';
import type { Clock } from '#cluster/base/clock.js';
import { runAsOwner } from '#cluster/base/run-as-owner.js';
import type { KeyVaultContract, VaultStatus } from '#cluster/contracts/key-vault.js';
import { readCredentials } from '#cluster/pki/credentials.js';
import { mtlsClient } from '#cluster/pki/mtls-rpc.js';
import { getHost, type Site } from '#firmware-config/derive/site-nodes.js';
import { findVault, vaultsOf } from '#firmware-config/derive/vaults.js';
import { pkiFiles, vaultFiles } from '#firmware-config/paths/recording-files.js';
import type { NodeConfig } from '#firmware-config/schema/node.js';
import { StateFile } from './state-files.js';

const DEADLINE_MS = 5000;
/** An export that has the newest encryption key has all the earlier ones. */
const PRINT_NEWEST_KEY = String.raw`grep -oE 'Q[1-4] [0-9]+","fingerprint":"[0-9a-f]+' journal.jsonl | tail -n 1 | sed 's/.*"//'`;
/** The journal stays as the record of past accesses. It is renamed last, so that an interrupted erasure is repeated. */
const ERASE = 'rm -rf tokens pin recovery-code; sync .; mv journal.jsonl "journal-moved-$(date +%s).jsonl"';

const awaitedKeyFile = (node: NodeConfig): StateFile<string | null> => new StateFile(node, 'moved-vault');

/** Only an unlocked vault has shown that its token and its PIN work. */
export function hasTakenOver(status: VaultStatus | undefined, fingerprint: string): boolean {
  return (
    status?.state === 'unsealed' &&
    !status.alarms.some(({ code }) => code === 'vaultKeyMissing' || code === 'vaultJournalFailed') &&
    status.keys.some((key) => key.fingerprint === fingerprint)
  );
}

async function askSuccessor(site: Site, node: NodeConfig): Promise<VaultStatus | undefined> {
  const vault = vaultsOf(site).find(({ location }) => location === getHost(site, node.nodeId).location);
  if (vault?.isSeparateHost !== true) return undefined;
  const client = mtlsClient<KeyVaultContract>({
    credentials: await readCredentials(pkiFiles(node, 'admin')),
    peer: { service: 'vault', hostId: vault.hostId },
    address: vault.address,
    port: site.ports.vault,
    deadlineMs: DEADLINE_MS,
  });
  return client('status').catch(() => undefined);
}

/** For the host service, which then starts `wardline apply`. */
export async function isErasureDue(site: Site, node: NodeConfig): Promise<boolean> {
  const fingerprint = (await awaitedKeyFile(node).find()) ?? null;
  return fingerprint !== null && hasTakenOver(await askSuccessor(site, node), fingerprint);
}

/** @returns The fingerprint of the key that the successor still lacks, or null if no key is left in the folder. */
export async function eraseIfTakenOver(
  folder: string,
  readSuccessor: () => Promise<VaultStatus | undefined>,
  clock: Clock,
): Promise<string | null> {
  if (!existsSync(`${folder}/journal.jsonl`)) return null;
  const inFolder = (script: string): Promise<string> =>
    runAsOwner(folder, ['sh', '-ec', `cd "$0"; ${script}`, folder], { clock });
  const fingerprint = (await inFolder(PRINT_NEWEST_KEY)).trim();
  if (fingerprint === '') return null;
  if (!hasTakenOver(await readSuccessor(), fingerprint)) return fingerprint;
  await inFolder(ERASE);
  return null;
}

/** Call it after the node's vault service has stopped. */
export async function eraseMovedVault(site: Site, node: NodeConfig, clock: Clock): Promise<void> {
  const awaited =
    findVault(site, node.nodeId) === undefined
      ? await eraseIfTakenOver(vaultFiles(node).folder, () => askSuccessor(site, node), clock)
      : null;
  await awaitedKeyFile(node).write(awaited);
}
