/**
 * Parses a site config: applies defaults, validates the schema, then runs the checks that a schema cannot express.
 * Pure.
 */
import { isTimeZone } from '#cluster/base/calendar.js';
import { salvagePorts } from '#cluster/base/epoch-ports.js';
import { deepFreeze } from '#cluster/base/json.js';
import { requestHints } from '#cluster/base/request-hints.js';
import { countNodesAt, layoutOf, LAYOUTS } from '#cluster/base/site-layout.js';
import { fillHint } from '#cluster/base/text-table.js';
import { DEFAULTS } from '../schema/defaults.js';
import { isHostIn, overlap, parseSubnet } from '../derive/ipv4.js';
import { checkAgainstSchema } from '#cluster/schema/check-schema.js';
import { configHints } from '#cluster/schema/hints.js';
import { checkSignIn } from '../validate/check-sign-in.js';
import { invalidConfig, type Problem } from '#cluster/schema/problems.js';
import { SiteConfigSchema, type SiteNode } from '../schema/site.js';
import type { Site } from '../derive/site-nodes.js';
import { vaultsOf } from '../derive/vaults.js';

function checkLocations(site: Site): Problem[] {
  const problems: Problem[] = [];
  for (const [index, location] of site.locations.entries()) {
    const path = `locations[${String(index)}]`;
    const subnet = parseSubnet(location.subnet);
    if (!isHostIn(subnet, location.gateway)) {
      problems.push({
        path: `${path}.gateway`,
        problem: `${location.gateway} is outside ${location.subnet}`,
        fix: configHints.addressInSubnet.en,
      });
    }
    for (const other of site.locations.slice(0, index)) {
      if (other.id === location.id) {
        problems.push({
          path: `${path}.id`,
          problem: `"${location.id}" is listed twice`,
          fix: 'List each location once.',
        });
      }
      if (overlap(subnet, parseSubnet(other.subnet))) {
        problems.push({
          path: `${path}.subnet`,
          problem: `overlaps the subnet of "${other.id}"`,
          fix: configHints.separateSubnet.en,
        });
      }
    }
  }
  return problems;
}

function checkNodeLocation(site: Site, node: SiteNode, path: string): Problem[] {
  const location = site.locations.find((candidate) => candidate.id === node.location);
  if (location === undefined) {
    return [
      {
        path: `${path}.location`,
        problem: `there is no location "${node.location}"`,
        fix: 'Add it to "locations" or choose another.',
      },
    ];
  }
  const problems: Problem[] = [];
  for (const field of ['address', 'serviceAddress'] as const) {
    const address = node[field];
    if (address !== undefined && !isHostIn(parseSubnet(location.subnet), address)) {
      problems.push({
        path: `${path}.${field}`,
        problem: `${address} is outside ${location.subnet}`,
        fix: fillHint(configHints.addressInSubnetOf, { subnet: location.subnet }),
      });
    }
  }
  const expectedRole = node.location === 'witness' ? 'witness' : 'full';
  if (node.role !== expectedRole) {
    problems.push({
      path: `${path}.role`,
      problem: `a node at "${node.location}" must have the role "${expectedRole}"`,
      fix: `Set it to "${expectedRole}", or move the node.`,
    });
  }
  if (node.role === 'full' && node.serviceAddress === undefined) {
    problems.push({
      path: `${path}.serviceAddress`,
      problem: 'is missing',
      fix: 'Enter the service address that has this node as its home node.',
    });
  }
  if (node.role === 'witness' && node.serviceAddress !== undefined) {
    problems.push({
      path: `${path}.serviceAddress`,
      problem: 'a witness does not handle calls',
      fix: requestHints.remove.en,
    });
  }
  return problems;
}

