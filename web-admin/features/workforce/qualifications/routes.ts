/** Routes for licences and training. Audit entries name the agent and the licence's ID, never its number. */
import {
  decideLicence,
  endOverride,
  findRegistry,
  grantOverride,
  listAttempts,
  openCertificate,
  qualificationErrors,
  QualificationUpkeep,
  readNotices,
  readOverview,
  recheckLicence,
  recordCompletion,
  saveCourse,
  savePolicy,
  saveQueueRule,
  saveRegistry,
  submitQuiz,
  uploadLicence,
  viewCourse,
  withdrawCompletion,
  type QualificationContext,
} from '#appliance/business/workforce/qualifications/index.js';
import { badField } from '#cluster/base/request-errors.js';
import { requestHints } from '#cluster/base/request-hints.js';
import { assertSecondPerson } from '#web-admin/auth/approvals.js';
import { checkDestinations } from '#web-admin/http/check-destinations.js';
import type { RouteParts, RouteRegistry } from '#web-admin/http/route-registry.js';
import { findSeatOf } from '#web-admin/site-state/model/own-seat.js';
import { AttachmentFiles } from '../../patients/tickets/attachment-files.js';

const DECISION_ACTIONS = { verify: 'licenceVerified', reject: 'licenceRejected', revoke: 'licenceRevoked' };

function addLicenceRoutes(
  routes: RouteRegistry,
  { identity }: RouteParts,
  context: QualificationContext,
): void {
  const { audit } = context;
  routes.add('POST /api/qualifications/agents/:agentId/licences', async ({ params, body, session }) => {
    const licenceId = await uploadLicence(context, session.account, params.agentId, body);
    audit(session.account.accountId, 'licenceUploaded', params.agentId, 'done', { licence: licenceId });
    return { licenceId };
  });
  routes.add('GET /api/licences/:licenceId/file', async ({ params, session: { account }, reply }) => {
    const { agentId, name, type, file } = await openCertificate(context, account, params.licenceId);
    audit(account.accountId, 'licenceViewed', agentId, 'done', { licence: params.licenceId });
    return reply.type(type).header('content-disposition', `attachment; filename="${name}"`).send(file);
  });
  routes.add('POST /api/licences/:licenceId/decision', async ({ params, body, session: { account } }) => {
    const { licenceId } = params;
    const comment = body.comment?.trim() ?? '';
    const checkSecondPerson = (requesterId: string, subject: string): void => {
      assertSecondPerson(identity, {
        decision: 'licence',
        ownError: qualificationErrors.QUALIFICATION_SECOND_PERSON,
        approverId: account.accountId,
        requesterIds: [requesterId],
        subject,
      });
    };
    const agentId = await decideLicence(context, account, licenceId, { ...body, comment }, checkSecondPerson);
    const detail = { licence: licenceId, ...(comment !== '' && { qualificationReason: comment }) };
    audit(account.accountId, DECISION_ACTIONS[body.action], agentId, 'done', detail);
    return { done: true };
  });
  routes.add('POST /api/licences/:licenceId/registry-check', ({ params, session }) =>
    recheckLicence(context, session.account, params.licenceId),
  );
}

function addCourseRoutes(routes: RouteRegistry, context: QualificationContext): void {
  const { audit } = context;
  routes.add('GET /api/courses/:courseId', ({ params, session }) =>
    viewCourse(context, session.account, params.courseId),
  );
  routes.add('PUT /api/courses/:courseId', async ({ params, body, session: { account } }) => {
    const barredAgents = await saveCourse(context, params.courseId, body);
    audit(account.accountId, 'courseSaved', body.title, 'done', { barredAgents });
    return { done: true };
  });
  routes.add('POST /api/courses/:courseId/attempts', async ({ params, body, session: { account } }) => {
    const {
      agentId,
      title: course,
      percent,
      isPassed,
    } = await submitQuiz(context, account, params.courseId, body);
    audit(account.accountId, 'quizSubmitted', agentId, 'done', { course, quizPercent: String(percent) });
    return { percent, isPassed };
  });
  routes.add('GET /api/qualifications/agents/:agentId/attempts', ({ params, session, pageStore }) =>
    listAttempts({ ...context, store: pageStore }, session.account, params.agentId),
  );
  routes.add('POST /api/qualifications/agents/:agentId/attempts', async ({ params, body, session }) => {
    const course = await recordCompletion(context, session.account, { ...body, ...params });
    const detail = { course, completedOn: body.completedOn };
    audit(session.account.accountId, 'completionRecorded', params.agentId, 'done', detail);
    return { done: true };
  });
  routes.add(
    'DELETE /api/qualifications/agents/:agentId/attempts/:attemptId',
    async ({ params, session }) => {
      const course = await withdrawCompletion(context, session.account, params);
      audit(session.account.accountId, 'completionWithdrawn', params.agentId, 'done', { course });
      return { done: true };
    },
  );
}

