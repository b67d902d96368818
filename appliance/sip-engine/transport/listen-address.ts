/**
 * Expands wildcards so that each address is bound separately. Node cannot choose the source address of a reply on a
 * wildcard socket.
 */
import { isIPv6, SocketAddress } from 'node:net';
import { networkInterfaces, type NetworkInterfaceInfo } from 'node:os';
import type { ListenAddress } from './transport-port.js';

const WILDCARDS: Readonly<Partial<Record<string, NetworkInterfaceInfo['family']>>> = {
  '*': 'IPv4',
  '0.0.0.0': 'IPv4',
  '::': 'IPv6',
};

/** Returns the system's canonical spelling of an IPv6 address. Other input is unchanged. */
export function canonicalAddress(address: string): string {
  return isIPv6(address) && !address.includes('%')
    ? new SocketAddress({ address, family: 'ipv6' }).address
    : address;
}

function localAddresses(family: NetworkInterfaceInfo['family']): string[] {
  const all = Object.values(networkInterfaces()).flatMap((infos = []) => infos);
  // A link-local address needs an interface zone, which SIP cannot express (RFC 5118 4).
  const usable = all.filter((info) => info.family === family && !info.address.startsWith('fe80:'));
  return [...new Set(usable.map(({ address }) => address))];
}

/** Replaces wildcards with the machine's current addresses. */
export function expandListens(listens: readonly ListenAddress[]): ListenAddress[] {
  return listens.flatMap((listen) => {
    const family = WILDCARDS[listen.address];
    const addresses = family === undefined ? [canonicalAddress(listen.address)] : localAddresses(family);
    return addresses.map((address) => ({ ...listen, address }));
  });
}
