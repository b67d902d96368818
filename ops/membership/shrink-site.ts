/** Computes the site config and the membership that result from removing a machine (ADR 117). */
import { layoutOf } from '#cluster/base/site-layout.js';
import { getHost, type Site } from '#firmware-config/derive/site-nodes.js';
import { findVault } from '#firmware-config/derive/vaults.js';
import { membershipErrors } from './errors.js';
import { revokeHost } from './grow-site.js';
import type { FullState } from './state-files.js';

async function planSiteWithout(site: Site, hostId: string): Promise<Site> {
  // A vault's exports open only under its own ID, so another machine could not take over its keys.
  if (findVault(site, hostId)?.location === 'site') throw membershipErrors.REMOVAL_HOLDS_VAULT({ hostId });
  const nodes = site.nodes.filter(({ id }) => id !== hostId);
  const vaults = site.vaults?.filter(({ id }) => id !== hostId);
  const layout = layoutOf(nodes);
  const isUsed = (id: string): boolean => nodes.some(({ location }) => location === id);
  if (layout === undefined || vaults?.some(({ location }) => !isUsed(location)) === true)
    throw membershipErrors.REMOVAL_OUT_OF_ORDER({ hostId });
  const locations = site.locations.filter(({ id }) => isUsed(id));
  const { parseSite } = await import('#firmware-config/load/parse-site.js');
  const config = { ...site, layout, locations, nodes, vaults: vaults?.length === 0 ? undefined : vaults };
  return parseSite(JSON.parse(JSON.stringify(config)));
}

/** @throws REMOVAL_HOLDS_VAULT, REMOVAL_OUT_OF_ORDER, CONFIG_INVALID */
export async function planRemoval(state: FullState, hostId: string): Promise<FullState> {
  const { address, serviceAddress } = getHost(state.site, hostId);
  const site = await planSiteWithout(state.site, hostId);
  const revision = state.revision + 1;
  return {
    ...state,
    ...revokeHost(state, hostId),
    revision,
    site,
    publicKeys: Object.fromEntries(Object.entries(state.publicKeys).filter(([id]) => id !== hostId)),
    removed: [...(state.removed ?? []).filter((one) => one.address !== address), { address, serviceAddress }],
  };
}
