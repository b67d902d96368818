/** The requests and views of licences and training. */
import Type, { type Static } from 'typebox';
import {
  GAP_REASONS,
  LICENCE_SCOPES,
  LICENCE_STATES,
  REGISTRY_RESULTS,
} from '#cluster/schema/qualifications.js';
import { filled, flag, frozen, nullable, strict, text } from '../../base/schemas.js';
import { DATE_FIX, FILE_FIX } from './model/hints.js';

export const date = Type.String({
  format: 'date',
  pattern: '^2\\d{3}-\\d\\d-\\d\\d$',
  description: DATE_FIX,
});
export const id = Type.String({
  pattern: '^[\\w-]{1,64}$',
  description: 'Use an ID from the qualifications overview.',
});
const scope = Type.Enum([...LICENCE_SCOPES], { description: 'Choose a scope of practice.' });
export const revision = Type.Integer({
  minimum: 0,
  description: 'Send the revision of the course that you have read.',
});
/** A change that stops calls to agents is refused without it. */
const isConfirmed = Type.Optional(flag);
export const optionIndex = Type.Integer({
  minimum: 0,
  maximum: 5,
  description: 'Choose one of the options.',
});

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

export const Overview = frozen(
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
    recheckDays: Type.Integer({ minimum: 30, maximum: 1825, description: 'Enter 30 to 1825 days.' }),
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
);
export type RegistryInput = Static<typeof RegistryInput>;

export const LicenceInput = Type.Object(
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
);
export type LicenceInput = Static<typeof LicenceInput>;

export const LicenceDecision = Type.Object(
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
);
export type LicenceDecision = Static<typeof LicenceDecision>;

export const CourseInput = Type.Object(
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
);
export type CourseInput = Static<typeof CourseInput>;
