/** The outbound address rule: an address entered in the panel never reaches a Wardline host. Pure. */
import { BlockList, isIP } from 'node:net';

/** Plain data, so that a child process can be given it. */
export interface OutboundPolicy {
  readonly siteAddresses: readonly string[];
  /** An exception without a port covers every port. The site config always names one. */
  readonly exceptions: readonly { readonly address: string; readonly port?: number }[];
}

/** The part of the site config that the rule depends on. */
export interface OutboundSite {
  readonly nodes: readonly {
    readonly address: string;
    readonly serviceAddress?: string;
    readonly publicAddress?: string;
  }[];
  readonly vaults?: readonly { readonly address?: string }[];
  readonly outboundExceptions?: OutboundPolicy['exceptions'];
}

/** Private networks stay open, because the hospital's systems are there. */
const RESERVED = {
  'a loopback address': ['127.0.0.0/8', '::1'],
  'an unspecified address': ['0.0.0.0/8', '::/96'],
  'a link-local address': ['169.254.0.0/16', 'fe80::/10'],
  'a multicast or broadcast address': ['224.0.0.0/4', '255.255.255.255', 'ff00::/8'],
  // Those of Aliyun and AWS that are not link-local. They hand out the machine's credentials.
  'a cloud metadata service': ['100.100.100.200', 'fd00:ec2::254'],
};

const familyOf = (address: string): 'ipv4' | 'ipv6' => (isIP(address) === 6 ? 'ipv6' : 'ipv4');

/** An IPv4 network also contains the IPv4-mapped IPv6 form of its addresses. */
function isWithin(address: string, networks: readonly string[]): boolean {
  const list = new BlockList();
  for (const network of networks) {
    const [base = '', prefix] = network.split('/');
    // The site config's pattern admits leading zeros, for which BlockList would throw.
    if (isIP(base) === 0) continue;
    if (prefix === undefined) list.addAddress(base, familyOf(base));
    else list.addSubnet(base, Number(prefix), familyOf(base));
  }
  return list.check(address.replace(/%.*/, ''), familyOf(address));
}

export function policyOf({ nodes, vaults = [], outboundExceptions = [] }: OutboundSite): OutboundPolicy {
  const addresses = [
    ...nodes.flatMap((node) => [node.address, node.serviceAddress, node.publicAddress]),
    ...vaults.map(({ address }) => address),
  ];
  return { siteAddresses: addresses.filter((one) => one !== undefined), exceptions: outboundExceptions };
}

/**
 * @param address An IP address, not a name.
 * @param localAddresses The addresses of this machine's interfaces.
 * @returns Why the address is refused, or undefined if it may be used.
 */
export function findRefusalReason(
  { siteAddresses, exceptions }: OutboundPolicy,
  localAddresses: readonly string[],
  address: string,
  port: number,
): string | undefined {
  const excepted = exceptions.filter((one) => (one.port ?? port) === port).map((one) => one.address);
  if (isWithin(address, excepted)) return undefined;
  const refused = { ...RESERVED, 'an address of a Wardline host': [...siteAddresses, ...localAddresses] };
  return Object.entries(refused).find(([, networks]) => isWithin(address, networks))?.[0];
}