/** Reports duplicate names and addresses, including gateways. */
function checkUnique(site: Site): Problem[] {
  const problems: Problem[] = [];
  const names = new Map<string, string>();
  const addresses = new Map(
    site.locations.map((location, index) => [location.gateway, `locations[${String(index)}].gateway`]),
  );
  for (const [index, node] of site.nodes.entries()) {
    const path = `nodes[${String(index)}]`;
    const first = names.get(node.id);
    if (first !== undefined) {
      problems.push({
        path: `${path}.id`,
        problem: `"${node.id}" is already the name of ${first}`,
        fix: configHints.uniqueNodeName.en,
      });
    }
    names.set(node.id, path);
    for (const field of ['address', 'serviceAddress', 'publicAddress'] as const) {
      const address = node[field];
      if (address === undefined || (field === 'serviceAddress' && address === node.address)) continue;
      const taken = addresses.get(address);
      if (taken !== undefined) {
        problems.push({
          path: `${path}.${field}`,
          problem: `${address} is already used by ${taken}`,
          fix: configHints.unusedAddress.en,
        });
      }
      addresses.set(address, `${path}.${field}`);
    }
  }
  return problems;
}

function checkVaults(site: Site): Problem[] {
  const { vaults = [] } = site;
  const usedAddresses = [
    ...site.locations.map(({ gateway }) => gateway),
    ...site.nodes.flatMap(({ address, serviceAddress }) => [address, serviceAddress]),
  ];
  return vaults.flatMap(({ id, vaultId, location, address }, index): Problem[] => {
    const report = (field: string, problem: string, fix: string): Problem[] => [
      { path: `vaults[${String(index)}].${field}`, problem, fix },
    ];
    const earlier = vaults.slice(0, index);
    if (earlier.some((other) => other.location === location))
      return report('location', `"${location}" already has a vault`, 'List one vault for each location.');
    if (earlier.some((other) => other.id === id))
      return report('id', `"${id}" is listed twice`, configHints.separateVaultHost.en);
    if (vaultsOf(site).some((other) => other.location !== location && other.id === vaultId))
      return report(
        'vaultId',
        `both vaults would be named "${String(vaultId)}"`,
        configHints.uniqueNodeName.en,
      );
    if (countNodesAt(site.nodes, location) === 0)
      return report('location', `"${location}" has no node`, 'Remove this vault.');
    const node = site.nodes.find((candidate) => candidate.id === id);
    if (node !== undefined) {
      if (node.location !== location)
        return report('id', `node ${id} is not at "${location}"`, `Enter the ID of a node at "${location}".`);
      return address === undefined
        ? []
        : report(
            'address',
            `the vault runs on node ${id}`,
            'Remove it, or use a new ID for a separate host.',
          );
    }
    if (address === undefined)
      return report('address', 'is missing', "Enter the vault host's address, or use the ID of a node.");
    if (usedAddresses.includes(address) || earlier.some((other) => other.address === address))
      return report('address', `${address} is already used`, configHints.unusedAddress.en);
    return [];
  });
}

function checkLayout({ layout, nodes }: Site): Problem[] {
  const actual = layoutOf(nodes);
  return Object.entries(LAYOUTS[layout]).flatMap(([location, wanted]) => {
    const count = countNodesAt(nodes, location);
    if (wanted.includes(count)) return [];
    const problem = `layout "${layout}" requires ${wanted.join(' or ')} node(s) at "${location}", but the config has ${String(count)}`;
    const fix =
      actual === undefined
        ? 'Change the nodes or the layout. An even number of voters can lose quorum in a partition.'
        : `Change the nodes, or set the layout to "${actual}".`;
    return [{ path: 'nodes', problem, fix }];
  });
}

/** The service address of a node with a partner moves, so it can be neither a fixed address nor behind NAT. */
function checkPairAddresses(site: Site, node: SiteNode, path: string): Problem[] {
  const isAlone = node.role === 'full' && countNodesAt(site.nodes, node.location) === 1;
  const problems: Problem[] = [];
  if (!isAlone && node.serviceAddress === node.address)
    problems.push({
      path: `${path}.serviceAddress`,
      problem: `${node.address} is already used by ${path}.address`,
      fix: 'Enter an unused address. Only a node without a partner may use one address for both.',
    });
  if (!isAlone && node.publicAddress !== undefined)
    problems.push({
      path: `${path}.publicAddress`,
      problem: 'only a full node without a partner can be behind NAT',
      fix: requestHints.remove.en,
    });
  return problems;
}

