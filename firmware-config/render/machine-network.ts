/** Renders a machine's network settings for systemd-networkd, the resolver and chrony. Pure. */
import type { NetworkLink, NetworkSettings } from '#cluster/schema/network.js';
import { networkAddressOf } from '../derive/ipv4.js';
import { devicesOf, withoutPrefix } from '../derive/network.js';
import { networkSettingsPath } from '../paths/host-files.js';
import { DEFAULTS } from '../schema/defaults.js';
import type { NodeConfig } from '../schema/node.js';

export interface NetworkFile {
  readonly path: string;
  readonly content: string;
  readonly mode: number;
}

/** networkd uses the first file that matches a port, and cloud-init's files begin with 10. */
export const NETWORKD_PREFIX = '/etc/systemd/network/05-wardline-';
export const RESOLVER_FILE = '/etc/resolv.conf';
export const TIME_SOURCES_FILE = '/etc/chrony/sources.d/wardline.sources';

const MANAGEMENT_TABLE = 'Table=100';

function file(path: string, lines: readonly string[]): NetworkFile {
  const header = '# Written by Wardline. Use the panel or the console to change it.';
  return { path, content: `${[header, ...lines].join('\n')}\n`, mode: 0o644 };
}

/**
 * A Windows server that runs on its own clock reports 10 s of dispersion, and chrony's default limit is 3 s. 16 s is the
 * most that NTP allows (RFC 5905, MAXDISP).
 */
export const TIME_LIMITS = file('/etc/chrony/conf.d/wardline.conf', ['maxdistance 16']);

function bondFile(name: string, { bondMode = 'active-backup' }: NetworkLink): NetworkFile {
  const lacp = ['LACPTransmitRate=fast', 'TransmitHashPolicy=layer3+4'];
  return file(`${NETWORKD_PREFIX}${name}.netdev`, [
    '[NetDev]',
    `Name=${name}`,
    'Kind=bond',
    '[Bond]',
    `Mode=${bondMode}`,
    // VRRP moves a service address after about 100 ms of silence, so the bond must notice a dead link sooner.
    'MIIMonitorSec=20ms',
    ...(bondMode === '802.3ad' ? lacp : []),
  ]);
}

/** Replies leave by the interface that the request came in on, or a stateful firewall on the way would drop them. */
function managementRoutes({ address, gateway, routes = [] }: NetworkLink): string[] {
  if (gateway === undefined) return [];
  return [
    ...routes.flatMap((one) => ['[Route]', `Destination=${networkAddressOf(one)}`, `Gateway=${gateway}`]),
    '[Route]',
    `Destination=${networkAddressOf(address)}`,
    'Scope=link',
    MANAGEMENT_TABLE,
    '[Route]',
    `Gateway=${gateway}`,
    MANAGEMENT_TABLE,
    '[RoutingPolicyRule]',
    `From=${withoutPrefix(address)}/32`,
    'Priority=100',
    MANAGEMENT_TABLE,
  ];
}

function renderInterfaces({ service, management }: NetworkSettings): NetworkFile[] {
  if (service === undefined) return [];
  const netdevs = new Map<string, NetworkFile>();
  /** The lines of each device's [Network] section, and the sections that follow it. */
  const devices = new Map<string, { network: string[]; sections: string[] }>();
  const deviceOf = (name: string): { network: string[]; sections: string[] } => {
    const device = devices.get(name) ?? { network: [], sections: [] };
    devices.set(name, device);
    return device;
  };
  for (const link of management === undefined ? [service] : [service, management]) {
    const { carrier, top } = devicesOf(link, service);
    if (link.ports.length > 1 && !netdevs.has(carrier)) {
      netdevs.set(carrier, bondFile(carrier, link));
      for (const port of link.ports) deviceOf(port).network.push(`Bond=${carrier}`);
    }
    if (link.vlan !== undefined) {
      const lines = ['[NetDev]', `Name=${top}`, 'Kind=vlan', '[VLAN]', `Id=${String(link.vlan)}`];
      netdevs.set(top, file(`${NETWORKD_PREFIX}${top}.netdev`, lines));
      deviceOf(carrier).network.push(`VLAN=${top}`);
    }
    deviceOf(top).network.push(
      `Address=${link.address}`,
      // Services keep their sockets while a cable is out.
      'ConfigureWithoutCarrier=yes',
      // Otherwise a restart of networkd removes the service addresses, which it has not added itself.
      'KeepConfiguration=static',
      ...(link === service ? [`Gateway=${service.gateway}`] : []),
    );
    if (link !== service) deviceOf(top).sections.push(...managementRoutes(link));
  }
  const head = (names: string): string[] => [
    '[Match]',
    `Name=${names}`,
    '[Network]',
    'LinkLocalAddressing=no',
    'IPv6AcceptRA=no',
  ];
  return [
    ...netdevs.values(),
    ...[...devices].map(([name, { network, sections }]) =>
      file(`${NETWORKD_PREFIX}1-${name}.network`, [...head(name), ...network, ...sections]),
    ),
    // The other ports report their link, but take no address or route from DHCP.
    file(`${NETWORKD_PREFIX}2-unused.network`, head('en* eth*')),
  ];
}

export function renderResolver({ dnsServers }: NetworkSettings): NetworkFile {
  // By default a dead server delays every lookup by five seconds.
  return file(RESOLVER_FILE, [...dnsServers.map((one) => `nameserver ${one}`), 'options timeout:1']);
}

/** @param siteTimeServer The server that was entered in the setup. The machine's own servers replace it. */
export function renderTimeSources({ timeServers }: NetworkSettings, siteTimeServer?: string): NetworkFile[] {
  const servers = timeServers.length > 0 || siteTimeServer === undefined ? timeServers : [siteTimeServer];
  const content = servers.map((server) => `server ${server} iburst prefer\n`).join('');
  return content === '' ? [] : [{ path: TIME_SOURCES_FILE, content, mode: 0o644 }];
}

/** Renders everything except the openings, which are part of the packet filter (nftables.ts). */
export function renderNetwork(
  settings: NetworkSettings,
  paths: Pick<NodeConfig['paths'], 'config'> = DEFAULTS.paths,
  siteTimeServer?: string,
): NetworkFile[] {
  return [
    { path: networkSettingsPath(paths), content: `${JSON.stringify(settings, undefined, 2)}\n`, mode: 0o644 },
    ...renderInterfaces(settings),
    ...(settings.dnsServers.length > 0 ? [renderResolver(settings)] : []),
    ...renderTimeSources(settings, siteTimeServer),
  ];
}
