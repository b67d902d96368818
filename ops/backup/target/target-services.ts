/** What the work on the backup target needs from the panel. */
import type { Client, Contract } from '#cluster/base/contract.js';
import type { KeyVaultContract, VaultStatus } from '#cluster/contracts/key-vault.js';
import type { ArchiveContract } from '#cluster/contracts/recorder.js';
import type { ShareMount } from '#cluster/contracts/share.js';
import type { Connector } from '#cluster/outbound/connector.js';
import type { Store } from '#cluster/store/store.js';
import type { BackupServices } from '../backup-plans.js';
import type { Retention } from '../decide-kept.js';
import type { ImmutableFiles } from './immutable-files-port.js';

interface Remote<C extends Contract> {
  readonly id: string;
  readonly ask: Client<C>;
}

export type Recorder = Remote<ArchiveContract>;

export interface Vault extends Remote<KeyVaultContract> {
  /** Undefined while the vault does not respond. */
  readonly status: VaultStatus | undefined;
}

export interface TargetServices extends BackupServices {
  readonly tables: Store;
  readonly connector: Connector;
  /** Asks the host service. Only an SMB or NFS target needs it. */
  readonly openShare?: (mount: ShareMount) => Promise<{ readonly socket: string }>;
  /** The responding ones first, and among them the nearest. */
  readonly recorders: () => readonly Recorder[];
  readonly vaults: () => readonly Vault[];
  readonly collections: readonly ImmutableFiles[];
  /** Resolves to undefined while nothing may expire. */
  readonly findRetention: () => Promise<Retention | undefined>;
}

/** Runs `work` with a path for a temporary file, and deletes whatever starts with that path afterwards. */
export async function withScratch<T>(
  { folder }: Pick<TargetServices, 'folder'>,
  work: (path: string) => Promise<T>,
): Promise<T> {
  const scratch = await folder.createWork();
  try {
    return await work(`${scratch}/file`);
  } finally {
    await folder.removeWork(scratch);
  }
}
