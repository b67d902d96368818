/** Reports media networks that are too wide or left to a default. These are warnings: the config is usable. Pure. */
import { parseSubnet } from '../derive/ipv4.js';
import { phoneNetworksOf } from '../derive/media-networks.js';
import type { Site } from '../derive/site-nodes.js';
import type { Telephony } from '#cluster/schema/telephony.js';
import type { Problem } from '#cluster/schema/problems.js';

/** A /20 holds twice the maximum number of seats. */
const ADDRESSES_MAX = 4096;

function findWide(path: string, networks: readonly string[] = []): Problem[] {
  return networks.flatMap((network, index) => {
    const { first, last } = parseSubnet(network);
    const size = last - first + 1;
    if (size <= ADDRESSES_MAX) return [];
    const problem = `${network} contains ${String(size)} addresses, all of which can reach the media ports`;
    const fix = 'List only the networks of phones and media gateways, each a /20 or smaller.';
    return [{ path: `${path}[${String(index)}]`, problem, fix }];
  });
}

function missing(path: string, admitted: readonly string[], fix: string): Problem {
  const problem = `it is not set, so audio is admitted from ${admitted.join(', ')} and calls from elsewhere are silent`;
  return { path, problem, fix };
}

export function decideMediaProblems(site: Site, telephony: Telephony): readonly Problem[] {
  const phonesPath = 'telephony.phoneNetworks';
  const phonesFix = 'List the voice VLANs, and the outside address of each NAT router with phones behind it.';
  return [
    ...(telephony.phoneNetworks === undefined
      ? [missing(phonesPath, phoneNetworksOf(site, telephony), phonesFix)]
      : findWide(phonesPath, telephony.phoneNetworks)),
    ...telephony.trunks.flatMap(({ mediaNetworks, allowedSources }, index) => {
      const path = `telephony.trunks[${String(index)}].mediaNetworks`;
      return mediaNetworks === undefined
        ? [
            missing(
              path,
              allowedSources,
              'Ask the carrier for the addresses of its media gateways and list them.',
            ),
          ]
        : findWide(path, mediaNetworks);
    }),
  ];
}
