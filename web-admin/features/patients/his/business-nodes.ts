/** Reaches the business process of every node. Each has its own connections and circuit breakers. */
import type { OpenBusinessContract } from '#cluster/contracts/patient-access.js';
import type { Client } from '#cluster/base/contract.js';
import type { RouteParts } from '#web-admin/http/route-registry.js';

export type BusinessNodes = Pick<RouteParts, 'commands' | 'peers' | 'live' | 'settings'>;

/** The result is null for a node that does not answer. A node that is known to be down is not waited for. */
export function askEveryNode<T>(
  { commands, peers, live, settings }: BusinessNodes,
  request: (ask: Client<OpenBusinessContract>) => Promise<T>,
): Promise<{ readonly nodeId: string; readonly result: T | null }[]> {
  const nodes = live.siteSnapshot().nodes.filter(({ role }) => role === 'full');
  return Promise.all(
    nodes.map(async ({ nodeId, state }) => {
      const isOwn = nodeId === settings.node;
      if (!isOwn && (state === 'silent' || state === 'noPanel')) return { nodeId, result: null };
      const result = request((method, ...args) =>
        isOwn
          ? commands.ask('business', method, ...args)
          : peers.command(nodeId, 'business', method, ...args),
      );
      return { nodeId, result: await result.catch(() => null) };
    }),
  );
}
