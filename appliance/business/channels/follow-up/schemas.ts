/** The requests and views of follow-up plans. */
import Type, { type Static } from 'typebox';
import { requestHints } from '#cluster/base/request-hints.js';
import { fillHint } from '#cluster/base/text-table.js';
import { filled, frozen, nullable, strict, text, type Frozen } from '../../base/schemas.js';
import { OBSTACLES } from '../campaigns/model/obstacles.js';
import {
  ANSWER_LEVELS,
  CONTACT_PROBLEMS,
  CONTACT_STATES,
  END_REASONS,
  FOLLOW_UP_CHANNELS,
  PLAN_TRIGGERS,
} from './model/codes.js';
import { followUpHints } from './model/hints.js';

const count = (minimum: number, maximum: number) =>
  Type.Integer({
    minimum,
    maximum,
    description: fillHint(requestHints.numberBetween, { min: minimum, max: maximum }),
  });

const questionId = Type.String({
  pattern: '^[a-z0-9-]{1,32}$',
  description: followUpHints.shortId.en,
});

const texts = Type.Object(
  { zh: filled(120, followUpHints.text120.en), en: Type.Optional(text(120, followUpHints.text120.en, 0)) },
  strict,
);

const Option = Type.Object(
  {
    texts,
    score: count(0, 100),
    level: Type.Enum(ANSWER_LEVELS, { description: requestHints.listedValue.en }),
    /** The ID of a later question, or `end`. Default: the following question. */
    next: Type.Optional(questionId),
  },
  strict,
);

const Question = Type.Object(
  {
    id: questionId,
    texts,
    /** Without options, the answer is free text. */
    options: Type.Array(Option, { maxItems: 6, description: followUpHints.options.en }),
  },
  strict,
);
export type Question = Frozen<Static<typeof Question>>;

const PlanFields = Type.Object(
  {
    name: filled(60, followUpHints.name60.en),
    /** Its nurses get the tickets and the calls. It is empty only in an example. */
    department: text(64, requestHints.listedValue.en, 0),
    trigger: Type.Enum(PLAN_TRIGGERS, { description: requestHints.listedValue.en }),
    /** Codes or names. An encounter must match one of each list that is not empty. */
    hisDepartments: Type.Array(filled(64, followUpHints.hisCodeOrName.en), {
      maxItems: 100,
      description: requestHints.values.en,
    }),
    diagnoses: Type.Array(
      Type.String({
        pattern: '^[A-Za-z0-9][A-Za-z0-9.+*-]{0,19}$',
        description: followUpHints.diagnosisCode.en,
      }),
      { maxItems: 100, description: requestHints.values.en },
    ),
    /** Counted from the day of the discharge or visit, which is day 0. */
    days: Type.Array(count(0, 365), {
      minItems: 1,
      maxItems: 12,
      uniqueItems: true,
      description: followUpHints.days.en,
    }),
    validDays: count(1, 14),
    channels: Type.Array(Type.Enum(FOLLOW_UP_CHANNELS, { description: requestHints.listedValue.en }), {
      minItems: 1,
      uniqueItems: true,
      description: followUpHints.atLeastOneChannel.en,
    }),
    questions: Type.Array(Question, { minItems: 1, maxItems: 20, description: followUpHints.questions.en }),
    /** A total from this score on is worrying. */
    worryingScore: Type.Optional(count(1, 2000)),
  },
  strict,
);
const Plan = frozen(PlanFields);
export type Plan = Static<typeof Plan>;

export const PlanRevision = Type.Integer({
  minimum: 0,
  description: followUpHints.planRevision.en,
});

export const EditedPlan = frozen(Type.Object({ ...PlanFields.properties, revision: PlanRevision }, strict));
export type EditedPlan = Static<typeof EditedPlan>;

export const PlanView = frozen(
  Type.Object({
    id: Type.String(),
    revision: Type.Integer(),
    draft: Plan,
    isExample: Type.Boolean(),
    needsApproval: Type.Boolean({ description: 'The draft differs from the approved version.' }),
    lacksClinics: Type.Boolean({
      description: 'Its department has not been given the clinics that it selects.',
    }),
    obstacle: nullable(
      Type.Enum(OBSTACLES, { description: 'What the HIS or the SMS connection lacks for it.' }),
    ),
    isAuthor: Type.Boolean({ description: 'The account has edited the draft, and so cannot approve it.' }),
    approved: nullable(Type.Object({ version: Type.Integer(), by: Type.String(), wallMs: Type.Number() })),
    isEnrolling: Type.Boolean(),
    patients: Type.Integer({ description: 'How many are being followed.' }),
  }),
);
export type PlanView = Static<typeof PlanView>;

export const FollowUpSettings = Type.Object(
  {
    /** Without it, no links are sent. */
    publicUrl: Type.Optional(
      Type.String({
        pattern: '^https?://[^\\s?#@]+$',
        maxLength: 200,
        description: followUpHints.publicUrl.en,
      }),
    ),
    templateId: Type.Optional(text(64, requestHints.existingTemplate.en)),
    fromHour: count(0, 23),
    toHour: count(1, 24),
  },
  strict,
);
export type FollowUpSettings = Static<typeof FollowUpSettings>;

export const EnrolmentFilter = Type.Object(
  {
    planId: Type.Optional(text(64, requestHints.listedValue.en)),
    patientId: Type.Optional(text(64, followUpHints.patientId.en)),
  },
  strict,
);
export type EnrolmentFilter = Static<typeof EnrolmentFilter>;

const contactState = Type.Enum(CONTACT_STATES);
const level = Type.Enum(ANSWER_LEVELS);

export const EnrolmentSummary = frozen(
  Type.Object({
    id: Type.String(),
    patientName: Type.String(),
    planName: Type.String(),
    version: Type.Integer(),
    day: Type.String({ description: 'The date of the discharge or visit.' }),
    status: Type.Enum(['active', 'finished', ...END_REASONS]),
    contacts: Type.Array(
      Type.Object({ day: Type.Integer(), state: contactState, hasTicket: Type.Boolean() }),
    ),
  }),
);
export type EnrolmentSummary = Static<typeof EnrolmentSummary>;

export const ContactView = frozen(
  Type.Object({
    day: Type.Integer(),
    opensWallMs: Type.Number(),
    state: contactState,
    channel: nullable(Type.Enum(FOLLOW_UP_CHANNELS)),
    problem: nullable(Type.Enum(CONTACT_PROBLEMS)),
    score: Type.Integer(),
    level,
    lines: Type.Array(
      Type.Object({ id: Type.String(), question: Type.String(), answer: Type.String(), level }),
    ),
    ticketId: nullable(Type.String()),
    writeState: nullable(Type.String({ description: 'The state of the write to the HIS.' })),
  }),
);
export type ContactView = Static<typeof ContactView>;

export const OutcomeWeek = Type.Object({
  week: Type.String({ description: 'The date of its Monday.' }),
  patients: Type.Integer({ description: 'Discharged or seen in this week, and due to be contacted by now.' }),
  reached: Type.Integer({ description: 'Those of them who have answered a question.' }),
  questionnaires: Type.Integer({ description: 'Their questionnaires that are over.' }),
  completed: Type.Integer(),
  tickets: Type.Integer({ description: 'Opened in this week for a worrying or an emergency answer.' }),
  lateTickets: Type.Integer({ description: 'Those without a response by their deadline.' }),
  responseMs: nullable(Type.Number({ description: 'The median time to the first response.' })),
});
export type OutcomeWeek = Static<typeof OutcomeWeek>;
