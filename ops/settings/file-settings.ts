/**
 * The settings in a machine's own files, as text without secrets. A restore does not write them, because they depend on
 * the machine or restart its services. It names those that differ from the backup (docs/adr/0165). Pure.
 */
import type { FileSettings } from '#cluster/contracts/site-settings.js';
import type { NetworkSettings } from '#cluster/schema/network.js';
import type { StartFinding } from '#cluster/schema/start-check.js';
import type { Telephony } from '#cluster/schema/telephony.js';
import type { UpsSettings } from '#cluster/schema/ups.js';
import { getHost, type Site } from '#firmware-config/derive/site-nodes.js';
import type { NodeConfig } from '#firmware-config/schema/node.js';

/**
 * A new field of a config does not compile without its rule.
 * - named: it is compared after a restore.
 * - machine: it is compared for each machine, as part of `addresses` or `token`.
 * - stored: it only seeds a config in the store, which is restored.
 * - installed: every installation derives or generates it.
 */
type Rules<Config> = Readonly<Record<keyof Config, 'named' | 'machine' | 'stored' | 'installed'>>;

const SITE_RULES: Rules<Site> = {
  version: 'installed',
  siteId: 'installed',
  layout: 'named',
  locations: 'machine',
  nodes: 'machine',
  vaults: 'machine',
  vrrp: 'named',
  raft: 'named',
  callLink: 'named',
  ports: 'named',
  rtp: 'named',
  media: 'named',
  records: 'named',
  timeZone: 'named',
  hostName: 'named',
  outboundExceptions: 'named',
  signIn: 'named',
};

const TELEPHONY_RULES: Rules<Telephony> = {
  version: 'installed',
  sharedSecret: 'installed',
  localSecret: 'installed',
  realm: 'named',
  digestAlgorithms: 'named',
  featureCodes: 'named',
  testCallsEverySeconds: 'named',
  pinRules: 'named',
  seats: 'stored',
  phoneNetworks: 'stored',
  unpinnedNetworks: 'stored',
  agents: 'stored',
  notReadyReasons: 'stored',
  dispositions: 'stored',
  queues: 'stored',
  dispatch: 'stored',
  trunks: 'stored',
  emergencyExternal: 'stored',
  requireEncryption: 'stored',
  wrapUpMs: 'stored',
  ringFirstMs: 'stored',
  prompts: 'stored',
  hospital: 'stored',
};

const NODE_RULES: Rules<NodeConfig> = {
  version: 'installed',
  nodeId: 'installed',
  interface: 'installed',
  loopbackAddress: 'installed',
  rqlitedMajor: 'installed',
  paths: 'installed',
  sshPort: 'named',
  logLevel: 'named',
  sipTls: 'named',
};

export interface MachineFiles {
  readonly site: Site;
  readonly node: NodeConfig;
  /** Only a full node has it. */
  readonly telephony?: Telephony | undefined;
  readonly network: NetworkSettings;
  /** That of the setup, which applies if the machine has none of its own. */
  readonly timeServer?: string | undefined;
  /** Without its secrets. */
  readonly ups: UpsSettings;
  readonly speechServer?: string | undefined;
  /** The SHA-256 of the keys that were installed at the console. */
  readonly releaseKeys?: string | undefined;
  readonly unlocking?: StartFinding | undefined;
}

/** Returns each value with its path, such as `records.keepYears`. The order of a file's keys must not matter. */
function flatten(value: unknown, path = ''): (readonly [string, string])[] {
  if (value === undefined) return [];
  if (typeof value !== 'object' || value === null)
    return [[path, typeof value === 'string' ? value : JSON.stringify(value)]];
  if (Array.isArray(value)) {
    const items = value.map((one: unknown) => (typeof one === 'object' ? `{${textOf(one)}}` : textOf(one)));
    return items.length === 0 ? [] : [[path, items.join(' ')]];
  }
  return Object.entries(value)
    .toSorted(([a], [b]) => (a < b ? -1 : 1))
    .flatMap(([key, part]) => flatten(part, path === '' ? key : `${path}.${key}`));
}

export function textOf(value: unknown): string {
  return flatten(value)
    .map(([path, text]) => (path === '' ? text : `${path}: ${text}`))
    .join(', ');
}

function pickNamed<Config extends object>(rules: Rules<Config>, config: Config | undefined): object {
  return Object.fromEntries(
    Object.entries(config ?? {}).filter(([field]) => rules[field as keyof Config] === 'named'),
  );
}

export function describeFiles(files: MachineFiles): FileSettings {
  const { site, node, telephony, network, timeServer, ups, speechServer, releaseKeys, unlocking } = files;
  const { service, management, ...servers } = network;
  const { address, serviceAddress, location } = getHost(site, node.nodeId);
  const { publicAddress } = site.nodes.find(({ id }) => id === node.nodeId) ?? {};
  const { subnet, gateway } = site.locations.find(({ id }) => id === location) ?? {};
  const { module, tokenLabel } = site.vaults?.find(({ id }) => id === node.nodeId) ?? {};
  const machine: Record<keyof FileSettings['machine'], unknown> = {
    addresses: { address, serviceAddress, publicAddress, subnet, gateway },
    interfaces: { service, management },
    network: { ...servers, ...(servers.timeServers.length === 0 && { timeServers: timeServer }) },
    ups: ups.kind === 'none' ? undefined : ups,
    nodeFile: pickNamed(NODE_RULES, node),
    speechServer,
    releaseKeys,
    token: { module, tokenLabel },
    unlocking: /^(tang|passphrase)/.exec(unlocking ?? '')?.[0],
  };
  return {
    machine: Object.fromEntries(
      Object.entries(machine).map(([name, value]) => [name, textOf(value)]),
    ) as FileSettings['machine'],
    siteFile: Object.fromEntries(flatten(pickNamed(SITE_RULES, site))),
    telephonyFile: Object.fromEntries(flatten(pickNamed(TELEPHONY_RULES, telephony))),
  };
}
