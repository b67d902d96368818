/** Collects the status of a whole lab site. Failures are reported in the status, never thrown. */
import { isOperatingError } from '#cluster/base/errors.js';
import { hostsOf, type SiteHost } from '#firmware-config/derive/site-nodes.js';
import type { SiteConfig, SiteNode } from '#firmware-config/schema/site.js';
import type { Box } from './box.js';
import type { MachineInspection } from './machine/inspection.js';
import type { NetworkFaultStatus } from './network-faults.js';

export interface NodeStatus {
  readonly id: string;
  readonly location: SiteNode['location'];
  readonly address: string;
  /** `no answer`: the node is powered on, but its supervisor does not respond because it is frozen or overloaded. */
  readonly power: 'on' | 'off' | 'starting' | 'no answer';
  /** Present only while `power` is `on`. */
  readonly inspection?: MachineInspection;
}

export interface BoxStatus {
  readonly box: string;
  readonly layout: SiteConfig['layout'];
  /** Panel URLs that are reachable from the host. */
  readonly panel: readonly string[];
  readonly nodes: readonly NodeStatus[];
  /** Hosts that run only a key vault. */
  readonly vaultHosts?: readonly NodeStatus[];
  readonly network: NetworkFaultStatus;
}

async function inspectNode(box: Box, node: SiteHost): Promise<NodeStatus> {
  const known = { id: node.id, location: node.location, address: node.address };
  if (!box.isOn(node.id)) return { ...known, power: 'off' };
  try {
    return { ...known, power: 'on', inspection: await box.inspect(node.id) };
  } catch (error) {
    if (isOperatingError(error, 'LAB_NODE_OFF')) return { ...known, power: 'off' };
    return { ...known, power: isOperatingError(error, 'RPC_UNREACHABLE') ? 'starting' : 'no answer' };
  }
}

/** Inspects all nodes in parallel, so that frozen nodes cost only one timeout (1.5 s). */
export async function inspectBox(box: Box, site: SiteConfig, panel: readonly string[]): Promise<BoxStatus> {
  const hosts = await Promise.all(hostsOf(site).map((host) => inspectNode(box, host)));
  const nodes = hosts.slice(0, site.nodes.length);
  const vaultHosts = hosts.slice(site.nodes.length);
  return { box: box.plan.boxId, layout: site.layout, panel, nodes, vaultHosts, network: box.networkFaults() };
}

/** Scripts outside this repository read these keys, so they keep the lab's own names (`--place`). */
const JSON_KEYS: ReadonlyMap<string, string> = new Map([
  ['location', 'place'],
  ['homeNodeId', 'home'],
]);

function withJsonKeys(_key: string, value: unknown): unknown {
  if (typeof value !== 'object' || value === null || Array.isArray(value)) return value;
  return Object.fromEntries(Object.entries(value).map(([key, item]) => [JSON_KEYS.get(key) ?? key, item]));
}

/** Formats the output of `npm run lab -- status --json`. */
export function formatStatusJson(status: BoxStatus): string {
  return JSON.stringify(status, withJsonKeys, 2);
}
