/** Collects the inputs of the replication figures, for the DR page and the metrics. */
import type { RouteParts } from '#web-admin/http/route-registry.js';
import type { DrStatus } from './schemas.js';
import { decideReplication } from './model/decide-replication.js';

export async function readReplication({
  status,
  live,
  archives,
}: Pick<RouteParts, 'status' | 'live' | 'archives'>): Promise<Pick<DrStatus, 'rpo' | 'replicas'>> {
  const own = await status.read();
  return decideReplication({
    nodes: live.siteSnapshot().nodes,
    replicas: own.state === 'fresh' ? (own.report.replicas ?? []) : [],
    recorders: archives.all.flatMap((recorder) => recorder.status ?? []),
  });
}
