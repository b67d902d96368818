/**
 * Everything that a separate vault host takes from a node, whose root it does not trust. A new field of the site state or a
 * new method of the host service does not reach a vault host until it is listed here (docs/developer/threat-model.md).
 */
import { isIPv4 } from 'node:net';
import { allCasOf, isCertificate } from '#cluster/base/ca-file.js';
import type { RpcMethods } from '#cluster/base/local-rpc.js';
import { getHost, hostsOf, type Site } from '#firmware-config/derive/site-nodes.js';
import { findVault } from '#firmware-config/derive/vaults.js';
import type { HostPeerContract } from './contract.js';
import { membershipErrors } from './errors.js';
import type { FormerAddresses, IssuedFiles, SiteState } from './state-files.js';

const CERTIFICATES = ['/ca.pem', '/vault.pem', '/host.pem'];

const METHODS: ReadonlySet<string> = new Set<keyof HostPeerContract>([
  // These only read.
  'ping',
  'appliedDigest',
  'inspect',
  'networkStatus',
  'hardwareStatus',
  'fileSettings',
  'upgradeStatus',
  'readPackage',
  // The state passes through `acceptState`.
  'sync',
  // The host verifies the package with its own release keys.
  'advanceUpgrade',
  // These can cut the host off or shut it down, which a node can also do by revoking it.
  'checkAddresses',
  'tryAddresses',
  'probeAddresses',
  'endAddressTrial',
  'setUps',
]);

export function isVaultHost(site: Site, hostId: string): boolean {
  return hostsOf(site).find(({ id }) => id === hostId)?.role === 'vault';
}

/** Replaces each method that a vault host does not offer with one that says where to make the change. */
export function restrictMethods(methods: RpcMethods): RpcMethods {
  const refuse = (): Promise<never> => Promise.reject(membershipErrors.VAULT_HOST_LOCAL_SETTING());
  return Object.fromEntries(
    Object.entries(methods).map(([name, handle]) => [name, METHODS.has(name) ? handle : refuse]),
  );
}

/** Returns the site with the module and token label that a host's vault has in `source`, or with neither. */
export function withTokenOf(site: Site, hostId: string, source: Site | undefined): Site {
  const own = source?.vaults?.find(({ id }) => id === hostId);
  const vaults = (site.vaults ?? []).map((vault) => {
    const { id, location, address, vaultId } = vault;
    return id === hostId
      ? { ...own, id, location, ...(address && { address }), ...(vaultId && { vaultId }) }
      : vault;
  });
  return { ...site, vaults };
}

/** Grants and key exports name the site and the vault. */
export function identityOf(site: Site, hostId: string): string {
  return `${site.siteId} ${findVault(site, hostId)?.id ?? ''} ${getHost(site, hostId).location}`;
}

function check(isValid: boolean, problem: string): void {
  if (!isValid) throw membershipErrors.SITE_STATE_REFUSED({ problem });
}

function acceptCertificates({ stamp, files }: IssuedFiles = { stamp: '', files: [] }): IssuedFiles {
  check(/^[\da-f]{64}$/.test(stamp), 'its certificates have no stamp');
  return {
    stamp,
    files: CERTIFICATES.map((path) => {
      const content = files.find((file) => file.path === path)?.content ?? '';
      const certificates = allCasOf(content);
      const isPem = /^[\w\s+/=-]+$/.test(content) && certificates.length > 0;
      check(isPem && certificates.every(isCertificate), `${path} is not a certificate`);
      return { path, content };
    }),
  };
}

/** Root passes these addresses to nft and ip. */
function checkMove({ address, gateway, serviceAddress }: FormerAddresses): void {
  for (const one of [address, gateway, serviceAddress])
    check(one === undefined || isIPv4(one), 'a former address is not an IPv4 address');
}

/**
 * Returns what a host saves of a state that a node has sent. Only a vault host leaves anything out.
 * @param known The host's present state; undefined when it joins.
 * @throws SITE_STATE_REFUSED, CONFIG_INVALID
 */
export async function acceptState(offered: SiteState, hostId: string, known?: SiteState): Promise<SiteState> {
  const isVault = isVaultHost((known ?? offered).site, hostId);
  // In either direction: a node that became a vault host would keep whatever it had been given before.
  check(isVaultHost(offered.site, hostId) === isVault, 'it gives this machine another role');
  if (!isVault) return offered;

  // The validator takes half a second to load, and the host service rarely needs it.
  const { parseSite } = await import('#firmware-config/load/parse-site.js');
  const { version, siteId, layout, locations, nodes, ports, rtp } = offered.site;
  const { vaults } = withTokenOf(offered.site, hostId, known?.site);
  // The other settings stay as they are, because any change to site.json restarts the vault, and so locks it.
  const site = parseSite({ ...known?.site, version, siteId, layout, locations, nodes, vaults, ports, rtp });
  check(
    identityOf(site, hostId) === identityOf(known?.site ?? site, hostId),
    'it renames the site or the vault',
  );
  const { revision, publicKeys, revoked, rotation, moved } = offered;
  check(Number.isSafeInteger(revision), 'its revision is not a number');
  for (const move of moved ?? []) checkMove(move);
  return {
    revision,
    site,
    // A vault host keeps the one that it has, and takes none from a node.
    timeServer: known?.timeServer,
    publicKeys,
    revoked,
    rotation,
    moved,
    issued: acceptCertificates(offered.issued),
  };
}
