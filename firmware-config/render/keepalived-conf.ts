/**
 * Renders the config for keepalived 2.2.7: VRRPv3, unicast between the partners, and one instance per service address.
 * keepalived detects failures and moves addresses; a track file per address determines the owner (continuity rule 1,
 * docs/adr/0002). Pure.
 */
import { findPartner, getNode, virtualRouterId, type Site } from '../derive/site-nodes.js';
import type { NodeConfig } from '../schema/node.js';
import type { SiteNode } from '../schema/site.js';
import { REALTIME } from '../derive/realtime.js';
import { vrrpFiles, vrrpInstance } from '../paths/vrrp-files.js';

function globalBlock(node: NodeConfig, startupDelaySeconds: number): string[] {
  return [
    'global_defs {',
    '  vrrp_version 3',
    '  # Listen first: a port that came up less than one down-timer ago causes a second master (measured).',
    `  vrrp_startup_delay ${String(startupDelaySeconds)}`,
    `  vrrp_rt_priority ${String(REALTIME.keepalived)}`,
    '  # The default sends SIGKILL after 10 ms of continuous CPU time, which a node hit after a stall (measured).',
    '  vrrp_rlimit_rttime 1000000',
    '  vrrp_no_swap',
    `  vrrp_notify_fifo ${vrrpFiles(node).notifyFifo}`,
    '  vrrp_garp_master_delay 1',
    '  vrrp_garp_master_repeat 3',
    '  # A stalled node may announce the address once more before releasing it, sending phones to the wrong node (900 ms',
    '  # measured). It therefore sends a final advertisement, and the remaining master announces the address again.',
    '  vrrp_higher_prio_send_advert true',
    '  vrrp_garp_lower_prio_repeat 3',
    '  # A switch that kept a stale entry after a partition learns the owner within this time.',
    '  vrrp_garp_master_refresh 10',
    '}',
  ];
}

function instance(site: Site, node: NodeConfig, homeNode: SiteNode, partner: SiteNode): string[] {
  return [
    `track_file owner_${homeNode.id} {`,
    `  file ${vrrpFiles(node).weight(homeNode.id)}`,
    '  # 100: confirmed owner; 0: not the owner; 150: taking over until the partner confirms; -254: releasing.',
    '  weight 1',
    '  init_file 0',
    '}',
    `vrrp_instance ${vrrpInstance(homeNode.id)} {`,
    '  # A node that starts does not preempt the owner; failback is an explicit move.',
    '  state BACKUP',
    '  nopreempt',
    `  interface ${node.interface}`,
    `  virtual_router_id ${String(virtualRouterId(site, homeNode.id))}`,
    '  priority 100',
    `  advert_int ${String(site.vrrp.advertIntervalMs / 1000)}`,
    `  unicast_src_ip ${getNode(site, node.nodeId).address}`,
    '  unicast_peer {',
    `    ${partner.address}`,
    '  }',
    '  virtual_ipaddress {',
    `    ${homeNode.serviceAddress ?? ''}/32 dev ${node.interface}`,
    '  }',
    '  track_file {',
    `    owner_${homeNode.id}`,
    '  }',
    '}',
  ];
}

/** @throws RangeError for a node without a partner, which needs no keepalived */
export function renderKeepalivedConf(site: Site, node: NodeConfig): string {
  const partner = findPartner(site, node.nodeId);
  if (partner === undefined) throw new RangeError(`node ${node.nodeId} has no partner`);
  const homeNodes = [getNode(site, node.nodeId), partner].toSorted((one, other) =>
    one.id < other.id ? -1 : 1,
  );
  const lines = [
    ...globalBlock(node, site.vrrp.startupDelaySeconds),
    ...homeNodes.flatMap((homeNode) => instance(site, node, homeNode, partner)),
  ];
  return `${lines.join('\n')}\n`;
}
