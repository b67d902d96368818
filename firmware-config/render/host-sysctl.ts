/**
 * Host-wide kernel settings, for production only: in the lab they would change the developer's host. Every setting has
 * a reason. Debian 12 defaults are not repeated unless something else may lower them. Pure.
 */
import type { NodeConfig } from '../schema/node.js';
import type { Site } from '../derive/site-nodes.js';
import { networkSettings, type KernelSetting } from './network-settings.js';

const HOST_SETTINGS: readonly KernelSetting[] = [
  {
    name: 'vm.overcommit_memory',
    value: '1',
    reason:
      'Redis forks to rewrite its log. Without overcommit the fork fails once live state fills half of memory.',
  },
  {
    name: 'vm.swappiness',
    value: '0',
    reason:
      'Live state contains SRTP keys. A node has no swap; if swap is added, it is used only as a last resort.',
  },
  {
    name: 'kernel.sched_rt_runtime_us',
    value: '950000',
    reason:
      'Reserve 5% of each second for other tasks, so that a runaway rtpengine at real-time priority can be killed.',
  },
  {
    name: 'kernel.sched_autogroup_enabled',
    value: '0',
    reason:
      'Autogrouping gives every service an equal CPU share regardless of Nice=, so the panel would compete with calls.',
  },
  {
    name: 'net.core.rmem_max',
    value: '4194304',
    reason:
      'After a takeover one SIP socket receives 1,000 responses per second; the default limit of 208 KiB holds about 90.',
  },
];

/** Renders the complete sysctl.d file: the network settings, then the host settings, each with its reason. */
export function renderSysctl(site: Site, node: NodeConfig): string {
  const lines = [...networkSettings(site, node), ...HOST_SETTINGS].map(
    ({ name, value, reason }) => `# ${reason}\n${name} = ${value}\n`,
  );
  return lines.join('\n');
}
