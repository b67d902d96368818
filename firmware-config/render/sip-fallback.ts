/**
 * The SIP engine's fallback routes for emergency calls when call control does not respond (continuity rule 19b): first
 * the partner, then the external line. Pure.
 */
import { findLine, publicAddressOf } from '../derive/carrier-lines.js';
import { dialledForms } from '../derive/dialled-forms.js';
import { listIncomingForms } from '../derive/digit-rules.js';
import type { NodeConfig } from '../schema/node.js';
import type { Routing } from '#cluster/schema/routing.js';
import type { Telephony } from '#cluster/schema/telephony.js';
import { findPartner, getNode, type Site } from '../derive/site-nodes.js';
import { externalCallsMax, externalTrunksOf, planFallbackTarget } from '../derive/trunk-requests.js';

/** Returns the Service-Route of a trunk's registration, which is known only while call control runs. */
export type FindServiceRoute = (trunkId: string) => string | undefined;

export function sipFallback(
  site: Site,
  node: NodeConfig,
  telephony: Telephony,
  routing: Routing,
  findServiceRoute?: FindServiceRoute,
) {
  const emergencies = routing.numbers.filter(({ isEmergency }) => isEmergency);
  const users = emergencies
    .flatMap(({ number }) => dialledForms(number, routing.numberPlan))
    .flatMap((form) => [form, ...telephony.trunks.flatMap((trunk) => listIncomingForms(trunk, form))]);
  if (users.length === 0) return undefined;
  const partner = findPartner(site, node.nodeId)?.serviceAddress;
  const own = getNode(site, node.nodeId);
  const ownHost = own.publicAddress ?? own.serviceAddress ?? node.nodeId;
  const externalTargets = externalTrunksOf(telephony).map((trunk) => {
    const number = trunk.emergencyExternalNumber ?? telephony.emergencyExternal.number;
    const line = findLine(trunk, own.location === 'dr');
    const call = { number, serviceRoute: findServiceRoute?.(trunk.id) };
    return planFallbackTarget(trunk, call, line === undefined ? ownHost : publicAddressOf(line), routing);
  });
  const partnerTargets = partner === undefined ? [] : [{ uri: `sip:${partner}:${String(site.ports.sip)}` }];
  const targets = [...partnerTargets, ...externalTargets];
  // A route that leads only to the engine itself makes the call wait while call control restarts.
  if (targets.length === 0)
    targets.push({ uri: `sip:${own.serviceAddress ?? own.address}:${String(site.ports.sip)}` });
  return {
    callsMax: externalCallsMax(telephony),
    registeredAs: telephony.trunks.flatMap(({ kind, user }) =>
      kind === 'registering' && user !== undefined ? [user] : [],
    ),
    routes: [{ users: [...new Set(users)], targets }],
  };
}
