/** Shows what a promotion has put on hold, and applies the operators' decisions about it. */
import {
  HELD_KINDS,
  planCountHeld,
  planEndMerge,
  planHeldDecision,
  UNMERGED_NODES,
} from '#cluster/dr/held-work.js';
import type { RouteParts, RouteRegistry } from '#web-admin/http/route-registry.js';
import type { HeldView } from './api.js';

/** Releasing a large broadcast changes a row for each recipient. */
const WRITE_TIMEOUT_MS = 60_000;

async function listUnmerged({ store }: RouteParts): Promise<string[]> {
  return (await store.readLatest(UNMERGED_NODES)).map(({ nodeId }) => nodeId);
}

export async function isUnmerged(parts: RouteParts, nodeId: string): Promise<boolean> {
  return (await listUnmerged(parts)).includes(nodeId);
}

export function declareLost(parts: RouteParts, nodeId: string): Promise<void> {
  return parts.store.writeOnce([planEndMerge(nodeId, 'lost')]);
}

export function addHeldRoutes(routes: RouteRegistry, parts: RouteParts): void {
  const { store, identity, live, schedule, isTaskRunner, clock } = parts;
  let hasHeld = false;
  const countHeld = async (): Promise<HeldView['held']> => {
    const [counts] = await store.readLatest(planCountHeld(clock.wallMs()));
    const held = HELD_KINDS.map((kind) => ({ kind, count: Number(counts?.[kind] ?? 0) })).filter(
      ({ count }) => count > 0,
    );
    hasHeld = held.length > 0;
    return held;
  };
  schedule({
    name: 'held-work',
    scope: 'site',
    topics: ['sms_messages', 'outbound_calls', 'his_outbox', 'campaign_recipients', 'survey_links'],
    pauseMs: 60_000,
    run: () => countHeld().then(() => undefined),
  });
  live.addAlarms(() => (hasHeld && isTaskRunner() ? [{ code: 'workHeld', severity: 'warning' }] : []));

  routes.add('GET /api/promotion/held', async () => ({
    held: await countHeld(),
    unmergedNodes: await listUnmerged(parts),
  }));

  routes.add('POST /api/promotion/held', async ({ body: { kind, decision }, session: { account } }) => {
    const count = (await countHeld()).find((one) => one.kind === kind)?.count ?? 0;
    await store.within(WRITE_TIMEOUT_MS).writeOnce(planHeldDecision(kind, decision, clock.wallMs()));
    const action = decision === 'release' ? 'heldWorkReleased' : 'heldWorkDismissed';
    identity.audit(account.accountId, action, kind, 'done', { count: String(count) });
    return { done: true };
  });
}
