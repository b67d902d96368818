/** Routes for the qualifications overview, the requirements and overrides. */
import { endOfDay } from '#cluster/base/calendar.js';
import { nowOf } from '#cluster/base/clock.js';
import { HOUR_MS } from '#cluster/base/durations.js';
import { badField, requestErrors } from '#cluster/base/request-errors.js';
import { NEW_CA_FIX, trustsNewCa } from '#cluster/outbound/new-ca.js';
import { decideEligibility, type Queue } from '#cluster/qualifications/eligibility.js';
import type { AccountRecord } from '#cluster/store/identity/identity-port.js';
import { supervises } from '#appliance/business/base/model/supervised.js';
import { checkDestinations } from '#web-admin/http/check-destinations.js';
import type { RouteParts, RouteRegistry } from '#web-admin/http/route-registry.js';
import { checkImpact, getAgent, refuseSelfApproval } from './access.js';
import { addCourseRoutes, findCourse } from './course-routes.js';
import { addLicenceRoutes } from './licence-routes.js';
import { readNotices, readOverview } from './overview.js';
import { planSetting, readFacts, TOUCH } from './qualification-store.js';
import { findRegistry, saveRegistry } from './registry.js';
import { QualificationUpkeep } from './upkeep.js';

const OVERRIDE = `INSERT INTO qualification_overrides (changed_wall_ms, agent_id, department, until_wall_ms, granted_by, reason)
  VALUES (?1, ?2, ?3, ?4, ?5, ?6) ON CONFLICT (agent_id, department) DO UPDATE
  SET until_wall_ms = ?4, granted_by = ?5, reason = ?6, ${TOUCH}`;
const END_OVERRIDE = `UPDATE qualification_overrides SET until_wall_ms = 0, ${TOUCH} WHERE agent_id = ?2 AND department = ?3`;

/** @param supervisor If given, must supervise the queue. */
function getQueue({ live }: RouteParts, departmentId: string, supervisor?: AccountRecord): Queue {
  const queue = live.directory.departments.find(({ id }) => id === departmentId);
  if (queue === undefined || (supervisor !== undefined && !supervises(supervisor, [departmentId])))
    throw requestErrors.PANEL_NOT_FOUND({ what: 'department', id: departmentId });
  return queue;
}

function addOverrideRoutes(routes: RouteRegistry, parts: RouteParts): void {
  const { identity } = parts;
  routes.add(
    'PUT /api/qualifications/agents/:agentId/overrides/:departmentId',
    async ({ params, body, session: { account } }) => {
      const { agentId, isOwn } = getAgent(parts, account, params.agentId);
      const queue = getQueue(parts, params.departmentId, account);
      if (isOwn) throw refuseSelfApproval(parts, account, 'overrideGranted', agentId);
      const nowWallMs = nowOf(parts.clock);
      const { gaps } = decideEligibility(await readFacts(parts), agentId, queue, nowWallMs);
      const { hours, reason } = body;
      await parts.store.write([
        [OVERRIDE, nowWallMs, agentId, queue.id, nowWallMs + hours * HOUR_MS, account.accountId, reason],
      ]);
      identity.audit(account.accountId, 'overrideGranted', agentId, 'done', {
        qualificationQueue: queue.id,
        overrideHours: String(hours),
        qualificationGaps: gaps.map((gap) => gap.reason).join(', '),
        qualificationReason: reason,
      });
      return { done: true };
    },
  );
  routes.add(
    'DELETE /api/qualifications/agents/:agentId/overrides/:departmentId',
    async ({ params, session: { account } }) => {
      const { agentId } = getAgent(parts, account, params.agentId);
      const queue = getQueue(parts, params.departmentId, account);
      await parts.store.write([[END_OVERRIDE, nowOf(parts.clock), agentId, queue.id]]);
      identity.audit(account.accountId, 'overrideEnded', agentId, 'done', { qualificationQueue: queue.id });
      return { done: true };
    },
  );
}

