/** `wardline apply --site`: saves a site config that root has edited. */
import { invalidConfig } from '#cluster/schema/problems.js';
import { hostsOf, type Site } from '#firmware-config/derive/site-nodes.js';
import { vaultsOf } from '#firmware-config/derive/vaults.js';
import type { NodeConfig } from '#firmware-config/schema/node.js';
import { membershipErrors } from './errors.js';
import { getFullState, stateFile } from './state-files.js';
import { identityOf, isVaultHost, withTokenOf } from './vault-host.js';

function describeHosts(site: Site): string {
  return JSON.stringify([
    site.ports.host,
    hostsOf(site).map(({ id, location, address }) => [id, location, address]),
  ]);
}

function describeVaultHosts(site: Site): string {
  const separate = vaultsOf(site).filter(({ isSeparateHost }) => isSeparateHost);
  return JSON.stringify(
    separate.map(({ hostId, module, tokenLabel }) => [identityOf(site, hostId), module, tokenLabel]),
  );
}

/**
 * On a full node, writes the next revision. A vault host takes only its own module and token label.
 * @throws CONFIG_INVALID, SITE_NOT_MANAGED, VAULT_HOST_LOCAL_SETTING
 */
export async function replaceSite(node: NodeConfig, site: Site): Promise<void> {
  const known = await stateFile(node).get();
  if (describeHosts(site) !== describeHosts(known.site)) {
    const fix = 'Add and replace machines in the panel. Their addresses and "ports.host" cannot be changed.';
    throw invalidConfig('site', [{ path: 'nodes', problem: "differs from the site's hosts", fix }]);
  }
  if (isVaultHost(known.site, node.nodeId))
    return stateFile(node).write({ ...known, site: withTokenOf(known.site, node.nodeId, site) });
  const state = await getFullState(node);
  if (describeVaultHosts(site) !== describeVaultHosts(state.site))
    throw membershipErrors.VAULT_HOST_LOCAL_SETTING();
  return stateFile(node).write({ ...state, revision: state.revision + 1, site, revocation: undefined });
}
