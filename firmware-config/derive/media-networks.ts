/** Which hosts may send media to a node, and which streams are pinned to their SDP address (docs/adr/0053). Pure. */
import type { Telephony } from '#cluster/schema/telephony.js';
import { addressToNumber, parseSubnet } from './ipv4.js';
import { addressesOfNode, type Site } from './site-nodes.js';

/** The placeholder peer is on loopback, and 0.0.0.0 is the legacy form of hold. Neither ever sends from the LAN. */
const LOCAL_NETWORKS = ['127.0.0.0/8', '0.0.0.0'];

type Networks = Pick<Telephony, 'phoneNetworks' | 'trunks'>;

export function phoneNetworksOf(site: Site, { phoneNetworks }: Networks): readonly string[] {
  return phoneNetworks ?? site.locations.filter(({ id }) => id !== 'witness').map(({ subnet }) => subnet);
}

/**
 * Returns the addresses and networks from which the firewall admits RTP and RTCP. The nodes are included, because a
 * carrier that does not relay media connects a call to the hospital's own number directly to the other service address.
 */
export function mediaNetworksOf(site: Site, telephony: Networks): readonly string[] {
  const trunks = telephony.trunks.flatMap((trunk) => trunk.mediaNetworks ?? trunk.allowedSources);
  const nodes = site.nodes.filter(({ role }) => role === 'full').flatMap(addressesOfNode);
  return [...new Set([...phoneNetworksOf(site, telephony), ...trunks, ...nodes])];
}

export function createMatcher(networks: readonly string[]): (address: string) => boolean {
  const subnets = networks.map(parseSubnet);
  return (address) => {
    const value = addressToNumber(address);
    return subnets.some(({ first, last }) => value >= first && value <= last);
  };
}

/** Returns a function that decides whether the firewall admits audio from an address. */
export function createAdmissionRule(site: Site, telephony: Networks): (address: string) => boolean {
  return createMatcher([...LOCAL_NETWORKS, ...mediaNetworksOf(site, telephony)]);
}

/**
 * Returns a function that decides whether a party must send from exactly the address and port in its SDP. A party that
 * gives an address which the firewall does not admit can only be behind NAT, so its source has to be learned.
 */
export function createPinningRule(site: Site, telephony: Telephony): (sdpAddress: string) => boolean {
  const isAdmitted = createAdmissionRule(site, telephony);
  const isExempt = createMatcher(telephony.unpinnedNetworks ?? []);
  return (sdpAddress) => isAdmitted(sdpAddress) && !isExempt(sdpAddress);
}
