/**
 * Calls, seats and test calls belong to the primary site, but the panel's host name may resolve to the DR site. The DR
 * site therefore forwards these commands to call control at the primary site as long as a node there responds.
 */
import type { SiteSnapshot, SnapshotNode } from '../site-state/site-snapshot.js';
import type { RouteParts } from './route-registry.js';

type CommandParams = Readonly<Record<string, unknown>>;

/**
 * Chooses the node that executes a command. Pure.
 * @returns Undefined if the node that received the request executes it.
 */
export function decideExecutingNode(
  { nodes }: Pick<SiteSnapshot, 'nodes'>,
  asked: string,
): SnapshotNode | undefined {
  const isHere = nodes.some(({ nodeId, place }) => nodeId === asked && place === 'site');
  return isHere
    ? undefined
    : nodes.find(({ place, isControlReachable }) => place === 'site' && isControlReachable);
}

/**
 * Sends a command to call control at the primary site, or to the local one if none is reachable there.
 * @throws Call control's error, or PANEL_NODE_AWAY.
 */
export function commandPrimarySite(
  { live, orders, peers, settings }: RouteParts,
  method: string,
  params: CommandParams,
): Promise<unknown> {
  const other = decideExecutingNode(live.picture(), settings.node);
  return other === undefined
    ? orders.ask('calls', method, params)
    : peers.command(other.nodeId, 'calls', method, params);
}

/** Queries call control on every reachable node. A remote node that fails yields undefined. */
export async function queryAllNodes(
  { live, orders, peers, settings }: RouteParts,
  method: string,
): Promise<readonly unknown[]> {
  const others = live
    .picture()
    .nodes.filter(({ nodeId, isControlReachable }) => nodeId !== settings.node && isControlReachable);
  const asked = others.map(({ nodeId }) => peers.command(nodeId, 'calls', method, {}).catch(() => undefined));
  return Promise.all([orders.ask('calls', method), ...asked]);
}
