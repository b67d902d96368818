/** The requests and views of licences and training. */
import Type, { type Static } from 'typebox';
import { requestHints } from '#cluster/base/request-hints.js';
import { configHints } from '#cluster/schema/hints.js';
import {
  GAP_REASONS,
  LICENCE_SCOPES,
  LICENCE_STATES,
  REGISTRY_RESULTS,
} from '#cluster/schema/qualifications.js';
import { filled, flag, frozen, nullable, strict, text } from '../../base/schemas.js';
import { qualificationHints } from './model/hints.js';

export const date = Type.String({
  format: 'date',
  pattern: '^2\\d{3}-\\d\\d-\\d\\d$',
  description: configHints.validDate.en,
});
export const id = Type.String({
  pattern: '^[\\w-]{1,64}$',
  description: qualificationHints.overviewId.en,
});
const scope = Type.Enum([...LICENCE_SCOPES], { description: qualificationHints.scope.en });
export const revision = Type.Integer({
  minimum: 0,
  description: qualificationHints.courseRevision.en,
});
/** A change that stops calls to agents is refused without it. */
const isConfirmed = Type.Optional(flag);
export const optionIndex = Type.Integer({
  minimum: 0,
  maximum: 5,
  description: qualificationHints.answer.en,
});

const rule = {
  isClinical: flag,
  scopes: Type.Array(scope, {
    uniqueItems: true,
    description: qualificationHints.acceptedScopes.en,
  }),
  courseIds: Type.Array(id, { uniqueItems: true, maxItems: 20, description: qualificationHints.courses.en }),
};

const course = {
  title: filled(120, requestHints.title.en),
  material: text(20_000, qualificationHints.material.en, 0),
  validDays: Type.Optional(
    Type.Integer({ minimum: 1, maximum: 3650, description: qualificationHints.validDays.en }),
  ),
  passPercent: Type.Integer({ minimum: 1, maximum: 100, description: configHints.upTo100.en }),
  isArchived: flag,
};
const question = {
  text: filled(500, qualificationHints.question.en),
  options: Type.Array(filled(200, qualificationHints.options.en), {
    minItems: 2,
    maxItems: 6,
    description: qualificationHints.options.en,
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

export const Overview = frozen(
  Type.Object({
    policy: Type.Object({
      transitionEndsOn: nullable(Type.String({ description: 'The last day of the transition period.' })),
      isInTransition: Type.Boolean(),
      recheckDays: Type.Integer(),
      isRecheckEnforced: Type.Boolean(),
      revision: Type.String(),
    }),
    hasRegistry: Type.Boolean(),
    rules: Type.Array(Type.Object({ departmentId: Type.String(), ...rule, revision: Type.String() })),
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

export const Notice = frozen(
  Type.Object({
    ...standing,
    expiring: Type.Array(Type.Object({ expiresOn: Type.String(), daysLeft: Type.Integer() })),
  }),
);
export type Notice = Static<typeof Notice>;

export const CourseView = frozen(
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

export const PolicyInput = Type.Object(
  {
    transitionEndsOn: date,
    recheckDays: Type.Integer({
      minimum: 30,
      maximum: 1825,
      description: qualificationHints.retentionDays.en,
    }),
    isRecheckEnforced: flag,
    isConfirmed,
  },
  strict,
);
export type PolicyInput = Static<typeof PolicyInput>;

export const QueueRuleInput = Type.Object({ ...rule, isConfirmed }, strict);
export type QueueRuleInput = Static<typeof QueueRuleInput>;

export const RegistryInput = Type.Object(
  {
    url: Type.String({
      pattern: '^(https?://[^\\s@]+)?$',
      maxLength: 500,
      description: requestHints.feedUrl.en,
    }),
    authorization: Type.Optional(
      Type.String({
        pattern: '^[ -~]{0,2000}$',
        description: qualificationHints.authorization.en,
      }),
    ),
    caCertificate: Type.Optional(
      Type.String({
        pattern: '^$|-----BEGIN CERTIFICATE-----',
        maxLength: 16_000,
        description: requestHints.optionalCertificate.en,
      }),
    ),
  },
  strict,
);
export type RegistryInput = Static<typeof RegistryInput>;

export const LicenceInput = Type.Object(
  {
    number: Type.String({
      pattern: '^[A-Za-z0-9][A-Za-z0-9/-]{3,39}$',
      description: qualificationHints.licenceNumber.en,
    }),
    scope,
    expiresOn: date,
    mobile: Type.Optional(
      Type.String({ pattern: '^\\+?\\d{8,15}$', description: requestHints.mobileNumber.en }),
    ),
    base64: Type.String({ description: qualificationHints.licenceFile.en }),
  },
  strict,
);
export type LicenceInput = Static<typeof LicenceInput>;

export const LicenceDecision = Type.Object(
  {
    action: Type.Enum(['verify', 'reject', 'revoke'], {
      description: qualificationHints.licenceDecision.en,
    }),
    from: Type.Enum([...LICENCE_STATES], {
      description: qualificationHints.reviewedState.en,
    }),
    comment: Type.Optional(text(500, requestHints.reason.en, 0)),
  },
  strict,
);
export type LicenceDecision = Static<typeof LicenceDecision>;

export const CourseInput = Type.Object(
  {
    ...course,
    questions: Type.Array(Type.Object({ ...question, answer: optionIndex }, strict), {
      maxItems: 50,
      description: qualificationHints.questions.en,
    }),
    revision,
    isConfirmed,
  },
  strict,
);
export type CourseInput = Static<typeof CourseInput>;
