/** The requests and views of programmes. */
import Type, { type Static } from 'typebox';
import { requestHints } from '#cluster/base/request-hints.js';
import { fillHint } from '#cluster/base/text-table.js';
import { ANSWER_LEVELS } from '#cluster/schema/questionnaire-codes.js';
import { QuestionnaireFields } from '#cluster/schema/questionnaire.js';
import { SURVEY_CHANNELS } from '#cluster/schema/survey-types.js';
import { filled, flag, frozen, nullable, strict, text } from '../../base/schemas.js';
import { OBSTACLES } from '../campaigns/model/obstacles.js';
import {
  CONTACT_PROBLEMS,
  CONTACT_STATES,
  END_REASONS,
  PROGRAMME_CHANNELS,
  PLAN_PURPOSES,
  PLAN_TRIGGERS,
} from './model/codes.js';
import { programmeHints } from './model/hints.js';

export * from './after-contact/schemas.js';
export * from './results/schemas.js';

const count = (minimum: number, maximum: number) =>
  Type.Integer({
    minimum,
    maximum,
    description: fillHint(requestHints.numberBetween, { min: minimum, max: maximum }),
  });

const SurveyRule = Type.Object(
  {
    channel: Type.Enum(SURVEY_CHANNELS, { description: requestHints.listedValue.en }),
    /** Without it, the rule applies to the departments that have no rule of their own. */
    departmentId: Type.Optional(text(64, requestHints.listedValue.en)),
    percent: count(0, 100),
  },
  strict,
);

const PlanFields = Type.Object(
  {
    name: filled(60, programmeHints.name60.en),
    /** Default: `clinical`. */
    purpose: Type.Optional(Type.Enum(PLAN_PURPOSES, { description: requestHints.listedValue.en })),
    /** Its nurses get the tickets and the calls. It is empty in a template, and in a survey after a call or chat. */
    department: text(64, requestHints.listedValue.en, 0),
    /** Gets the tickets that show a patient's rating. A survey defaults to the complaints office, and other satisfaction programmes must name it. */
    lowScoreDepartment: Type.Optional(text(64, programmeHints.lowScores.en)),
    trigger: Type.Enum(PLAN_TRIGGERS, { description: requestHints.listedValue.en }),
    /** The calls and chats that a survey follows. */
    rules: Type.Optional(Type.Array(SurveyRule, { maxItems: 200, description: requestHints.values.en })),
    /** Codes or names. An encounter must match one of each list that is not empty. */
    hisDepartments: Type.Array(filled(64, programmeHints.hisCodeOrName.en), {
      maxItems: 100,
      description: requestHints.values.en,
    }),
    diagnoses: Type.Array(
      Type.String({
        pattern: '^[A-Za-z0-9][A-Za-z0-9.+*-]{0,19}$',
        description: programmeHints.diagnosisCode.en,
      }),
      { maxItems: 100, description: requestHints.values.en },
    ),
    /** The share of the patients who are asked. Default: all. */
    percent: Type.Optional(count(1, 100)),
    /** A discharge or visit within this many days of one that has enrolled the patient is left out. Satisfaction programmes count together. A survey counts by phone number. */
    restDays: Type.Optional(count(1, 365)),
    /** Counted from the day of the discharge, visit or enrolment, which is day 0. */
    days: Type.Array(count(0, 365), {
      maxItems: 12,
      uniqueItems: true,
      description: programmeHints.days.en,
    }),
    /** Repeats the questionnaire at this interval until the enrolment is ended. */
    everyDays: Type.Optional(count(7, 365)),
    validDays: count(1, 30),
    /** In the order in which they are tried. */
    channels: Type.Array(Type.Enum(PROGRAMME_CHANNELS, { description: requestHints.listedValue.en }), {
      uniqueItems: true,
      description: programmeHints.atLeastOneChannel.en,
    }),
    /** A patient who has answered nothing in the end becomes a task. */
    reportsUnreached: Type.Optional(flag),
    ...QuestionnaireFields,
    /** The IDs of the questions whose new wording only corrects the spelling, so that their results continue. */
    corrections: Type.Optional(
      Type.Array(text(32, requestHints.listedValue.en), {
        maxItems: 20,
        description: requestHints.values.en,
      }),
    ),
  },
  strict,
);
const Plan = frozen(PlanFields);
export type Plan = Static<typeof Plan>;

export const PlanRevision = Type.Integer({
  minimum: 0,
  description: programmeHints.planRevision.en,
});

export const EditedPlan = frozen(Type.Object({ ...PlanFields.properties, revision: PlanRevision }, strict));
export type EditedPlan = Static<typeof EditedPlan>;

export const PlanView = frozen(
  Type.Object({
    id: Type.String(),
    revision: Type.Integer(),
    draft: Plan,
    needsApproval: Type.Boolean({ description: 'The draft differs from the version in force.' }),
    lacksClinics: Type.Boolean({
      description: 'Its department has not been given the clinics that it selects.',
    }),
    obstacle: nullable(Type.Enum(OBSTACLES, { description: 'What the HIS or one of its channels lacks.' })),
    isAuthor: Type.Boolean({ description: 'The account has edited the draft, and so cannot approve it.' }),
    approved: nullable(
      Type.Object({
        version: Type.Integer(),
        by: Type.String(),
        wallMs: Type.Number(),
        questions: QuestionnaireFields.questions,
      }),
    ),
    isEnrolling: Type.Boolean(),
    patients: Type.Integer({ description: 'How many are being followed.' }),
  }),
);
export type PlanView = Static<typeof PlanView>;

export const ProgrammeSettings = Type.Object(
  {
    /** Without it, no links are sent. */
    publicUrl: Type.Optional(
      Type.String({
        pattern: '^https?://[^\\s?#@]+$',
        maxLength: 200,
        description: programmeHints.publicUrl.en,
      }),
    ),
    templateId: Type.Optional(text(64, requestHints.existingTemplate.en)),
    fromHour: count(0, 23),
    toHour: count(1, 24),
  },
  strict,
);
export type ProgrammeSettings = Static<typeof ProgrammeSettings>;

export const EnrolmentFilter = Type.Object(
  {
    planId: Type.Optional(text(64, requestHints.listedValue.en)),
    patientId: Type.Optional(text(64, programmeHints.patientId.en)),
  },
  strict,
);
export type EnrolmentFilter = Static<typeof EnrolmentFilter>;

export const ListedPatient = Type.Object(
  { patientId: filled(64, programmeHints.patientId.en), name: filled(64, programmeHints.patientName.en) },
  strict,
);
export type ListedPatient = Static<typeof ListedPatient>;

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
    channel: nullable(Type.Enum(PROGRAMME_CHANNELS)),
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
