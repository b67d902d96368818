/** API contract of licences and training. */
import Type, { type Static } from 'typebox';
import { filled, flag, frozen, nullable, strict, text } from '#appliance/business/base/schemas.js';
import {
  GAP_REASONS,
  LICENCE_SCOPES,
  LICENCE_STATES,
  OVERRIDE_HOURS_MAX,
  REGISTRY_RESULTS,
} from '#firmware-config/schema/qualifications.js';
import { AGENT_ROLES } from '#appliance/business/base/model/roles.js';
import { Done, type Endpoint } from '#web-admin/http/endpoint.js';
import { SUPERVISOR_ROLES } from '#appliance/business/base/model/supervised.js';
import { ATTACHMENT_BYTES_MAX } from '#appliance/business/patients/tickets/model/attachment-types.js';
import { DATE_FIX, FILE_FIX } from './model/fixes-zh.js';
import { POLICY_EDITORS, QUALIFICATION_READERS, VERIFIERS } from './model/roles.js';

const date = Type.String({ format: 'date', pattern: '^2\\d{3}-\\d\\d-\\d\\d$', description: DATE_FIX });
const id = Type.String({
  pattern: '^[\\w-]{1,64}$',
  description: 'Use an ID from the qualifications overview.',
});
const scope = Type.Enum([...LICENCE_SCOPES], { description: 'Choose a scope of practice.' });
const revision = Type.Integer({
  minimum: 0,
  description: 'Send the revision of the course that you have read.',
});
/** A change that stops calls to agents is refused without it. */
const isConfirmed = Type.Optional(flag);
const agentParams = Type.Object({ agentId: id }, strict);
const licenceParams = Type.Object({ licenceId: id }, strict);
const courseParams = Type.Object({ courseId: id }, strict);
const overrideParams = Type.Object({ agentId: id, departmentId: id }, strict);
const optionIndex = Type.Integer({ minimum: 0, maximum: 5, description: 'Choose one of the options.' });

const rule = {
  isClinical: flag,
  scopes: Type.Array(scope, {
    uniqueItems: true,
    description: 'List the accepted scopes, or none to accept any.',
  }),
  courseIds: Type.Array(id, { uniqueItems: true, maxItems: 20, description: 'List at most 20 courses.' }),
};

const course = {
  title: filled(120, 'Enter a title of at most 120 characters.'),
  material: text(20_000, 'Enter course material of at most 20,000 characters.', 0),
  validDays: Type.Optional(
    Type.Integer({ minimum: 1, maximum: 3650, description: 'Enter 1 to 3650 days, or leave it empty.' }),
  ),
  passPercent: Type.Integer({ minimum: 1, maximum: 100, description: 'Enter a number from 1 to 100.' }),
  isArchived: flag,
};
const question = {
  text: filled(500, 'Enter a question of at most 500 characters.'),
  options: Type.Array(filled(200, 'Enter 2 to 6 options of at most 200 characters.'), {
    minItems: 2,
    maxItems: 6,
    description: 'Enter 2 to 6 options of at most 200 characters.',
  }),
};

const LicenceView = frozen(
  Type.Object({
    licenceId: Type.String(),
    number: Type.String(),
    scope,
    state: Type.Enum([...LICENCE_STATES]),
    expiresOn: Type.String({ description: 'The last day of validity.' }),
    daysLeft: Type.Integer({ description: '0 on the last day, and negative once expired.' }),
    fileType: Type.String(),
    uploadedBy: Type.String(),
    uploadedWallMs: Type.Number(),
    decidedBy: nullable(Type.String({ description: 'Who decided last; empty for the registry.' })),
    comment: Type.String(),
    verifiedWallMs: nullable(Type.Number()),
    recheckWallMs: nullable(Type.Number({ description: 'The deadline for the next verification.' })),
    isRecheckDue: Type.Boolean(),
    registryResult: nullable(Type.Enum([...REGISTRY_RESULTS])),
    registryWallMs: nullable(Type.Number()),
    mayVerify: Type.Boolean({ description: 'This account counts as the second person.' }),
  }),
);
export type LicenceView = Static<typeof LicenceView>;

const QueueStanding = frozen(
  Type.Object({
    departmentId: Type.String(),
    isBarred: Type.Boolean({ description: "The agent is not offered the queue's ordinary calls." }),
    exemption: nullable(Type.Enum(['override', 'transition'])),
    exemptUntilWallMs: nullable(Type.Number()),
    gaps: Type.Array(
      Type.Object({
        reason: Type.Enum([...GAP_REASONS]),
        course: Type.String({ description: 'The title of the course, if the gap concerns one.' }),
      }),
    ),
  }),
);
export type QueueStanding = Static<typeof QueueStanding>;

const standing = { agentId: Type.String(), isOwn: Type.Boolean(), queues: Type.Array(QueueStanding) };

