/** Routes for today's queue metrics and the service level targets. */
import { getDepartment } from '#appliance/business/base/model/directory-lookups.js';
import { callerScopeOf, isInScope } from '#appliance/business/base/model/roles.js';
import { saveServiceTarget } from '#appliance/business/telephony/queue-metrics/index.js';
import type { RouteParts, RouteRegistry } from '#web-admin/http/route-registry.js';
import { supervises } from '#appliance/business/base/model/supervised.js';
import { sumCounts } from '#appliance/business/telephony/queue-metrics/model/queue-metrics.js';
import { Today } from './today.js';

export function addQueueMetricsRoutes(routes: RouteRegistry, parts: RouteParts): void {
  const { store, live, identity } = parts;
  const today = new Today(parts);
  routes.add('GET /api/queue-metrics/today', async ({ query, session: { account } }) => {
    const { fromWallMs, asOfWallMs, departments, answeredBy } = await today.get();
    const scope = callerScopeOf(account);
    const shown = departments.filter(
      ({ departmentId }) => query.departments !== 'own' || isInScope(scope, departmentId),
    );
    return {
      fromWallMs,
      asOfWallMs,
      departments: shown.map(({ departmentId, target, counts }) => ({ departmentId, target, counts })),
      intervals: (shown[0]?.intervals ?? []).map((_, at) =>
        sumCounts(shown.flatMap(({ intervals }) => intervals[at] ?? [])),
      ),
      agents: live.directory.agents
        .filter((agent) => supervises(account, agent.departments))
        .map(({ id }) => ({ agentId: id, answered: answeredBy.get(id) ?? 0 })),
    };
  });
  routes.add('POST /api/queue-metrics/targets/:department', async ({ params, body, session }) => {
    const department = getDepartment(live.directory, params.department).id;
    const { revision, percent, seconds } = body;
    try {
      await saveServiceTarget(store, department, { revision, value: { percent, seconds } });
    } finally {
      // After a conflict too, so that the user sees the other change.
      today.invalidate();
    }
    const serviceTarget = `${String(percent)}% / ${String(seconds)} s`;
    identity.audit(session.account.accountId, 'serviceTargetChanged', department, 'done', { serviceTarget });
    return { done: true };
  });
}
