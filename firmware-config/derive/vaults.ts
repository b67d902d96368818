/** Where the key vaults of a site run. Pure. */
import type { VaultConfig } from '../schema/site.js';
import type { Site } from './site-nodes.js';

export interface Vault extends VaultConfig {
  /** Names the vault in key packets and exports, so it outlives the machine after which it was named. */
  readonly id: string;
  /** The node or vault host that runs it. */
  readonly hostId: string;
  readonly address: string;
  /** True if the vault has a host of its own, which is not a node. */
  readonly isSeparateHost: boolean;
}

/**
 * Returns the primary site's vault and then the DR site's. Unless the site config says otherwise, a vault runs on the
 * first node of its location, and has the ID of its host.
 */
export function vaultsOf(site: Site): readonly Vault[] {
  return (['site', 'dr'] as const).flatMap((location) => {
    const configured = site.vaults?.find((vault) => vault.location === location);
    const node = site.nodes.find((candidate) =>
      configured === undefined ? candidate.location === location : candidate.id === configured.id,
    );
    const hostId = configured?.id ?? node?.id;
    const address = node?.address ?? configured?.address;
    if (hostId === undefined || address === undefined) return [];
    const id = configured?.vaultId ?? hostId;
    return [{ ...configured, id, hostId, location, address, isSeparateHost: node === undefined }];
  });
}

/** Returns the vault that runs on a node or vault host. */
export function findVault(site: Site, hostId: string): Vault | undefined {
  return vaultsOf(site).find((vault) => vault.hostId === hostId);
}
