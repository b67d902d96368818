/** Values that follow from a machine's network settings. Pure. */
import { salvagePorts } from '#cluster/base/epoch-ports.js';
import { HL7_PORTS } from '#cluster/schema/hl7-ports.js';
import type { NetworkLink, NetworkSettings } from '#cluster/schema/network.js';
import { isHostIn, parseSubnet } from './ipv4.js';
import { getHost, type Site } from './site-nodes.js';

export const NO_NETWORK_SETTINGS: NetworkSettings = { dnsServers: [], timeServers: [], openings: [] };

/** Matches the bonds and VLAN interfaces that `devicesOf` names. */
export const VIRTUAL_DEVICE = /^(bond[01]|vlan\d+)$/;

/** The setup wizard's port. It is not the panel's, so that the wizard still answers after the panel has started. */
export const SETUP_PORT = 8442;

/** `10.20.0.11/24` -> `10.20.0.11` */
export function withoutPrefix(address: string): string {
  return address.replace(/\/\d+$/, '');
}

export interface HostNetwork {
  /** With its prefix length. */
  readonly address: string;
  readonly gateway: string;
}

/** Returns what the site config says of a machine's interface: nothing for a vault host outside its location's subnet. */
export function findHostNetwork(site: Site, hostId: string): HostNetwork | undefined {
  const host = getHost(site, hostId);
  const location = site.locations.find(({ id }) => id === host.location);
  if (location === undefined || !isHostIn(parseSubnet(location.subnet), host.address)) return undefined;
  return { address: location.subnet.replace(/^[\d.]+/, host.address), gateway: location.gateway };
}

export function haveSamePorts(one: NetworkLink, other: NetworkLink): boolean {
  return one.ports.toSorted().join() === other.ports.toSorted().join();
}

/**
 * Names the devices of a link.
 * @returns `carrier` is the port or bond, and `top` is the device with the address: the carrier or a VLAN on it.
 */
export function devicesOf(link: NetworkLink, service = link): { carrier: string; top: string } {
  const bond = haveSamePorts(link, service) ? 'bond0' : 'bond1';
  const carrier = link.ports.length > 1 ? bond : (link.ports[0] ?? '');
  return { carrier, top: link.vlan === undefined ? carrier : `vlan${String(link.vlan)}` };
}

/** Whether only Wardline's own rules may admit traffic to this port. The panel's port is not among them. */
export function isReservedPort({ ports, rtp }: Pick<Site, 'ports' | 'rtp'>, port: number): boolean {
  const ranges = [
    [ports.rqliteRaft, salvagePorts(ports.rqliteRaft).raft],
    [rtp.portMin, rtp.portMax],
    [HL7_PORTS.min, HL7_PORTS.max],
  ] as const;
  const single = Object.entries(ports).flatMap(([name, value]) => (name === 'panel' ? [] : value));
  return [...single, SETUP_PORT].includes(port) || ranges.some(([min, max]) => port >= min && port <= max);
}
