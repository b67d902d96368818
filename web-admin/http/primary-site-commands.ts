/**
 * Calls, seats and test calls are those of the house, and the host name of the panel may lead to the DR site: asked there,
 * call control of a node of the house is ordered as long as one answers.
 */
import type { LivePicture, PictureNode } from '../site-state/site-snapshot.js';
import type { RouteParts } from './route-registry.js';

type Order = Readonly<Record<string, unknown>>;

/** Pure. @returns undefined: the node that is asked does it itself */
export function decideWhoObeys(
  { nodes }: Pick<LivePicture, 'nodes'>,
  asked: string,
): PictureNode | undefined {
  const isHere = nodes.some(({ nodeId, place }) => nodeId === asked && place === 'site');
  return isHere
    ? undefined
    : nodes.find(({ place, isControlReachable }) => place === 'site' && isControlReachable);
}

/** @throws what call control throws, PANEL_NODE_AWAY */
export function orderHouse(
  { live, orders, peers, settings }: RouteParts,
  method: string,
  order: Order,
): Promise<unknown> {
  const other = decideWhoObeys(live.picture(), settings.node);
  return other === undefined
    ? orders.ask('calls', method, order)
    : peers.order(other.nodeId, 'calls', method, order);
}

/** What each node that answers says; of one that fails just now, nothing. */
export async function askAll(
  { live, orders, peers, settings }: RouteParts,
  method: string,
): Promise<readonly unknown[]> {
  const others = live
    .picture()
    .nodes.filter(({ nodeId, isControlReachable }) => nodeId !== settings.node && isControlReachable);
  const asked = others.map(({ nodeId }) => peers.order(nodeId, 'calls', method, {}).catch(() => undefined));
  return Promise.all([orders.ask('calls', method), ...asked]);
}
