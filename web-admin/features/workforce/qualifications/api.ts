/** API contract of licences and training. */
import Type from 'typebox';
import { filled, frozen, nullable, strict } from '#appliance/business/base/schemas.js';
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
import { OVERRIDE_HOURS_MAX, REGISTRY_RESULTS } from '#cluster/schema/qualifications.js';
import { AGENT_ROLES } from '#appliance/business/base/model/roles.js';
import { Done, type Endpoint } from '#web-admin/http/endpoint.js';
import { SUPERVISOR_ROLES } from '#appliance/business/base/model/supervised.js';
import { ATTACHMENT_BYTES_MAX } from '#appliance/business/patients/tickets/model/attachment-types.js';
import { qualificationHints } from '#appliance/business/workforce/qualifications/model/hints.js';
import {
  POLICY_EDITORS,
  QUALIFICATION_READERS,
  VERIFIERS,
} from '#appliance/business/workforce/qualifications/model/roles.js';
import { requestHints } from '#cluster/base/request-hints.js';
import { hints } from './messages.js';

const agentParams = Type.Object({ agentId: id }, strict);
const licenceParams = Type.Object({ licenceId: id }, strict);
const courseParams = Type.Object({ courseId: id }, strict);
const overrideParams = Type.Object({ agentId: id, departmentId: id }, strict);

export const QUALIFICATIONS_API = {
  'GET /api/qualifications': {
    summary: 'Get the requirements, the courses, and the records of the agents that the account may see',
    access: QUALIFICATION_READERS,
    response: Overview,
  },
  'GET /api/qualifications/notices': {
    summary: 'List the agents who miss a requirement, or whose licence expires within 60 days',
    access: QUALIFICATION_READERS,
    response: frozen(Type.Object({ agents: Type.Array(Notice) })),
  },
  'PUT /api/qualifications/policy': {
    summary: 'Set the end of the transition period and the re-verification interval',
    access: POLICY_EDITORS,
    body: PolicyInput,
    response: Done,
  },
  'PUT /api/qualifications/queues/:departmentId': {
    summary: "Set a queue's required licence and courses",
    access: POLICY_EDITORS,
    params: Type.Object({ departmentId: id }, strict),
    body: QueueRuleInput,
    response: Done,
  },
  'GET /api/qualifications/registry': {
    summary: 'Get the address of the licence registry',
    access: POLICY_EDITORS,
    response: Type.Object({
      url: Type.String(),
      caCertificate: Type.String(),
      hasAuthorization: Type.Boolean(),
    }),
  },
  'PUT /api/qualifications/registry': {
    summary: 'Set the licence registry; the Authorization header is kept unless the address changes',
    access: POLICY_EDITORS,
    body: RegistryInput,
    response: Done,
  },
  'POST /api/qualifications/agents/:agentId/licences': {
    summary: 'Upload a licence, which is encrypted and must then be verified by another user',
    access: QUALIFICATION_READERS,
    params: agentParams,
    bodyBytesMax: Math.ceil(1.4 * ATTACHMENT_BYTES_MAX),
    body: LicenceInput,
    response: Type.Object({ licenceId: Type.String() }),
  },
  'GET /api/licences/:licenceId/file': {
    summary: 'Download a certificate as PDF, JPEG or PNG; audited',
    access: QUALIFICATION_READERS,
    params: licenceParams,
    produces: 'application/octet-stream',
    response: Type.String({ format: 'binary' }),
  },
  'POST /api/licences/:licenceId/decision': {
    summary: 'Verify, verify again, reject or revoke a licence that is still in the state `from`',
    access: VERIFIERS,
    params: licenceParams,
    body: LicenceDecision,
    response: Done,
  },
  'POST /api/licences/:licenceId/registry-check': {
    summary: 'Ask the registry about a licence now',
    access: VERIFIERS,
    params: licenceParams,
    response: Type.Object({ result: Type.Enum([...REGISTRY_RESULTS]), problem: Type.String() }),
  },
  'PUT /api/qualifications/agents/:agentId/overrides/:departmentId': {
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
    response: Done,
  },
  'DELETE /api/qualifications/agents/:agentId/overrides/:departmentId': {
    summary: 'End an override',
    access: SUPERVISOR_ROLES,
    params: overrideParams,
    response: Done,
  },
  'GET /api/courses/:courseId': {
    summary: "Get a course's material and quiz",
    access: QUALIFICATION_READERS,
    params: courseParams,
    response: CourseView,
  },
  'PUT /api/courses/:courseId': {
    summary: 'Change a course, or create one with an ID of your choice and revision 0',
    access: VERIFIERS,
    params: courseParams,
    bodyBytesMax: 512 * 1024,
    body: CourseInput,
    response: Done,
  },
  'POST /api/courses/:courseId/attempts': {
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
  },
  'GET /api/qualifications/agents/:agentId/attempts': {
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
  },
  'POST /api/qualifications/agents/:agentId/attempts': {
    summary: 'Record that an agent has completed a course elsewhere, such as in a classroom',
    access: VERIFIERS,
    params: agentParams,
    body: Type.Object({ courseId: id, completedOn: date }, strict),
    response: Done,
  },
  'DELETE /api/qualifications/agents/:agentId/attempts/:attemptId': {
    summary: 'Withdraw a completion that was recorded by hand',
    access: VERIFIERS,
    params: Type.Object({ agentId: id, attemptId: id }, strict),
    response: Done,
  },
} as const satisfies Record<string, Endpoint>;

declare module '#web-admin/http/contract.js' {
  interface Contract extends Readonly<typeof QUALIFICATIONS_API> {}
}
