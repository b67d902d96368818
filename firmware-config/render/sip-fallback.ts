/**
 * What the SIP engine does with emergencies when no call control answers (continuity rule 19b): the partner, then the
 * outside line, from a table that needs nobody. Numbers that are changed while the node runs count here when its files
 * are rendered again. Pure.
 */
import { dialledForms, writeNumber } from '../derive/dialled-forms.js';
import type { NodeDocument } from '../schema/node.js';
import type { Routing } from '../schema/routing.js';
import type { Telephony, TelephonyTrunk } from '../schema/telephony.js';
import { findPartner, getNode, type Site } from '../derive/site-nodes.js';
import { trunkUri } from '../derive/trunk-uri.js';

/** In the order of the document, and what stands in for them behind it. */
function outsideTrunks({ trunks, emergencyOutside }: Telephony): readonly TelephonyTrunk[] {
  const named = emergencyOutside.trunkIds.flatMap((id) => trunks.find((trunk) => trunk.id === id) ?? []);
  const backups = trunks.filter(({ backupFor }) => named.some(({ id }) => id === backupFor));
  return [...new Set([...named, ...backups])];
}

export function sipFallback(site: Site, node: NodeDocument, telephony: Telephony, routing: Routing) {
  const emergencies = routing.numbers.filter(({ isEmergency }) => isEmergency);
  const users = emergencies.flatMap(({ number }) => dialledForms(number, routing.numberPlan));
  if (users.length === 0) return undefined;
  const partner = findPartner(site, node.nodeId)?.serviceAddress;
  const house = getNode(site, node.nodeId).serviceAddress ?? node.nodeId;
  const outside = outsideTrunks(telephony).map((trunk) => {
    const write = (number: string): string => writeNumber(number, routing.numberPlan, trunk.numberFormat);
    return {
      uri: trunkUri(trunk, write(trunk.emergencyOutsideNumber ?? telephony.emergencyOutside.number)),
      // A carrier takes calls from numbers that are ours, and the caller may be anybody.
      identity: `<sip:${write(trunk.callerId)}@${house}>`,
    };
  });
  const inside = partner === undefined ? [] : [{ uri: `sip:${partner}:${String(site.ports.sip)}` }];
  return {
    registeredAs: telephony.trunks.flatMap(({ kind, user }) =>
      kind === 'registering' && user !== undefined ? [user] : [],
    ),
    routes: [{ users: [...new Set(users)], targets: [...inside, ...outside] }],
  };
}
