/**
 * Attaches a lab site to a host network interface, so that real phones can reach its service addresses (docs/adr/0005).
 *
 * All configuration is inside the hub namespace. The host only provides a macvlan, which disappears with the namespace.
 * Only traffic to and from the service addresses is forwarded.
 */
import type { Clock } from '#cluster/base/clock.js';
import { overlap, parseSubnet } from '#firmware-config/derive/ipv4.js';
import type { Site } from '#firmware-config/derive/site-nodes.js';
import { applyBatch } from './box-network.js';
import { BRIDGE, type BoxPlan } from './box-plan.js';
import { badArgument } from './command/parse-command-line.js';
import type { IpBatch } from './network-commands.js';
import { inNamespace, run } from './shell.js';

export interface AttachOptions {
  /** Name of the host interface. */
  readonly interface: string;
  /**
   * An address on that LAN in CIDR notation. Phones that keep their own addresses use it as their route to the lab
   * site.
   */
  readonly address?: string;
}

export interface AttachPlan {
  readonly batches: readonly IpBatch[];
  /** sysctl settings for the hub namespace. */
  readonly sysctl: readonly string[];
  /** nft ruleset for the hub namespace. */
  readonly filter: string;
  /** Lines for the user that describe the changes and the required phone settings. */
  readonly messages: readonly string[];
}

/** Name of the macvlan inside the hub. */
const PORT = 'att0';
/** Real phones use .128-.191 of the site LAN; the simulated phones use .100-.115. */
const PHONES = { firstHost: 128, prefixLength: 26, lastHost: 191 } as const;

function renderFilter(serviceAddresses: readonly string[]): string {
  const set = `{ ${serviceAddresses.join(', ')} }`;
  return [
    'table inet attach {',
    '  chain forward {',
    '    type filter hook forward priority 10',
    `    iifname "${PORT}" ip daddr != ${set} drop`,
    `    oifname "${PORT}" ip saddr != ${set} drop`,
    '  }',
    '  chain input {',
    '    type filter hook input priority 10',
    `    iifname "${PORT}" ip protocol != icmp drop`,
    '  }',
    '}',
    '',
  ].join('\n');
}

function phoneInstructions(
  plan: BoxPlan,
  site: Site,
  options: AttachOptions,
  own: readonly string[],
): string[] {
  const net = plan.hub.subnet.split('.').slice(0, 3).join('.');
  const range = `${net}.${String(PHONES.firstHost)} to ${net}.${String(PHONES.lastHost)}`;
  const [registrar = ''] = own;
  const panel = `https://${registrar}:${String(site.ports.panel)}/`;
  const gateway = options.address?.split('/')[0];
  return [
    `phones there: an address from ${range}, mask 255.255.255.0,`,
    `  gateway ${plan.hub.gateway.split('/')[0] ?? ''}, registrar ${own.join(' or ')}`,
    ...(gateway === undefined
      ? []
      : [`  or the address they have, and a route to ${plan.hub.subnet} via ${gateway}`]),
    `the panel from there: ${panel}`,
  ];
}

/** Plans the ip commands, sysctl settings and packet filter that attach a lab site to a host interface. Pure. */
export function planAttach(plan: BoxPlan, site: Site, options: AttachOptions): AttachPlan {
  const addressesOf = (isOwnLan: boolean): string[] =>
    site.nodes.flatMap(({ location, serviceAddress }) =>
      serviceAddress !== undefined && (location === 'site') === isOwnLan ? [serviceAddress] : [],
    );
  const own = addressesOf(true);
  const net = plan.hub.subnet.split('.').slice(0, 3).join('.');
  const phones = `${net}.${String(PHONES.firstHost)}/${String(PHONES.prefixLength)}`;
  const { namespace } = plan.hub;
  const at = options.address === undefined ? [] : [`address add ${options.address} dev ${PORT}`];
  return {
    batches: [
      // Created directly in the hub namespace, so the interface name never appears on the host.
      {
        lines: [
          `link add link ${options.interface} name ${PORT} netns ${namespace} type macvlan mode bridge`,
        ],
      },
      {
        namespace,
        lines: [
          ...at,
          `link set ${PORT} up`,
          `route add ${phones} dev ${PORT}`,
          ...own.map((address) => `neigh add proxy ${address} dev ${PORT}`),
        ],
      },
    ],
    sysctl: [
      // The external LAN must not autoconfigure the hub.
      `net.ipv6.conf.${PORT}.disable_ipv6=1`,
      // Nodes send ARP requests for real phones on the site LAN; the hub answers for the addresses that it routes.
      `net.ipv4.conf.${BRIDGE}.proxy_arp=1`,
      // By default the kernel delays proxy ARP replies by up to 0.8 s, which would delay calls.
      `net.ipv4.neigh.${BRIDGE}.proxy_delay=0`,
      `net.ipv4.neigh.${PORT}.proxy_delay=0`,
    ],
    filter: renderFilter([...own, ...addressesOf(false)]),
    messages: [
      `a macvlan on ${options.interface} in the box's hub; nothing else of this host is changed`,
      `it answers ARP for ${own.join(' and ')} and forwards traffic for the service addresses only`,
      ...phoneInstructions(plan, site, options, own),
    ],
  };
}

interface LinkEntry {
  readonly ifname: string;
  readonly flags: readonly string[];
}

/**
 * Validates the attach options against the host's interfaces and the lab subnets.
 * @throws LAB_BAD_ARGUMENT if the interface is missing or down, or the address overlaps a lab subnet.
 */
export async function checkAttach(options: AttachOptions, plan: BoxPlan, clock: Clock): Promise<void> {
  const links = JSON.parse(await run(['ip', '-json', 'link', 'show'], { clock })) as readonly LinkEntry[];
  const usable = links.filter(({ flags }) => !flags.includes('LOOPBACK'));
  const link = usable.find(({ ifname }) => ifname === options.interface);
  if (link === undefined) {
    const known = usable.map(({ ifname }) => ifname).join(', ');
    throw badArgument('--attach', `no interface "${options.interface}" here`, `Name one of: ${known}.`);
  }
  if (!link.flags.includes('UP')) {
    const fix = `Bring it up first: ip link set ${options.interface} up`;
    throw badArgument('--attach', `${options.interface} is down`, fix);
  }
  const { address } = options;
  const lan = address === undefined ? undefined : parseSubnet(address);
  const taken = [plan.hub, ...plan.remoteLocations].find(
    (location) => lan && overlap(lan, parseSubnet(location.subnet)),
  );
  if (taken !== undefined) {
    const problem = `${address ?? ''} overlaps ${taken.subnet} of the box`;
    throw badArgument(
      '--attach-address',
      problem,
      `Specify a free address on the LAN of ${options.interface}.`,
    );
  }
}

/** Applies an attach plan. The lab network must already be open. */
export async function applyAttach(attach: AttachPlan, plan: BoxPlan, clock: Clock): Promise<void> {
  const { namespace } = plan.hub;
  const [create, ...others] = attach.batches;
  if (create !== undefined) await applyBatch(create, clock);
  await run(inNamespace(namespace, ['sysctl', '-qw', ...attach.sysctl]), { clock });
  await run(inNamespace(namespace, ['nft', '-f', '-']), { clock, input: attach.filter });
  for (const batch of others) await applyBatch(batch, clock);
}

/** Deletes the macvlan immediately; the kernel would only remove it some time after the namespace. Idempotent. */
export async function undoAttach(plan: BoxPlan, clock: Clock): Promise<void> {
  await run(['ip', '-n', plan.hub.namespace, 'link', 'delete', PORT], { clock }).catch(() => undefined);
}
