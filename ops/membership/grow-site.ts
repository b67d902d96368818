/** Computes the site config and the membership that result from admitting a machine. */
import { randomBytes } from 'node:crypto';
import { layoutOf } from '#cluster/base/site-layout.js';
import type { InvitationRequest } from '#cluster/contracts/membership.js';
import { configHints } from '#cluster/schema/hints.js';
import { getHost, hostsOf, type Site } from '#firmware-config/derive/site-nodes.js';
import { vaultsOf } from '#firmware-config/derive/vaults.js';
import { invalidConfig } from '#cluster/schema/problems.js';
import { createPrivatePem, fingerprintOfPem, type FullState, type HostKeys } from './state-files.js';

const LOCATIONS = { node: 'site', vault: 'site', dr: 'dr', drVault: 'dr', witness: 'witness' } as const;

function refuse(path: string, problem: string, fix: string): never {
  throw invalidConfig('site', [{ path, problem, fix }]);
}

/** Reports the mistakes that `parseSite` would describe in terms of the file instead of the request. */
function checkUnused(site: Site, request: InvitationRequest): void {
  const hosts = hostsOf(site);
  if (hosts.some(({ id }) => id === request.hostId))
    refuse('hostId', `"${request.hostId}" is already a host of the site`, configHints.uniqueNodeName.en);
  for (const field of ['address', 'serviceAddress', 'partnerServiceAddress'] as const) {
    const wanted = request[field];
    const holder = hosts.find(
      (host) => wanted !== undefined && [host.address, host.serviceAddress].includes(wanted),
    );
    if (holder !== undefined)
      refuse(field, `${String(wanted)} is already used by ${holder.id}`, configHints.unusedAddress.en);
  }
}

/** @throws CONFIG_INVALID */
export async function planSite(site: Site, request: InvitationRequest): Promise<Site> {
  const { kind, hostId: id, address, serviceAddress, partnerServiceAddress, subnet, gateway } = request;
  if (kind === 'replacement') {
    getHost(site, id);
    return site;
  }
  checkUnused(site, request);
  // The validator takes half a second to load, and the host service rarely needs it.
  const { parseSite } = await import('#firmware-config/load/parse-site.js');
  const location = LOCATIONS[kind];
  const parse = (config: object): Site => parseSite(JSON.parse(JSON.stringify(config)));
  if (kind === 'vault' || kind === 'drVault') {
    // A vault that has moved to a node moves on to the new host. A second vault host is refused.
    const moved = site.vaults?.find((vault) => vault.location === location && vault.address === undefined);
    const others = site.vaults?.filter((vault) => vault !== moved) ?? [];
    // Key packets and exports name the vault, so its ID goes with its keys.
    const kept = request.takesKeys === true && {
      vaultId: vaultsOf(site).find((vault) => vault.location === location)?.id,
    };
    return parse({ ...site, vaults: [...others, { ...moved, ...kept, id, location, address }] });
  }
  const nodes = [
    ...site.nodes.map((node) =>
      node.location === location && node.serviceAddress === node.address
        ? { ...node, serviceAddress: partnerServiceAddress ?? node.address }
        : node,
    ),
    { id, location, role: kind === 'witness' ? 'witness' : 'full', address, serviceAddress },
  ];
  const layout = layoutOf(nodes);
  if (layout === undefined) refuse('kind', 'the site has no place for such a node', configHints.nodeOrder.en);
  const isKnown = site.locations.some((one) => one.id === location);
  const locations = isKnown ? site.locations : [...site.locations, { id: location, subnet, gateway }];
  return parse({ ...site, layout, locations, nodes });
}

/** Revokes a host's keys, if it has any, and changes every secret with which its disk could still reach the store or its partner. */
export function revokeHost(
  state: FullState,
  hostId: string,
): Pick<FullState, 'revoked' | 'revocation' | 'secrets'> {
  const keys = state.publicKeys[hostId];
  const host = keys && getHost(state.site, hostId);
  const role = host?.role;
  const { sharedSecret, localSecret = sharedSecret } = state.secrets;
  return {
    revocation: host && {
      revision: state.revision + 1,
      addresses: [host.address, host.serviceAddress ?? []].flat(),
    },
    revoked: [...state.revoked, ...Object.values(keys ?? {}).map(fingerprintOfPem)],
    secrets: {
      ...state.secrets,
      ...(role === 'full' || role === 'witness' ? { storeKey: createPrivatePem() } : {}),
      ...(role === 'full'
        ? {
            localSecret,
            sharedSecret: randomBytes(32).toString('hex'),
            panelSecret: randomBytes(32).toString('hex'),
          }
        : {}),
    },
  };
}

/**
 * Returns the next revision. A replacement revokes the old host.
 * @throws CONFIG_INVALID
 */
export async function admitHost(
  state: FullState,
  request: InvitationRequest,
  keys: HostKeys,
): Promise<FullState> {
  const site = await planSite(state.site, request);
  return {
    ...state,
    revision: state.revision + 1,
    site,
    publicKeys: { ...state.publicKeys, [request.hostId]: keys },
    ...revokeHost(state, request.hostId),
  };
}