function addSettingRoutes(routes: RouteRegistry, parts: RouteParts, context: QualificationContext): void {
  const { audit } = context;
  const settingsText = (body: object): string => JSON.stringify({ ...body, isConfirmed: undefined });
  routes.add('PUT /api/qualifications/policy', async ({ body, session: { account } }) => {
    const barredAgents = await savePolicy(context, body);
    const detail = { qualificationSettings: settingsText(body), barredAgents };
    audit(account.accountId, 'qualificationPolicySaved', '', 'done', detail);
    return { done: true };
  });
  routes.add('PUT /api/qualifications/queues/:departmentId', async ({ params, body, session }) => {
    const barredAgents = await saveQueueRule(context, params.departmentId, body);
    const detail = { qualificationSettings: settingsText(body), barredAgents };
    audit(session.account.accountId, 'queueRequirementsSaved', params.departmentId, 'done', detail);
    return { done: true };
  });
  routes.add(
    'PUT /api/qualifications/agents/:agentId/overrides/:departmentId',
    async ({ params, body, session: { account } }) => {
      const gaps = await grantOverride(context, account, params, body);
      audit(account.accountId, 'overrideGranted', params.agentId, 'done', {
        qualificationQueue: params.departmentId,
        overrideHours: String(body.hours),
        qualificationGaps: gaps.map((gap) => gap.reason).join(', '),
        qualificationReason: body.reason,
      });
      return { done: true };
    },
  );
  routes.add(
    'DELETE /api/qualifications/agents/:agentId/overrides/:departmentId',
    async ({ params: { agentId, departmentId }, session: { account } }) => {
      await endOverride(context, account, { agentId, departmentId });
      audit(account.accountId, 'overrideEnded', agentId, 'done', { qualificationQueue: departmentId });
      return { done: true };
    },
  );
  routes.add('GET /api/qualifications/registry', async () => {
    const { url = '', caCertificate = '', authorization = '' } = (await findRegistry(context)) ?? {};
    return { url, caCertificate, hasAuthorization: authorization !== '' };
  });
  routes.add('PUT /api/qualifications/registry', async ({ body, session: { account } }) => {
    const { url } = body;
    if (url !== '' && !URL.canParse(url))
      throw badField('url', 'it is not an address', requestHints.feedUrl.en);
    await checkDestinations(parts, account, { url });
    await saveRegistry(context, body);
    audit(account.accountId, 'licenceRegistrySaved', url === '' ? '' : new URL(url).origin, 'done', {});
    return { done: true };
  });
}

export function addQualificationRoutes(routes: RouteRegistry, parts: RouteParts): void {
  const { live, schedule } = parts;
  const context: QualificationContext = {
    ...parts.context,
    seatDepartmentsOf: (agentId) => findSeatOf(live.siteSnapshot().seats, agentId)?.departmentIds ?? [],
    files: new AttachmentFiles(parts),
    connector: parts.connector,
  };
  const upkeep = new QualificationUpkeep(context);
  schedule({ name: 'qualifications', cron: '40 * * * * *', run: () => upkeep.run(parts.isTaskRunner()) });
  live.addAlarms(() => upkeep.alarms);

  routes.add('GET /api/qualifications', ({ session, pageStore }) =>
    readOverview({ ...context, store: pageStore }, session.account),
  );
  routes.add('GET /api/qualifications/notices', async ({ session, pageStore }) => ({
    agents: await readNotices({ ...context, store: pageStore }, session.account),
  }));
  addSettingRoutes(routes, parts, context);
  addLicenceRoutes(routes, parts, context);
  addCourseRoutes(routes, context);
}
