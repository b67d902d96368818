/** Reaches the nodes that must confirm a change of the configuration. */
import type { ArgsOf, MethodName, ResultOf } from '#cluster/base/contract.js';
import type { RouteParts } from '#web-admin/http/route-registry.js';
import type { Contracts, Service } from '#web-admin/site-state/commands-port.js';

/** Calls a method of a process on any node. */
export function askNode<S extends Service, Name extends MethodName<Contracts[S]>>(
  { commands, peers, settings }: Pick<RouteParts, 'commands' | 'peers' | 'settings'>,
  nodeId: string,
  service: S,
  method: Name,
  ...args: ArgsOf<Contracts[S][Name]>
): Promise<ResultOf<Contracts[S][Name]>> {
  return nodeId === settings.node
    ? commands.ask(service, method, ...args)
    : peers.command(nodeId, service, method, ...args);
}

/** Returns the nodes that handle calls, starting with this one. */
export function callNodesOf({
  live,
  settings,
}: Pick<RouteParts, 'live' | 'settings'>): readonly { id: string; isUp: boolean }[] {
  const others = live
    .siteSnapshot()
    .nodes.filter(({ nodeId, role }) => role === 'full' && nodeId !== settings.node);
  return [
    { id: settings.node, isUp: true },
    ...others.map(({ nodeId: id, isControlReachable: isUp }) => ({ id, isUp })),
  ];
}