const AgentView = frozen(
  Type.Object({
    ...standing,
    licences: Type.Array(LicenceView, { description: 'Newest first.' }),
    completions: Type.Array(
      Type.Object({
        courseId: Type.String(),
        wallMs: Type.Number(),
        validUntilWallMs: nullable(Type.Number()),
        isValid: Type.Boolean(),
      }),
    ),
    overrides: Type.Array(
      Type.Object({
        departmentId: Type.String(),
        untilWallMs: Type.Number(),
        grantedBy: Type.String(),
        reason: Type.String(),
      }),
    ),
  }),
);
export type AgentView = Static<typeof AgentView>;

const Overview = frozen(
  Type.Object({
    policy: Type.Object({
      transitionEndsOn: nullable(Type.String({ description: 'The last day of the transition period.' })),
      isInTransition: Type.Boolean(),
      recheckDays: Type.Integer(),
      isRecheckEnforced: Type.Boolean(),
    }),
    hasRegistry: Type.Boolean(),
    rules: Type.Array(Type.Object({ departmentId: Type.String(), ...rule })),
    courses: Type.Array(
      Type.Object({
        courseId: Type.String(),
        title: Type.String(),
        validDays: nullable(Type.Integer()),
        questionCount: Type.Integer(),
        isArchived: Type.Boolean(),
      }),
    ),
    agents: Type.Array(AgentView),
  }),
);
export type Overview = Static<typeof Overview>;

const Notice = frozen(
  Type.Object({
    ...standing,
    expiring: Type.Array(Type.Object({ expiresOn: Type.String(), daysLeft: Type.Integer() })),
  }),
);
export type Notice = Static<typeof Notice>;

const CourseView = frozen(
  Type.Object({
    ...course,
    revision: Type.Integer(),
    questions: Type.Array(
      Type.Object({
        ...question,
        answer: Type.Optional(Type.Integer({ description: 'Hidden from agents.' })),
      }),
    ),
  }),
);
export type CourseView = Static<typeof CourseView>;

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
    body: Type.Object(
      {
        transitionEndsOn: date,
        recheckDays: Type.Integer({ minimum: 30, maximum: 1825, description: 'Enter 30 to 1825 days.' }),
        isRecheckEnforced: flag,
        isConfirmed,
      },
      strict,
    ),
    response: Done,
  },
  'PUT /api/qualifications/queues/:departmentId': {
    summary: "Set a queue's required licence and courses",
    access: POLICY_EDITORS,
    params: Type.Object({ departmentId: id }, strict),
    body: Type.Object({ ...rule, isConfirmed }, strict),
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
    body: Type.Object(
      {
        url: Type.String({
          pattern: '^(https?://[^\\s@]+)?$',
          maxLength: 500,
          description: 'Enter an http or https address without a password, or leave it empty.',
        }),
        authorization: Type.Optional(
          Type.String({
            pattern: '^[ -~]{0,2000}$',
            description: 'Enter the Authorization header, such as "Bearer abc123", or leave it empty.',
          }),
        ),
        caCertificate: Type.Optional(
          Type.String({
            pattern: '^$|-----BEGIN CERTIFICATE-----',
            maxLength: 16_000,
            description: 'Paste a certificate in PEM format, or leave it empty.',
          }),
        ),
      },
      strict,
    ),
    response: Done,
  },
  'POST /api/qualifications/agents/:agentId/licences': {
    summary: 'Upload a licence, which is encrypted and must then be verified by another user',
    access: QUALIFICATION_READERS,
    params: agentParams,
    bodyBytesMax: Math.ceil(1.4 * ATTACHMENT_BYTES_MAX),
    body: Type.Object(
      {
        number: Type.String({
          pattern: '^[A-Za-z0-9][A-Za-z0-9/-]{3,39}$',
          description: 'Enter the licence number as 4 to 40 letters and digits.',
        }),
        scope,
        expiresOn: date,
        mobile: Type.Optional(
          Type.String({ pattern: '^\\+?\\d{8,15}$', description: 'Enter a whole mobile number.' }),
        ),
        base64: Type.String({ description: FILE_FIX }),
      },
      strict,
    ),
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
    body: Type.Object(
      {
        action: Type.Enum(['verify', 'reject', 'revoke'], {
          description: 'Choose verify, reject or revoke.',
        }),
        from: Type.Enum([...LICENCE_STATES], {
          description: 'Send the state of the licence that you have reviewed.',
        }),
        comment: Type.Optional(text(500, 'Give a reason of at most 500 characters.', 0)),
      },
      strict,
    ),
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
        hours: Type.Integer({ minimum: 1, maximum: OVERRIDE_HOURS_MAX, description: 'Enter 1 to 72 hours.' }),
        reason: filled(500, 'Give a reason of at most 500 characters.'),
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
    body: Type.Object(
      {
        ...course,
        questions: Type.Array(Type.Object({ ...question, answer: optionIndex }, strict), {
          maxItems: 50,
          description: 'List at most 50 questions.',
        }),
        revision,
        isConfirmed,
      },
      strict,
    ),
    response: Done,
  },
  'POST /api/courses/:courseId/attempts': {
    summary: "Submit the answers to a quiz as the account's agent",
    access: AGENT_ROLES,
    params: courseParams,
    body: Type.Object(
      { revision, answers: Type.Array(optionIndex, { maxItems: 50, description: 'Answer every question.' }) },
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
