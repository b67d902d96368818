/** Kernel settings for a node's network namespace. The lab applies them too. Pure. */
import type { NodeConfig } from '../schema/node.js';
import { getHost, type Site } from '../derive/site-nodes.js';

export interface KernelSetting {
  /** The name as used by sysctl(8). */
  readonly name: string;
  readonly value: string;
  /** One sentence on what would go wrong without the setting. */
  readonly reason: string;
}

const NONLOCAL_BIND: KernelSetting = {
  name: 'net.ipv4.ip_nonlocal_bind',
  value: '1',
  reason:
    'A process that starts before its address is configured would exit and eventually be marked as failed.',
};

export function networkSettings(site: Site, node: NodeConfig): readonly KernelSetting[] {
  if (getHost(site, node.nodeId).role !== 'full') return [NONLOCAL_BIND];
  const { portMin, portMax } = site.rtp;
  return [
    {
      ...NONLOCAL_BIND,
      reason:
        "Sockets are bound to the partner's address before it moves here, which makes takeover instant.",
    },
    { name: 'net.ipv6.ip_nonlocal_bind', value: '1', reason: 'The same for IPv6.' },
    {
      name: 'net.ipv4.conf.all.arp_ignore',
      value: '1',
      reason: 'Reply to ARP only for addresses on the receiving interface.',
    },
    {
      name: 'net.ipv4.conf.all.arp_announce',
      value: '2',
      reason: 'Send ARP requests from an address on the outgoing interface.',
    },
    {
      name: 'net.ipv4.ip_local_reserved_ports',
      value: `${String(portMin)}-${String(portMax)}`,
      reason:
        "A DNS lookup on an ephemeral port could occupy a port that is needed to take over one of the partner's calls.",
    },
  ];
}
