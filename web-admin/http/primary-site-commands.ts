/**
 * Calls, seats and test calls belong to the primary site, but the panel's host name may resolve to the DR site. The DR
 * site therefore forwards these commands to call control at the primary site as long as a node there responds. While the
 * DR site is promoted, the direction is reversed.
 */
import type { CallControlContract } from '#cluster/contracts/call-control.js';
import type { ArgsOf, MethodName, ResultOf } from '#cluster/base/contract.js';
import { servingNodesOf } from '../site-state/model/serving-site.js';
import type { SiteSnapshot, SnapshotNode } from '../site-state/site-snapshot.js';
import type { RouteParts } from './route-registry.js';

type PrimarySiteCommandsParts = Pick<RouteParts, 'commands' | 'live' | 'peers' | 'settings'>;

/**
 * Chooses the node that executes a command. Pure.
 * @returns Undefined if the node that received the request executes it.
 */
export function decideExecutingNode(
  { nodes }: Pick<SiteSnapshot, 'nodes'>,
  asked: string,
): SnapshotNode | undefined {
  const serving = servingNodesOf(nodes);
  const isHere = serving.some(({ nodeId }) => nodeId === asked);
  return isHere ? undefined : serving.find(({ isControlReachable }) => isControlReachable);
}

/**
 * Sends a command to call control at the serving site, or to the local one if none is reachable there.
 * @throws Call control's error, or PANEL_NODE_UNAVAILABLE.
 */
export function commandPrimarySite<Name extends MethodName<CallControlContract>>(
  { live, commands, peers, settings }: PrimarySiteCommandsParts,
  method: Name,
  ...args: ArgsOf<CallControlContract[Name]>
): Promise<ResultOf<CallControlContract[Name]>> {
  const other = decideExecutingNode(live.siteSnapshot(), settings.node);
  return other === undefined
    ? commands.ask('calls', method, ...args)
    : peers.command(other.nodeId, 'calls', method, ...args);
}

/** Queries call control on every reachable node. A remote node that fails yields undefined. */
export async function queryAllNodes<Name extends MethodName<CallControlContract>>(
  { live, commands, peers, settings }: PrimarySiteCommandsParts,
  method: Name,
  ...args: ArgsOf<CallControlContract[Name]>
): Promise<readonly (ResultOf<CallControlContract[Name]> | undefined)[]> {
  const others = live
    .siteSnapshot()
    .nodes.filter(({ nodeId, isControlReachable }) => nodeId !== settings.node && isControlReachable);
  const asked = others.map(({ nodeId }) =>
    peers.command(nodeId, 'calls', method, ...args).catch(() => undefined),
  );
  return Promise.all([commands.ask('calls', method, ...args), ...asked]);
}