function addSettingRoutes(routes: RouteRegistry, parts: RouteParts): void {
  const { identity, settings } = parts;
  routes.add('PUT /api/qualifications/policy', async ({ body, session: { account } }) => {
    const { isConfirmed, ...given } = body;
    const { transitionEndsOn, ...recheck } = given;
    const policy = {
      ...recheck,
      transitionEndsWallMs: endOfDay(transitionEndsOn, settings.zone),
    };
    const barredAgents = await checkImpact(parts, () => ({ policy }), isConfirmed);
    await parts.store.write([planSetting(parts, 'policy', JSON.stringify(policy))]);
    const detail = { qualificationSettings: JSON.stringify(given), barredAgents };
    identity.audit(account.accountId, 'qualificationPolicySaved', '', 'done', detail);
    return { done: true };
  });
  routes.add(
    'PUT /api/qualifications/queues/:departmentId',
    async ({ params, body, session: { account } }) => {
      const { isConfirmed, ...given } = body;
      const rule = { ...given, departmentId: getQueue(parts, params.departmentId).id };
      const courses = await Promise.all(rule.courseIds.map((courseId) => findCourse(parts, courseId)));
      if (courses.some((course) => course?.isArchived !== false))
        throw badField(
          'courseIds',
          'a course does not exist or is archived',
          'Choose a course that is not archived.',
        );
      const barredAgents = await checkImpact(
        parts,
        ({ rules }) => ({ rules: [rule, ...rules] }),
        isConfirmed,
      );
      await parts.store.write([planSetting(parts, `queue:${rule.departmentId}`, JSON.stringify(rule))]);
      const detail = { qualificationSettings: JSON.stringify(given), barredAgents };
      identity.audit(account.accountId, 'queueRequirementsSaved', rule.departmentId, 'done', detail);
      return { done: true };
    },
  );
  routes.add('GET /api/qualifications/registry', async () => {
    const { url = '', caCertificate = '', authorization = '' } = (await findRegistry(parts)) ?? {};
    return { url, caCertificate, hasAuthorization: authorization !== '' };
  });
  routes.add('PUT /api/qualifications/registry', async ({ body, session: { account } }) => {
    const { url, caCertificate = '' } = body;
    if (url !== '' && !URL.canParse(url))
      throw badField(
        'url',
        'it is not an address',
        'Enter an http or https address without a password, or leave it empty.',
      );
    await checkDestinations(parts, account, { url });
    const before = await findRegistry(parts);
    const authorization = body.authorization ?? (before?.url === url ? before.authorization : '');
    if (body.authorization === undefined && authorization !== '' && trustsNewCa(before ?? {}, body))
      throw badField('authorization', 'it is missing', NEW_CA_FIX);
    await saveRegistry(parts, { url, authorization, caCertificate });
    identity.audit(
      account.accountId,
      'licenceRegistrySaved',
      url === '' ? '' : new URL(url).origin,
      'done',
      {},
    );
    return { done: true };
  });
}

export function addQualificationRoutes(routes: RouteRegistry, parts: RouteParts): void {
  const { identity, live, schedule, log } = parts;
  const upkeep = new QualificationUpkeep(parts);
  schedule({
    name: 'qualifications',
    cron: '40 * * * * *',
    run: () => upkeep.run(),
  });
  live.addAlarms(() => upkeep.alarms);

  let samples = identity.options.hasDemoLogin === true ? undefined : Promise.resolve();
  const addSamples = (): Promise<void> =>
    (samples ??= import('./demo-qualifications.js')
      .then(({ addDemoQualifications }) => addDemoQualifications(parts))
      .catch((error: unknown) => {
        log.warn({ err: error }, 'cannot add the demo qualifications; the next request tries again');
        samples = undefined;
      }));
  routes.add('GET /api/qualifications', async ({ session }) => {
    await addSamples();
    return readOverview(parts, session.account);
  });
  routes.add('GET /api/qualifications/notices', async ({ session }) => {
    await addSamples();
    return { agents: await readNotices(parts, session.account) };
  });
  addSettingRoutes(routes, parts);
  addOverrideRoutes(routes, parts);
  addLicenceRoutes(routes, parts);
  addCourseRoutes(routes, parts);
}