function checkPorts(site: Site): Problem[] {
  const problems: Problem[] = [];
  const { portMin, portMax } = site.rtp;
  if (portMin >= portMax) {
    problems.push({
      path: 'rtp.portMax',
      problem: `${String(portMax)} is not above portMin`,
      fix: `Enter a port above ${String(portMin)}.`,
    });
  }
  const { rqliteRaft } = site.ports;
  const lastStorePort = salvagePorts(rqliteRaft).raft;
  const taken = new Map<number, string>();
  // Iterate in the order of the defaults, so that the reported duplicate does not depend on the input order.
  for (const name of Object.keys(DEFAULTS.ports) as (keyof typeof DEFAULTS.ports)[]) {
    const port = site.ports[name];
    const first = taken.get(port);
    if (first !== undefined) {
      problems.push({
        path: `ports.${name}`,
        problem: `${String(port)} is already used for the port "${first}"`,
        fix: configHints.separatePort.en,
      });
    }
    taken.set(port, name);
    if (port > rqliteRaft && port <= lastStorePort) {
      problems.push({
        path: `ports.${name}`,
        problem: `${String(port)} is reserved for the store after a DR promotion`,
        fix: `Enter a port outside ${String(rqliteRaft + 1)} to ${String(lastStorePort)}, or move rqliteRaft.`,
      });
    }
    if (port >= portMin && port <= portMax) {
      problems.push({
        path: `ports.${name}`,
        problem: `${String(port)} is inside the RTP range`,
        fix: `Enter a port outside ${String(portMin)} to ${String(portMax)}, or move the range.`,
      });
    }
  }
  return problems;
}

function checkRaft(site: Site): Problem[] {
  const { leaderLeaseMs, heartbeatTimeoutMs, electionTimeoutMs } = site.raft;
  const problems: Problem[] = [];
  if (leaderLeaseMs > heartbeatTimeoutMs) {
    problems.push({
      path: 'raft.leaderLeaseMs',
      problem: 'is longer than heartbeatTimeoutMs',
      fix: `Enter at most ${String(heartbeatTimeoutMs)}.`,
    });
  }
  if (heartbeatTimeoutMs > electionTimeoutMs) {
    problems.push({
      path: 'raft.heartbeatTimeoutMs',
      problem: 'is longer than electionTimeoutMs',
      fix: `Enter at most ${String(electionTimeoutMs)}.`,
    });
  }
  return problems;
}

/** Rejects an unknown time zone, with which a process would fall back to UTC. */
function checkTimeZone({ timeZone }: Site): Problem[] {
  if (isTimeZone(timeZone)) return [];
  const fix = 'Enter an IANA time zone name such as Asia/Shanghai.';
  return [{ path: 'timeZone', problem: `unknown time zone ${timeZone}`, fix }];
}

/**
 * @returns The complete config, frozen.
 * @throws CONFIG_INVALID, with every problem in `details.problems` (Problem[]) and as one line of the message.
 */
export function parseSite(input: unknown): Site {
  const { config, problems } = checkAgainstSchema(SiteConfigSchema, input);
  if (problems.length > 0) throw invalidConfig('site', problems);
  const site = config as Site;
  const found = [
    ...checkLocations(site),
    ...site.nodes.flatMap((node, index) => checkNodeLocation(site, node, `nodes[${String(index)}]`)),
    ...site.nodes.flatMap((node, index) => checkPairAddresses(site, node, `nodes[${String(index)}]`)),
    ...checkUnique(site),
    ...checkVaults(site),
    ...checkLayout(site),
    ...checkPorts(site),
    ...checkRaft(site),
    ...checkTimeZone(site),
    ...checkSignIn(site.signIn),
  ];
  if (found.length > 0) throw invalidConfig('site', found);
  return deepFreeze(site);
}
