/** Routes for licences and training. Audit entries name the agent and the licence's ID, never its number. */
import Type from 'typebox';
import { AGENT_ROLES } from '#appliance/business/base/model/roles.js';
import { SUPERVISOR_ROLES } from '#appliance/business/base/model/supervised.js';
import { filled, frozen, nullable, strict } from '#appliance/business/base/schemas.js';
import { ATTACHMENT_BYTES_MAX } from '#appliance/business/patients/tickets/model/attachment-types.js';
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
  readRegistryRevision,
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
import { qualificationHints } from '#appliance/business/workforce/qualifications/model/hints.js';
import {
  POLICY_EDITORS,
  QUALIFICATION_READERS,
  VERIFIERS,
} from '#appliance/business/workforce/qualifications/model/roles.js';
import {
  CourseInput,
  CourseView,
  date,
  id,
  LicenceDecision,
  LicenceInput,
  Notice,
  optionIndex,
  Overview,
  PolicyInput,
  QueueRuleInput,
  RegistryInput,
  revision,
} from '#appliance/business/workforce/qualifications/schemas.js';
import { badField } from '#cluster/base/request-errors.js';
import { requestHints } from '#cluster/base/request-hints.js';
import { OVERRIDE_HOURS_MAX, REGISTRY_RESULTS } from '#cluster/schema/qualifications.js';
import { assertSecondPerson } from '#web-admin/auth/approvals.js';
import { checkDestinations } from '#web-admin/http/check-destinations.js';
import { routeWith } from '#web-admin/http/route.js';
import { findSeatOf } from '#web-admin/site-state/model/own-seat.js';
import { AttachmentFiles } from '../../patients/tickets/attachment-files.js';
import type { Parts } from './feature.js';
import { hints } from './messages.js';

const DECISION_ACTIONS = {
  verify: 'licenceVerified',
  reject: 'licenceRejected',
  revoke: 'licenceRevoked',
} as const;

const agentParams = Type.Object({ agentId: id }, strict);
const licenceParams = Type.Object({ licenceId: id }, strict);
const courseParams = Type.Object({ courseId: id }, strict);
const overrideParams = Type.Object({ agentId: id, departmentId: id }, strict);

function settingsText(body: object): string {
  return JSON.stringify({ ...body, isConfirmed: undefined });
}

export function setUp(parts: Parts) {
  const { context, live, connector, schedule, isTaskRunner } = parts;
  const qualifications: QualificationContext = {
    ...context,
    seatDepartmentsOf: (agentId) => findSeatOf(live.siteSnapshot().seats, agentId)?.departmentIds ?? [],
    files: new AttachmentFiles(parts),
    connector,
  };
  const upkeep = new QualificationUpkeep(qualifications);
  schedule({ name: 'qualifications', cron: '40 * * * * *', run: () => upkeep.run(isTaskRunner()) });
  live.addAlarms(() => upkeep.alarms);
  return { qualifications };
}

const route = routeWith<Parts, ReturnType<typeof setUp>>();

