/** Routes and the scheduled check for sealed rows. */
import { observeSettingsJob } from '#cluster/store/config/proven-settings.js';
import type { RouteParts, RouteRegistry } from '#web-admin/http/route-registry.js';
import { SealMonitor } from './seal-monitor.js';

export function addSealRoutes(routes: RouteRegistry, parts: RouteParts): void {
  const { context, identity, live, schedule } = parts;
  const monitor = new SealMonitor(parts);
  schedule({ name: 'seals', cron: '*/10 * * * * *', run: () => monitor.tick() });
  // The business process waits for its settings after the upgrade, so the first adoption must not wait for the check.
  schedule({ name: 'adoption', topics: ['config_versions'], pauseMs: 1000, run: () => monitor.adopt() });
  schedule(observeSettingsJob(context.store, context.dataKey, context.settingsVersions));
  live.addAlarms(() => monitor.alarms());
  routes.add('GET /api/seals', () => monitor.broadcast());
  routes.add('POST /api/seals/clear', async ({ session: { account } }) => {
    await monitor.clear().catch((error: unknown) => {
      identity.audit(account.accountId, 'sealAlarmCleared', '', 'failed', {});
      throw error;
    });
    identity.audit(account.accountId, 'sealAlarmCleared', '', 'done', {});
    return { done: true };
  });
  routes.add('POST /api/peer/seals', ({ body }) => monitor.receive(body));
}
