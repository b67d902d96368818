/** API contract for follow-up plans, their patients and the agents' calls. */
import Type from 'typebox';
import { AGENT_ROLES, OUTCOME_READERS } from '#appliance/business/base/model/roles.js';
import { flag, frozen, nullable, strict, text } from '#appliance/business/base/schemas.js';
import { TEXT_LENGTH_MAX } from '#appliance/business/channels/follow-up/model/questionnaire.js';
import {
  FOLLOW_UP_SETTERS,
  PLAN_APPROVERS,
  PLAN_MANAGERS,
} from '#appliance/business/channels/follow-up/model/roles.js';
import {
  ContactView,
  EditedPlan,
  EnrolmentFilter,
  EnrolmentSummary,
  FollowUpSettings,
  OutcomeWeek,
  PlanRevision,
  PlanView,
} from '#appliance/business/channels/follow-up/schemas.js';
import { requestHints } from '#cluster/base/request-hints.js';
import { FOLLOW_UP_RESULTS, FOLLOW_UP_STEPS } from '#cluster/contracts/follow-up.js';
import { configHints } from '#cluster/schema/hints.js';
import { Done, IdParams, type Endpoint } from '#web-admin/http/endpoint.js';
import { hints } from './messages.js';

const day = Type.String({ pattern: '^\\d{4}-\\d\\d-\\d\\d$', description: requestHints.day.en });
const texts = Type.Object({ zh: Type.String(), en: Type.Optional(Type.String()) });

const PlanParams = Type.Object({
  id: Type.String({
    pattern: '^[a-z0-9-]{1,40}$',
    description: hints.longId.en,
  }),
});

const Task = Type.Object({
  id: Type.String(),
  name: Type.String(),
  number: Type.String({ description: 'Masked.' }),
  attempts: Type.Integer(),
  hasTwin: Type.Boolean({ description: 'Another patient with this number has the same date of birth.' }),
  step: Type.Enum(FOLLOW_UP_STEPS),
  planName: Type.Optional(Type.String({ description: 'Only after the verification.' })),
  question: Type.Optional(Type.Object({ id: Type.String(), texts, options: Type.Array(texts) })),
});

export const FOLLOW_UP_API = {
  'GET /api/follow-up/plans': {
    summary: "List the follow-up plans of the user's departments, and the examples",
    access: PLAN_MANAGERS,
    response: Type.Array(PlanView),
  },
  'POST /api/follow-up/plans/:id': {
    summary: "Save a plan's draft, which reaches no patient until it is approved; audited",
    access: PLAN_MANAGERS,
    params: PlanParams,
    body: EditedPlan,
    response: Done,
  },
  'POST /api/follow-up/plans/:id/approve': {
    summary: 'Approve the draft as a new version; audited',
    access: PLAN_APPROVERS,
    params: PlanParams,
    body: Type.Object({ revision: PlanRevision }, strict),
    response: Type.Object({ version: Type.Integer() }),
  },
  'POST /api/follow-up/plans/:id/enrolling': {
    summary: 'Pause or resume the enrolment of new patients; audited',
    access: PLAN_MANAGERS,
    params: PlanParams,
    body: Type.Object({ isEnrolling: flag }, strict),
    response: Done,
  },
  'GET /api/follow-up/settings': {
    summary: 'Get the contact hours and the address of the links',
    access: PLAN_MANAGERS,
    response: FollowUpSettings,
  },
  'POST /api/follow-up/settings': {
    summary: 'Set the contact hours and the address of the links; audited',
    access: FOLLOW_UP_SETTERS,
    body: FollowUpSettings,
    response: Done,
  },

  'POST /api/follow-up/enrolments/search': {
    summary: "List the latest 200 patients in the plans of the user's departments; audited",
    access: PLAN_MANAGERS,
    body: EnrolmentFilter,
    response: Type.Array(EnrolmentSummary),
  },
  'GET /api/follow-up/enrolments/:id': {
    summary: "Get a patient's questionnaires with their answers; audited",
    access: PLAN_MANAGERS,
    params: IdParams,
    query: Type.Object(
      { language: Type.Enum(['zh', 'en'], { description: requestHints.language.en }) },
      strict,
    ),
    response: Type.Array(ContactView),
  },
  'POST /api/follow-up/enrolments/:id/stop': {
    summary: "End a patient's plan for good; audited",
    access: PLAN_MANAGERS,
    params: IdParams,
    response: Done,
  },
  'GET /api/outcomes/follow-up': {
    summary:
      'Get the coverage and completion of follow-up, and the time to act on a worrying answer, by week',
    access: OUTCOME_READERS,
    query: Type.Object({ from: day, to: day }, strict),
    response: Type.Array(OutcomeWeek),
  },

  'GET /api/follow-up/calls': {
    summary: 'Count the patients who wait for a call, and get the one whom the user has taken',
    access: AGENT_ROLES,
    response: frozen(Type.Object({ due: Type.Integer(), isQuiet: Type.Boolean(), task: nullable(Task) })),
  },
  'POST /api/follow-up/calls/next': {
    summary: 'Reserve the next patient for 30 minutes; audited',
    access: AGENT_ROLES,
    response: Type.Object({ id: nullable(Type.String()) }),
  },
  'POST /api/follow-up/calls/:id/dial': {
    summary: "Call the reserved patient from the user's desk phone",
    access: AGENT_ROLES,
    priority: 'interactive',
    params: IdParams,
    response: Type.Object({ outcome: Type.String() }),
  },
  'POST /api/follow-up/calls/:id/verify': {
    summary: 'Check the identity of the person on the phone; audited',
    access: AGENT_ROLES,
    priority: 'interactive',
    params: IdParams,
    body: Type.Object(
      {
        digits: Type.String({
          pattern: '^(\\d{8}|\\d{5}[\\dXx])$',
          description: hints.identityProof.en,
        }),
      },
      strict,
    ),
    response: Type.Object({ isVerified: Type.Boolean() }),
  },
  'POST /api/follow-up/calls/:id/answer': {
    summary: 'Record the answer to the current question: the position of an option from 1, or free text',
    access: AGENT_ROLES,
    priority: 'interactive',
    params: IdParams,
    body: Type.Object(
      {
        questionId: text(32, requestHints.listedValue.en),
        value: text(TEXT_LENGTH_MAX, configHints.smsTemplateText.en, 0),
      },
      strict,
    ),
    response: Done,
  },
  'POST /api/follow-up/calls/:id/finish': {
    summary: 'Give the patient back with the result of the call; audited',
    access: AGENT_ROLES,
    priority: 'interactive',
    params: IdParams,
    body: Type.Object(
      { result: Type.Enum(FOLLOW_UP_RESULTS, { description: requestHints.result.en }) },
      strict,
    ),
    response: Done,
  },
} as const satisfies Record<string, Endpoint>;

declare module '#web-admin/http/contract.js' {
  interface Contract extends Readonly<typeof FOLLOW_UP_API> {}
}
