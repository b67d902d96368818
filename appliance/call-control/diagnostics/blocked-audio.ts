/** Finds the phones and trunks whose audio the media networks exclude, and the list that each is missing from (docs/adr/0092). Pure. */
import { isIPv4 } from 'node:net';
import type { BlockedAudio } from '#cluster/contracts/call-control-devices.js';
import type { ControlRejectedMedia } from '#cluster/contracts/call-control-status.js';
import {
  createAdmissionRule,
  createMatcher,
  createPinningRule,
  phoneNetworksOf,
} from '#firmware-config/derive/media-networks.js';
import type { Site } from '#firmware-config/derive/site-nodes.js';
import type { Telephony } from '#cluster/schema/telephony.js';
import { contactHostOf, type Binding } from '../agents/model/bindings.js';
import { addressOf } from './rejected-media.js';

/** Leaves out the findings that a change of the networks has repaired since. */
export function listUnrepaired(
  site: Site,
  telephony: Telephony,
  rejected: readonly ControlRejectedMedia[],
): readonly ControlRejectedMedia[] {
  return rejected.filter(({ reason, source, expected }) => {
    if (reason === 'firewall') return !createAdmissionRule(site, telephony)(addressOf(source));
    return reason !== 'sdpMismatch' || createPinningRule(site, telephony)(addressOf(expected));
  });
}

/** Predicts the fault from the registrations, because a phone sends its audio from the address that it registers from. */
function findRegistered(
  site: Site,
  telephony: Telephony,
  bindingsOf: (seatId: string) => readonly Pick<Binding, 'uri' | 'source'>[],
): readonly BlockedAudio[] {
  const isAdmitted = createAdmissionRule(site, telephony);
  const isPinned = createPinningRule(site, telephony);
  const isInPhoneNetwork = createMatcher(phoneNetworksOf(site, telephony));
  const found: BlockedAudio[] = [];
  for (const { id, extension: party } of telephony.seats)
    for (const { uri, source } of bindingsOf(id)) {
      if (source === undefined) continue;
      if (!isAdmitted(source)) found.push({ setting: 'phoneNetworks', address: source, party });
      // Behind NAT, the phone's SDP gives its own address too. If that is pinned, rtpengine rejects the router's packets.
      const own = contactHostOf({ uri });
      if (own !== source && isIPv4(own) && isInPhoneNetwork(own) && isPinned(own))
        found.push({ setting: 'unpinnedNetworks', address: own, party });
    }
  return found;
}

/**
 * Any host can send packets to a media port, so a dropped source counts only if the party's own SDP has named it.
 * Otherwise an outsider could have an address of its choice proposed to the operator.
 */
function findDropped(
  telephony: Telephony,
  rejected: readonly ControlRejectedMedia[],
): readonly BlockedAudio[] {
  return rejected.flatMap(({ reason, source, expected, partyId, isTrunk }) => {
    const address = addressOf(source);
    const party = isTrunk
      ? telephony.trunks.find(({ id }) => id === partyId)?.id
      : telephony.seats.find(({ id }) => id === partyId)?.extension;
    if (reason !== 'firewall' || address !== addressOf(expected) || party === undefined) return [];
    return { setting: isTrunk ? 'mediaNetworks' : 'phoneNetworks', address, party };
  });
}

/** The result may repeat an entry. */
export function findBlockedAudio(
  site: Site,
  telephony: Telephony,
  bindingsOf: (seatId: string) => readonly Pick<Binding, 'uri' | 'source'>[],
  rejected: readonly ControlRejectedMedia[],
): readonly BlockedAudio[] {
  return [
    ...findRegistered(site, telephony, bindingsOf),
    ...findDropped(telephony, listUnrepaired(site, telephony, rejected)),
  ];
}
