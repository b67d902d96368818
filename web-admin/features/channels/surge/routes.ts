/** Routes for the surge plan. */
import { maskNumber } from '#cluster/base/masks.js';
import type { SurgePlan } from '#cluster/schema/surge.js';
import { OPERATOR_ROLES } from '#appliance/business/base/model/roles.js';
import { readSurgePlan, readSurgeStatus, saveSurgePlan } from '#appliance/business/channels/surge/index.js';
import { badField } from '#cluster/base/request-errors.js';
import { configHints } from '#cluster/schema/hints.js';
import { withWordingApproval } from '#web-admin/http/approve-wording.js';
import type { RouteParts, RouteRegistry } from '#web-admin/http/route-registry.js';

/** Any number can be listed as a reserve agent's. Returns undefined unless a number would get a message that is new to it. */
function describeNewMessage({ dataKey }: RouteParts, saved: SurgePlan, next: SurgePlan): string | undefined {
  const known = saved.message === next.message ? saved.agents.map(({ number }) => number) : [];
  const added = next.agents.map(({ number }) => number).filter((number) => !known.includes(number));
  if (added.length === 0) return undefined;
  // The keyed hash binds the approval to the whole numbers.
  return `“${next.message}” → ${added.map(maskNumber).join(', ')} #${dataKey.hashes(added.join())[0] ?? ''}`;
}

export function addSurgeRoutes(routes: RouteRegistry, parts: RouteParts): void {
  const { context } = parts;
  const { business, audit, directory } = context;
  routes.add('GET /api/surge', () => readSurgeStatus(context));

  routes.add('GET /api/surge/plan', async ({ session: { account } }) => {
    const { version, plan } = await readSurgePlan(context);
    if (OPERATOR_ROLES.some((role) => account.roles.includes(role))) return { version, plan };
    const agents = plan.agents.map((agent) => ({ ...agent, number: maskNumber(agent.number) }));
    return { version, plan: { ...plan, agents } };
  });

  routes.add('POST /api/surge/plan', async ({ body: { version, ...plan }, session: { account } }) => {
    const backups = directory().trunks.filter(({ backupFor }) => backupFor !== undefined);
    if (!plan.trunkIds.every((trunkId) => backups.some(({ id }) => id === trunkId))) {
      const [problem, fix] = ['a trunk is not a backup', configHints.backupTrunks.en];
      throw badField('trunkIds', problem, fix);
    }
    const next = describeNewMessage(parts, (await readSurgePlan(context)).plan, plan);
    await withWordingApproval(parts, account, { saved: undefined, next }, () =>
      saveSurgePlan(context, { plan, version, by: account.name }),
    );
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
