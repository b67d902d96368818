/** Where the key vaults of a site run. Pure. */
import type { VaultConfig } from '../schema/site.js';
import type { Site } from './site-nodes.js';

export interface Vault extends VaultConfig {
  readonly address: string;
  /** True if the vault has a host of its own, which is not a node. */
  readonly isSeparateHost: boolean;
}

/**
 * Returns the primary site's vault and then the DR site's. A vault's ID is the ID of its host. Unless the site config
 * says otherwise, it runs on the first node of its location.
 */
export function vaultsOf(site: Site): readonly Vault[] {
  return (['site', 'dr'] as const).flatMap((location) => {
    const configured = site.vaults?.find((vault) => vault.location === location);
    const node = site.nodes.find((candidate) =>
      configured === undefined ? candidate.location === location : candidate.id === configured.id,
    );
    const id = configured?.id ?? node?.id;
    const address = node?.address ?? configured?.address;
    if (id === undefined || address === undefined) return [];
    return [{ ...configured, id, location, address, isSeparateHost: node === undefined }];
  });
}

/** Returns the vault that runs on a node or vault host. */
export function findVault(site: Site, hostId: string): Vault | undefined {
  return vaultsOf(site).find((vault) => vault.id === hostId);
}
