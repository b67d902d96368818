import { servingNodesOf } from '#web-admin/site-state/model/serving-site.js';
import type { Parts } from './feature.js';

/** Lists the serving nodes that can place a test call, which leaves from the node's own service address. */
export function testingNodesOf({ live, settings }: Pick<Parts, 'live' | 'settings'>): readonly string[] {
  const { nodes, addresses } = live.siteSnapshot();
  const isAway = (id: string): boolean =>
    addresses.some(({ homeNodeId, holder }) => homeNodeId === id && (holder ?? id) !== id);
  const ids = servingNodesOf(nodes).flatMap(({ nodeId, isControlReachable }) =>
    isControlReachable && !isAway(nodeId) ? nodeId : [],
  );
  return ids.length === 0 || ids.includes(settings.node) ? [...new Set([settings.node, ...ids])] : ids;
}
