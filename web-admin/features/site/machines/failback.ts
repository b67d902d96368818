/** Automatic failback. Each node's panel watches only that node's address. */
import type { RouteParts, RouteRegistry } from '#web-admin/http/route-registry.js';
import { findFaults } from '../drills/drill-site.js';
import { findPartnerId } from '../drills/node-failover.js';
import { readFailbackMinutes, saveFailbackMinutes } from './failback-store.js';
import { decideFailback, NO_FAILBACK } from './model/decide-failback.js';

export function addFailback(routes: RouteRegistry, parts: RouteParts): void {
  const { live, store, operations, peers, identity, settings, schedule, clock, log } = parts;
  const { node } = settings;
  let state = NO_FAILBACK;

  const check = async (): Promise<void> => {
    const snapshot = live.siteSnapshot();
    const partner = findPartnerId(snapshot, node);
    if (partner === undefined) return;
    const pair = snapshot.nodes.filter(({ nodeId }) => nodeId === node || nodeId === partner);
    const isAddressHome = snapshot.addresses.some(
      ({ homeNodeId, holder }) => homeNodeId === node && holder === node,
    );
    const isHealthy = pair.every(
      // A move would end the damping of takeovers.
      (one) =>
        findFaults(one).length === 0 && one.stalls === undefined && !(one.nodeId === node && one.isDraining),
    );
    const decided = decideFailback(state, {
      // A drill or a restart moves the address itself.
      isReady: isHealthy && (isAddressHome || (await operations.findUnfinished()).length === 0),
      isAddressHome,
      wasTakenOver: snapshot.takeovers.find(({ homeNodeId }) => homeNodeId === node)?.isPlanned === false,
      afterMinutes: isAddressHome ? 0 : await readFailbackMinutes(store).catch(() => 0),
      nowMs: clock.monotonicMs(),
    });
    state = decided.state;
    if (!decided.isDue) return;
    try {
      await peers.command(partner, 'node', 'move', { homeNodeId: node });
      identity.audit('', 'addressFailedBack', node, 'done', { from: partner });
    } catch (error) {
      log.warn({ err: error }, 'automatic failback failed');
      identity.audit('', 'addressFailedBack', node, 'failed', { from: partner });
    }
  };
  schedule({ name: 'failback', cron: '*/5 * * * * *', run: check });

  routes.add('GET /api/failback', async () => ({ afterMinutes: await readFailbackMinutes(store) }));
  routes.add('PUT /api/failback', async ({ body: { afterMinutes }, session }) => {
    await saveFailbackMinutes(store, afterMinutes);
    identity.audit(session.account.accountId, 'failbackChanged', settings.siteId, 'done', {
      afterMinutes: String(afterMinutes),
    });
    return { done: true };
  });
}
