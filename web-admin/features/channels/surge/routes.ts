/** Routes for the surge plan. */
import { maskNumber } from '#cluster/base/masks.js';
import { OPERATOR_ROLES } from '#appliance/business/base/model/roles.js';
import { badField } from '#cluster/base/request-errors.js';
import type { RouteParts, RouteRegistry } from '#web-admin/http/route-registry.js';

export function addSurgeRoutes(routes: RouteRegistry, { context }: RouteParts): void {
  const { business, audit, directory } = context;
  routes.add('GET /api/surge', () => business('surgeStatus'));

  routes.add('GET /api/surge/plan', async ({ session: { account } }) => {
    const { version, plan } = await business('surgePlan');
    if (OPERATOR_ROLES.some((role) => account.roles.includes(role))) return { version, plan };
    const agents = plan.agents.map((agent) => ({ ...agent, number: maskNumber(agent.number) }));
    return { version, plan: { ...plan, agents } };
  });

  routes.add('POST /api/surge/plan', async ({ body: { version, ...plan }, session: { account } }) => {
    const backups = directory().trunks.filter(({ backupFor }) => backupFor !== undefined);
    if (!plan.trunkIds.every((trunkId) => backups.some(({ id }) => id === trunkId))) {
      const [problem, fix] = ['a trunk is not a backup', 'Choose among the backup trunks.'];
      throw badField('trunkIds', problem, fix);
    }
    await business('putSurgePlan', { plan, version, by: account.name });
    audit(account.accountId, 'surgePlanSaved', String(version + 1), 'done', {
      state: plan.isAutomatic ? 'enabled' : 'disabled',
    });
    return { done: true };
  });

  routes.add('POST /api/surge/start', async ({ body: { minutes }, session: { account } }) => {
    await business('startSurge', { minutes, by: account.name });
    audit(account.accountId, 'surgeStarted', '', 'done', { surgeMinutes: String(minutes) });
    return { done: true };
  });

  routes.add('POST /api/surge/end', async ({ session: { account } }) => {
    await business('endSurge', { by: account.name });
    audit(account.accountId, 'surgeEnded', '', 'done', {});
    return { done: true };
  });
}
