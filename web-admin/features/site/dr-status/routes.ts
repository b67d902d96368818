/** Routes and scheduled tasks of the DR page. */
import type { RouteParts, RouteRegistry } from '#web-admin/http/route-registry.js';
import type { DrStatus } from './api.js';
import { findSampleDigest } from './compare-replicas.js';
import { readReplication } from './read-replication.js';
import { ReplicaChecker } from './replica-checker.js';

/** Three hours. Longer trends are a job for Prometheus. */
const SAMPLES_MAX = 1080;

export function addDrStatusRoutes(routes: RouteRegistry, parts: RouteParts): void {
  const { live, identity, replicaOf, settings, schedule, clock } = parts;
  const checker = new ReplicaChecker(parts);
  let trend: DrStatus['trend'] = [];
  live.addAlarms(() => checker.alarms());
  schedule({
    name: 'replica-check',
    scope: 'site',
    cron: '10 4 * * *',
    run: () => checker.run(),
  });
  schedule({
    name: 'replication-trend',
    cron: '*/10 * * * * *',
    run: async () => {
      const { rpo } = await readReplication(parts);
      trend = [...trend, { wallMs: Math.floor(clock.wallMs()), ...rpo }].slice(-SAMPLES_MAX);
      await checker.refresh();
    },
  });

  routes.add('GET /api/dr-status', async () => ({
    ...(await readReplication(parts)),
    trend,
    check: checker.last ?? null,
    checkingTable: checker.table ?? null,
  }));

  routes.add('POST /api/dr-status/replica-check', ({ session }) => {
    identity.audit(session.account.accountId, 'replicaCheckStarted', settings.siteId, 'done', {});
    void checker.run();
    return { done: true };
  });

  routes.add('POST /api/peer/replica-digest', async ({ body }) => ({
    digest: await findSampleDigest(replicaOf(settings.node), body.sampleId),
  }));
}
