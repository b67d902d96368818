/**
 * Plans where a desk phone registers: permanently at both service addresses, so that it keeps working whichever node
 * fails, and at the DR site in case the primary site is lost. Pure.
 */
import type { TelephonySeat } from '#cluster/schema/telephony.js';
import { dispatchNodeOfSeat } from './dispatch-settings.js';
import type { Site } from './site-nodes.js';

function addressesOf(site: Site, location: 'site' | 'dr', first: string | undefined): readonly string[] {
  const nodes = site.nodes.filter((node) => node.location === location);
  const inOrder = nodes.toSorted((a, b) => Number(b.id === first) - Number(a.id === first));
  return inOrder.flatMap(({ serviceAddress, publicAddress }) => publicAddress ?? serviceAddress ?? []);
}

export function planPhoneServers(site: Site, seat: TelephonySeat) {
  const pair = site.nodes
    .filter(({ location, role }) => location === 'site' && role === 'full')
    .map(({ id }) => id)
    .toSorted();
  const isEncrypted = seat.media === 'srtp';
  return {
    isEncrypted,
    servers: addressesOf(site, 'site', dispatchNodeOfSeat(seat, pair)),
    drServers: addressesOf(site, 'dr', undefined),
    port: isEncrypted ? site.ports.sipTls : site.ports.sip,
  };
}
