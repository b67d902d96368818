/** Routes for today's queue metrics and the service level targets. */
import { requestErrors } from '#cluster/base/request-errors.js';
import { DepartmentSetting } from '#cluster/store/department-settings.js';
import { callerScopeOf, isInScope } from '#appliance/business/base/model/roles.js';
import type { RouteParts, RouteRegistry } from '#web-admin/http/route-registry.js';
import { supervises } from '#appliance/business/base/model/supervised.js';
import { sumCounts, type ServiceTarget } from './model/queue-metrics.js';
import { Today } from './today.js';

export function addQueueMetricsRoutes(routes: RouteRegistry, parts: RouteParts): void {
  const { store, live, identity } = parts;
  const targets = new DepartmentSetting<ServiceTarget>(store, 'serviceTarget');
  const today = new Today(parts, targets);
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
    const { department } = params;
    if (!live.directory.departments.some(({ id }) => id === department))
      throw requestErrors.PANEL_NOT_FOUND({ what: 'department', id: department });
    const { revision, percent, seconds } = body;
    try {
      await targets.save(department, { revision, value: { percent, seconds } });
    } finally {
      // After a conflict too, so that the user sees the other change.
      today.invalidate();
    }
    const serviceTarget = `${String(percent)}% / ${String(seconds)} s`;
    identity.audit(session.account.accountId, 'serviceTargetChanged', department, 'done', { serviceTarget });
    return { done: true };
  });
}
