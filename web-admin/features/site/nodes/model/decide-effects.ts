/** What an operator's command would do to the calls in the site's present state, for its confirmation. Pure. */
import { findPartner } from '#web-admin/site-state/model/decide-failure-impact.js';
import type { SiteSnapshot, SnapshotNode } from '#web-admin/site-state/site-snapshot.js';

type Site = Pick<SiteSnapshot, 'nodes' | 'addresses'>;

const isWorking = (node: SnapshotNode): boolean =>
  node.isControlReachable && node.isEngineReachable && node.isMediaReachable;

/**
 * Follows the rule of call control's admission: a drained node rejects calls if it has no partner, or one that is linked
 * and not drained. Call control does not ask whether the rejected callers can reach that partner.
 */
export function decideDrainEffect(node: SnapshotNode, site: Site) {
  const partner = findPartner(node, site);
  if (partner === undefined) return 'alone';
  if (!node.isLinked) return 'partnerOffline';
  if (partner.isDraining) return 'partnerDraining';
  // A partner whose panel is silent reports nothing, so its state is unknown too.
  if (!isWorking(partner)) return 'partnerFaulty';
  return site.addresses.some(({ holder }) => holder === partner.nodeId) ? 'diverted' : 'partnerNoAddress';
}

/** @param holder The node that would hand an address to its partner. */
export function decideMoveEffect(holder: SnapshotNode, site: Site) {
  const partner = findPartner(holder, site);
  if (partner === undefined || !holder.isLinked || !isWorking(partner)) return 'notReady';
  return partner.isDraining && !holder.isDraining ? 'partnerDraining' : 'seamless';
}

/** Whether the partner answers the emergency calls while this node's call control restarts. */
export function hasEmergencyCover(node: SnapshotNode, site: Site): boolean {
  const partner = findPartner(node, site);
  return partner !== undefined && isWorking(partner);
}
