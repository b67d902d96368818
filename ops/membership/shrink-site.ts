/** Computes the site config and the membership that result from removing a machine (ADR 61). */
import { layoutOf } from '#cluster/base/site-layout.js';
import { findPartner, getHost, type Site } from '#firmware-config/derive/site-nodes.js';
import { findVault } from '#firmware-config/derive/vaults.js';
import { membershipErrors } from './errors.js';
import { revokeHost } from './grow-site.js';
import type { FullState } from './state-files.js';

/** The machine's vault moves to another node of its location. It keeps its ID, under which alone its exports open. */
function planVaultsWithout(site: Site, hostId: string): NonNullable<Site['vaults']> {
  const others = site.vaults?.filter(({ id }) => id !== hostId) ?? [];
  const vault = findVault(site, hostId);
  const successor = site.nodes.find(({ id, location }) => id !== hostId && location === vault?.location);
  if (vault === undefined || successor === undefined) return others;
  const { address: _address, hostId: _hostId, isSeparateHost: _isSeparate, ...settings } = vault;
  return [...others, { ...settings, id: successor.id, vaultId: vault.id }];
}

async function planSiteWithout(site: Site, hostId: string): Promise<Site> {
  const nodes = site.nodes.filter(({ id }) => id !== hostId);
  const vaults = planVaultsWithout(site, hostId);
  const layout = layoutOf(nodes);
  const isUsed = (id: string): boolean => nodes.some(({ location }) => location === id);
  if (layout === undefined || vaults.some(({ location }) => !isUsed(location)))
    throw membershipErrors.REMOVAL_OUT_OF_ORDER({ hostId });
  const locations = site.locations.filter(({ id }) => isUsed(id));
  const { parseSite } = await import('#firmware-config/load/parse-site.js');
  const config = { ...site, layout, locations, nodes, vaults: vaults.length === 0 ? undefined : vaults };
  return parseSite(JSON.parse(JSON.stringify(config)));
}

/** Exchanges the service addresses of a node and its partner, if it has one. */
function swapServiceAddresses(site: Site, hostId: string): Site {
  const nodes = site.nodes.map((node) => {
    const partner = findPartner(site, node.id);
    return partner?.serviceAddress !== undefined && [node.id, partner.id].includes(hostId)
      ? { ...node, serviceAddress: partner.serviceAddress }
      : node;
  });
  return { ...site, nodes };
}

/**
 * @param keepsServiceAddress The partner continues on the machine's service address, and gives up its own.
 * @throws REMOVAL_OUT_OF_ORDER, CONFIG_INVALID
 */
export async function planRemoval(
  state: FullState,
  hostId: string,
  keepsServiceAddress = false,
): Promise<FullState> {
  const before = keepsServiceAddress ? swapServiceAddresses(state.site, hostId) : state.site;
  const { address, serviceAddress } = getHost(before, hostId);
  const site = await planSiteWithout(before, hostId);
  const revision = state.revision + 1;
  return {
    ...state,
    ...revokeHost({ ...state, site: before }, hostId),
    revision,
    site,
    publicKeys: Object.fromEntries(Object.entries(state.publicKeys).filter(([id]) => id !== hostId)),
    removed: [...(state.removed ?? []).filter((one) => one.address !== address), { address, serviceAddress }],
  };
}
