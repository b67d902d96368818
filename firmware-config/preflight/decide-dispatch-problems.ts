/**
 * Reports unknown nodes, and departments that only one node serves (find-one-sided.ts), to the author of the config. A
 * node still accepts such a config, because there may be few seats and it worked before. Pure.
 */
import { findUnknownNodes } from '../validate/check-telephony.js';
import { findOneSided, type ServingConfigs } from '../validate/find-one-sided.js';
import type { Problem } from '#cluster/schema/problems.js';
import type { Site } from '../derive/site-nodes.js';

export function decideDispatchProblems(site: Site, calls: ServingConfigs): readonly Problem[] {
  const nodes = site.nodes
    .filter(({ location, role }) => location === 'site' && role === 'full')
    .map(({ id }) => id)
    .toSorted();
  const oneSided = findOneSided(nodes, calls).map(({ departmentId, node, seatIndex, isOfEmergencies }) => {
    const other = nodes.find((id) => id !== node) ?? '';
    const whose = isOfEmergencies
      ? `that takes emergency calls for "${departmentId}"`
      : `of "${departmentId}"`;
    return {
      path: `telephony.seats[${String(seatIndex)}].dispatchNode`,
      problem: `every seat ${whose} is dispatched by node ${node}: during a partition, callers on node ${other} have no agents`,
      fix: `Set "dispatchNode": "${other}" on this seat or another of these seats.`,
    };
  });
  const unknown = findUnknownNodes(calls.telephony.seats, site);
  return [...unknown.map((one) => ({ ...one, path: `telephony.${one.path}` })), ...oneSided];
}
