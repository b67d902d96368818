/**
 * Departments that one node alone serves (find-one-sided.ts), for whoever writes the documents. A node takes such a document all
 * the same: there may be few seats, and it worked yesterday. Pure.
 */
import { findOneSided, type ServingDocuments } from '../validate/find-one-sided.js';
import type { Problem } from '../validate/problems.js';
import type { Site } from '../derive/site-nodes.js';

export function decideDispatchProblems(site: Site, calls: ServingDocuments): readonly Problem[] {
  const nodes = site.nodes
    .filter(({ place, role }) => place === 'site' && role === 'full')
    .map(({ id }) => id)
    .toSorted();
  return findOneSided(nodes, calls).map(({ departmentId, node, seatIndex, isOfEmergencies }) => {
    const other = nodes.find((id) => id !== node) ?? '';
    const whose = isOfEmergencies ? `that takes emergencies of "${departmentId}"` : `of "${departmentId}"`;
    return {
      path: `telephony.seats[${String(seatIndex)}].dispatchNode`,
      problem: `every seat ${whose} is dispatched by node ${node}: cut off from it, callers at ${other} wait for nobody`,
      fix: `Write "dispatchNode": "${other}" there, or at another of these seats.`,
    };
  });
}
