/** Turns blocked audio into the entries that the panel offers to add to the media networks (docs/adr/0092). Pure. */
import type { BlockedAudio } from '#cluster/contracts/call-control-devices.js';
import type { MediaAdmission } from '#cluster/schema/devices.js';

/** With this many phones, a private /24 is a voice VLAN. A few stolen passwords admit only their own addresses. */
const VLAN_PHONES_MIN = 8;
/** RFC 1918. */
const PRIVATE = /^(10|172\.(1[6-9]|2\d|3[01])|192\.168)\./;

function distinct(values: readonly string[]): readonly string[] {
  return [...new Set(values)].toSorted();
}

function group(
  blocked: readonly BlockedAudio[],
  networkOf: (address: string) => string,
): readonly (MediaAdmission & { readonly members: readonly BlockedAudio[] })[] {
  const groups = new Map<
    string,
    { setting: BlockedAudio['setting']; network: string; members: BlockedAudio[] }
  >();
  for (const one of blocked) {
    const network = networkOf(one.address);
    const key = `${one.setting} ${network}`;
    const entry = groups.get(key) ?? { setting: one.setting, network, members: [] };
    entry.members.push(one);
    groups.set(key, entry);
  }
  return [...groups.values()].map((entry) => ({
    ...entry,
    parties: distinct(entry.members.map(({ party }) => party)),
  }));
}

/** Proposes single addresses, except for a voice VLAN, whose phones would otherwise fill the list. */
export function planAdmissions(blocked: readonly BlockedAudio[]): readonly MediaAdmission[] {
  return group(blocked, (address) => address.replace(/\d+$/, '0/24'))
    .flatMap((subnet) => {
      const { setting, network, parties, members } = subnet;
      // Many phones behind one NAT router need only its address.
      const phones = Math.min(parties.length, distinct(members.map(({ address }) => address)).length);
      const isVlan = setting !== 'mediaNetworks' && PRIVATE.test(network) && phones >= VLAN_PHONES_MIN;
      return isVlan ? subnet : group(members, (address) => address);
    })
    .map(({ setting, network, parties }) => ({ setting, network, parties }));
}

/** Returns texts such as `8001 (10.20.0.7)`. */
export function describeBlocked(blocked: readonly BlockedAudio[]): readonly string[] {
  return distinct(blocked.map(({ party, address }) => `${party} (${address})`));
}