export const routes = {
  'GET /api/qualifications': route({
    summary: 'Get the requirements, the courses, and the records of the agents that the account may see',
    access: QUALIFICATION_READERS,
    response: Overview,
    handle: ({ qualifications, account, pageStore }) =>
      readOverview({ ...qualifications, store: pageStore }, account),
  }),
  'GET /api/qualifications/notices': route({
    summary: 'List the agents who miss a requirement, or whose licence expires within 60 days',
    access: QUALIFICATION_READERS,
    response: frozen(Type.Object({ agents: Type.Array(Notice) })),
    handle: async ({ qualifications, account, pageStore }) => ({
      agents: await readNotices({ ...qualifications, store: pageStore }, account),
    }),
  }),
  'PUT /api/qualifications/policy': route({
    summary: 'Set the end of the transition period and the re-verification interval',
    access: POLICY_EDITORS,
    body: PolicyInput,
    revision: async ({ qualifications, account }) =>
      (await readOverview(qualifications, account)).policy.revision,
    async handle({ qualifications, body, audit }) {
      const barredAgents = await savePolicy(qualifications, body);
      const detail = { qualificationSettings: settingsText(body), barredAgents };
      audit('qualificationPolicySaved', '', detail);
    },
  }),
  'PUT /api/qualifications/queues/:departmentId': route({
    summary: "Set a queue's required licence and courses",
    access: POLICY_EDITORS,
    params: Type.Object({ departmentId: id }, strict),
    body: QueueRuleInput,
    revision: async ({ qualifications, account, params }) => {
      const { rules } = await readOverview(qualifications, account);
      return rules.find(({ departmentId }) => departmentId === params.departmentId)?.revision ?? '';
    },
    async handle({ qualifications, params, body, audit }) {
      const barredAgents = await saveQueueRule(qualifications, params.departmentId, body);
      const detail = { qualificationSettings: settingsText(body), barredAgents };
      audit('queueRequirementsSaved', params.departmentId, detail);
    },
  }),
  'GET /api/qualifications/registry': route({
    summary: 'Get the address of the licence registry',
    access: POLICY_EDITORS,
    response: Type.Object({
      url: Type.String(),
      caCertificate: Type.String(),
      hasAuthorization: Type.Boolean(),
      revision: Type.String(),
    }),
    async handle({ qualifications }) {
      // In this order, a change between the two reads makes the save fail instead of being overwritten.
      const revision = await readRegistryRevision(qualifications);
      const { url = '', caCertificate = '', authorization = '' } = (await findRegistry(qualifications)) ?? {};
      return { url, caCertificate, hasAuthorization: authorization !== '', revision };
    },
  }),
  'PUT /api/qualifications/registry': route({
    summary: 'Set the licence registry; the Authorization header is kept unless the address changes',
    access: POLICY_EDITORS,
    body: RegistryInput,
    revision: ({ qualifications }) => readRegistryRevision(qualifications),
    async handle({ parts, qualifications, account, body, audit }) {
      const { url } = body;
      if (url !== '' && !URL.canParse(url))
        throw badField('url', 'it is not an address', requestHints.feedUrl.en);
      await checkDestinations(parts, account, { url });
      await saveRegistry(qualifications, body);
      audit('licenceRegistrySaved', url === '' ? '' : new URL(url).origin);
    },
  }),
  'POST /api/qualifications/agents/:agentId/licences': route({
    summary: 'Upload a licence, which is encrypted and must then be verified by another user',
    access: QUALIFICATION_READERS,
    params: agentParams,
    bodyBytesMax: Math.ceil(1.4 * ATTACHMENT_BYTES_MAX),
    body: LicenceInput,
    response: Type.Object({ licenceId: Type.String() }),
    async handle({ qualifications, account, params, body, audit }) {
      const licenceId = await uploadLicence(qualifications, account, params.agentId, body);
      audit('licenceUploaded', params.agentId, { licence: licenceId });
      return { licenceId };
    },
  }),
  'GET /api/licences/:licenceId/file': route({
    summary: 'Download a certificate as PDF, JPEG or PNG; audited',
    access: QUALIFICATION_READERS,
    params: licenceParams,
    produces: 'application/octet-stream',
    response: Type.String({ format: 'binary' }),
    async handle({ qualifications, account, params, reply, audit }) {
      const { agentId, name, type, file } = await openCertificate(qualifications, account, params.licenceId);
      audit('licenceViewed', agentId, { licence: params.licenceId });
      return reply.type(type).header('content-disposition', `attachment; filename="${name}"`).send(file);
    },
  }),
  'POST /api/licences/:licenceId/decision': route({
    summary: 'Verify, verify again, reject or revoke a licence that is still in the state `from`',
    access: VERIFIERS,
    params: licenceParams,
    body: LicenceDecision,
    async handle({ identity, qualifications, account, params, body, audit }) {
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
      const agentId = await decideLicence(
        qualifications,
        account,
        licenceId,
        { ...body, comment },
        checkSecondPerson,
      );
      const detail = { licence: licenceId, ...(comment !== '' && { qualificationReason: comment }) };
      audit(DECISION_ACTIONS[body.action], agentId, detail);
    },
  }),
  'POST /api/licences/:licenceId/registry-check': route({
    summary: 'Ask the registry about a licence now',
    access: VERIFIERS,
    params: licenceParams,
    response: Type.Object({ result: Type.Enum([...REGISTRY_RESULTS]), problem: Type.String() }),
    handle: ({ qualifications, account, params }) =>
      recheckLicence(qualifications, account, params.licenceId),
  }),
  'PUT /api/qualifications/agents/:agentId/overrides/:departmentId': route({
    summary: "Let an agent take a queue's calls without its requirements for a limited time; audited",
    access: SUPERVISOR_ROLES,
    params: overrideParams,
    body: Type.Object(
      {
        hours: Type.Integer({ minimum: 1, maximum: OVERRIDE_HOURS_MAX, description: hints.checkHours.en }),
        reason: filled(500, requestHints.reason.en),
      },
      strict,
    ),
    async handle({ qualifications, account, params, body, audit }) {
      const gaps = await grantOverride(qualifications, account, params, body);
      audit('overrideGranted', params.agentId, {
        qualificationQueue: params.departmentId,
        overrideHours: String(body.hours),
        qualificationGaps: gaps.map((gap) => gap.reason).join(', '),
        qualificationReason: body.reason,
      });
    },
  }),
  'DELETE /api/qualifications/agents/:agentId/overrides/:departmentId': route({
    summary: 'End an override',
    access: SUPERVISOR_ROLES,
    params: overrideParams,
    async handle({ qualifications, account, params: { agentId, departmentId }, audit }) {
      await endOverride(qualifications, account, { agentId, departmentId });
      audit('overrideEnded', agentId, { qualificationQueue: departmentId });
    },
  }),
  'GET /api/courses/:courseId': route({
    summary: "Get a course's material and quiz",
    access: QUALIFICATION_READERS,
    params: courseParams,
    response: CourseView,
    handle: ({ qualifications, account, params }) => viewCourse(qualifications, account, params.courseId),
  }),
  'PUT /api/courses/:courseId': route({
    summary: 'Change a course, or create one with an ID of your choice and revision 0',
    access: VERIFIERS,
    params: courseParams,
    bodyBytesMax: 512 * 1024,
    body: CourseInput,
    async handle({ qualifications, params, body, audit }) {
      const barredAgents = await saveCourse(qualifications, params.courseId, body);
      audit('courseSaved', body.title, { barredAgents });
    },
  }),
  'POST /api/courses/:courseId/attempts': route({
    summary: "Submit the answers to a quiz as the account's agent",
    access: AGENT_ROLES,
    params: courseParams,
    body: Type.Object(
      {
        revision,
        answers: Type.Array(optionIndex, { maxItems: 50, description: qualificationHints.allAnswers.en }),
      },
      strict,
    ),
    response: Type.Object({ percent: Type.Integer(), isPassed: Type.Boolean() }),
    async handle({ qualifications, account, params, body, audit }) {
      const {
        agentId,
        title: course,
        percent,
        isPassed,
      } = await submitQuiz(qualifications, account, params.courseId, body);
      audit('quizSubmitted', agentId, { course, quizPercent: String(percent) });
      return { percent, isPassed };
    },
  }),
  'GET /api/qualifications/agents/:agentId/attempts': route({
    summary: "List an agent's latest 200 quiz attempts and recorded completions",
    access: QUALIFICATION_READERS,
    params: agentParams,
    response: frozen(
      Type.Array(
        Type.Object({
          attemptId: Type.String(),
          courseId: Type.String(),
          wallMs: Type.Number(),
          percent: nullable(
            Type.Integer({ description: 'Null for a completion that was recorded by hand.' }),
          ),
          isPassed: Type.Boolean(),
          recordedBy: Type.String(),
        }),
      ),
    ),
    handle: ({ qualifications, account, params, pageStore }) =>
      listAttempts({ ...qualifications, store: pageStore }, account, params.agentId),
  }),
  'POST /api/qualifications/agents/:agentId/attempts': route({
    summary: 'Record that an agent has completed a course elsewhere, such as in a classroom',
    access: VERIFIERS,
    params: agentParams,
    body: Type.Object({ courseId: id, completedOn: date }, strict),
    async handle({ qualifications, account, params, body, audit }) {
      const course = await recordCompletion(qualifications, account, { ...body, ...params });
      const detail = { course, completedOn: body.completedOn };
      audit('completionRecorded', params.agentId, detail);
    },
  }),
  'DELETE /api/qualifications/agents/:agentId/attempts/:attemptId': route({
    summary: 'Withdraw a completion that was recorded by hand',
    access: VERIFIERS,
    params: Type.Object({ agentId: id, attemptId: id }, strict),
    async handle({ qualifications, account, params, audit }) {
      const course = await withdrawCompletion(qualifications, account, params);
      audit('completionWithdrawn', params.agentId, { course });
    },
  }),
};

declare module '#web-admin/http/contract.js' {
  interface Contract extends Readonly<typeof routes> {}
}
