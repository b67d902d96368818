/** Checks for configured ports that another process holds, and checks the SSH port. Pure. */
import { salvagePorts } from '#cluster/base/epoch-ports.js';
import { TONE_ADDRESS } from '#cluster/base/tone-address.js';
import type { DEFAULTS } from '../schema/defaults.js';
import type { Problem } from '#cluster/schema/problems.js';
import type { NodeConfig } from '../schema/node.js';
import { findPartner, getHost, type Site } from '../derive/site-nodes.js';
import { findVault } from '../derive/vaults.js';
import type { HeldPort, HostFacts } from './host-facts.js';

interface WantedPort {
  readonly path: string;
  readonly protocol: 'tcp' | 'udp';
  readonly first: number;
  readonly last: number;
  /** The addresses that Wardline listens on. A listener on another address is no conflict. */
  readonly addresses: readonly string[];
}

const LOOPBACK = '127.0.0.1';
/** Matches Wardline's own units, which are the intended holders of the ports. */
const OUR_UNIT = /^wardline-/;

function wantedPorts(site: Site, node: NodeConfig): readonly WantedPort[] {
  const own = getHost(site, node.nodeId);
  const partner = findPartner(site, node.nodeId);
  const { ports, rtp } = site;
  const wanted = (
    name: keyof typeof DEFAULTS.ports,
    addresses: readonly string[],
    protocol: 'tcp' | 'udp' = 'tcp',
  ) => ({
    path: `site.ports.${name}`,
    protocol,
    first: ports[name],
    last: ports[name],
    addresses,
  });
  const lan = [own.address];
  const store = [
    wanted('rqliteHttp', lan),
    { ...wanted('rqliteRaft', lan), last: salvagePorts(ports.rqliteRaft).raft },
  ];
  if (own.role === 'witness') return store;
  const vault = findVault(site, own.id) === undefined ? [] : [wanted('vault', lan)];
  if (own.role === 'vault') return vault;
  const service = [own, partner].flatMap((homeNode) => homeNode?.serviceAddress ?? []);
  const media = { path: 'site.rtp', protocol: 'udp', first: rtp.portMin, last: rtp.portMax } as const;
  return [
    ...store,
    wanted('sip', [...service, ...lan]),
    wanted('sip', [...service, ...lan], 'udp'),
    wanted('sipTls', [...service, ...lan]),
    wanted('control', [LOOPBACK]),
    wanted('rtpengineHttp', [LOOPBACK]),
    wanted('rtpengineHttp', [LOOPBACK], 'udp'),
    wanted('dtmfLog', [LOOPBACK, TONE_ADDRESS], 'udp'),
    wanted('redisOwn', [LOOPBACK, ...lan]),
    ...(partner === undefined
      ? []
      : [
          wanted('redisPartner', [LOOPBACK]),
          wanted('redisLink', lan),
          wanted('callLink', lan),
          wanted('sipLink', lan),
        ]),
    wanted('nodeLink', lan),
    wanted('recorder', lan),
    wanted('recorderRtp', [], 'udp'),
    wanted('mixerRtp', [LOOPBACK], 'udp'),
    ...vault,
    wanted('panel', [LOOPBACK, ...service, ...lan]),
    wanted('public', [LOOPBACK, ...service, ...lan]),
    { ...media, addresses: service },
  ];
}

function conflictsWith(held: HeldPort, wanted: WantedPort): boolean {
  return (
    held.protocol === wanted.protocol &&
    held.port >= wanted.first &&
    held.port <= wanted.last &&
    (held.address === '*' || wanted.addresses.includes(held.address)) &&
    !OUR_UNIT.test(held.unit ?? '')
  );
}

function holderOf({ program, pid }: HeldPort): string {
  if (program === '') return 'a process that this user cannot see';
  return pid === undefined ? program : `${program} (process ${String(pid)})`;
}

function fixFor({ unit, program }: HeldPort): string {
  if (unit !== undefined)
    return `Run "systemctl disable --now ${unit}", or choose another port on every node.`;
  if (program === '') return 'Run this check as root to identify the process.';
  return 'Stop that process, or choose another port on every node.';
}

/** Keeps one port per process, because another media relay may hold thousands in the range. */
function oncePerProcess(held: readonly HeldPort[]): readonly HeldPort[] {
  return [...new Map(held.toReversed().map((one) => [holderOf(one), one])).values()].toReversed();
}

function toProblem(held: HeldPort, path: string): Problem {
  const where = held.address === '*' ? 'every address' : held.address;
  const port = `${held.protocol.toUpperCase()} port ${String(held.port)}`;
  return { path, problem: `${port} is held by ${holderOf(held)} on ${where}`, fix: fixFor(held) };
}

export function decidePortProblems(facts: HostFacts, site: Site, node: NodeConfig): Problem[] {
  return wantedPorts(site, node).flatMap((wanted) =>
    oncePerProcess(facts.heldPorts.filter((held) => conflictsWith(held, wanted))).map((held) =>
      toProblem(held, wanted.path),
    ),
  );
}

/** Reports an SSH port mismatch, with which the packet filter would lock out the administrator. */
export function decideSshProblems({ heldPorts }: HostFacts, { sshPort }: NodeConfig): Problem[] {
  const ports = heldPorts
    .filter(({ program, address }) => program === 'sshd' && !/^(?:127\.|::1$)/.test(address))
    .map(({ port }) => port);
  const [first] = ports;
  if (first === undefined || ports.includes(sshPort)) return [];
  return [
    {
      path: 'node.sshPort',
      problem: `SSH listens on port ${String(first)}, but the firewall would open only port ${String(sshPort)}`,
      fix: `Set "sshPort": ${String(first)}, or move SSH to the configured port.`,
    },
  ];
}
