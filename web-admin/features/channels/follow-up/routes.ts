/** Routes for follow-up plans, their patients and the agents' calls. */
import Type from 'typebox';
import { AGENT_ROLES, callerScopeOf, OUTCOME_READERS } from '#appliance/business/base/model/roles.js';
import {
  editedSettings,
  flag,
  frozen,
  nullable,
  SavedVersion,
  strict,
  text,
} from '#appliance/business/base/schemas.js';
import {
  approvePlan,
  checkLinkTemplate,
  listEnrolments,
  listPlans,
  readFollowUpSettings,
  readOutcomes,
  saveFollowUpSettings,
  savePlan,
  setEnrolling,
  stopEnrolment,
  viewEnrolment,
} from '#appliance/business/channels/follow-up/index.js';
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
import { maskNumber } from '#cluster/base/masks.js';
import { requestHints } from '#cluster/base/request-hints.js';
import { FOLLOW_UP_RESULTS, FOLLOW_UP_STEPS } from '#cluster/contracts/follow-up.js';
import { configHints } from '#cluster/schema/hints.js';
import { assertSecondPerson } from '#web-admin/auth/approvals.js';
import type { Session } from '#web-admin/auth/identity.js';
import { withWordingApproval } from '#web-admin/http/approve-wording.js';
import { Done, IdParams } from '#web-admin/http/endpoint.js';
import { routeWith } from '#web-admin/http/route.js';
import { dialPatient, findCallProof } from '../../patients/screen-pop/call-access.js';
import { followUpErrors } from './errors.js';
import type { Parts } from './feature.js';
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

function agentOf({ account }: Session) {
  const scope = callerScopeOf(account);
  return { agent: account.accountId, ...(scope.kind === 'departments' && { departments: [...scope.ids] }) };
}

const route = routeWith<Parts>();

export const routes = {
  'GET /api/follow-up/plans': route({
    summary: "List the follow-up plans of the user's departments, and the examples",
    access: PLAN_MANAGERS,
    response: Type.Array(PlanView),
    handle: ({ context, account }) => listPlans(context, account),
  }),
  'POST /api/follow-up/plans/:id': route({
    summary: "Save a plan's draft, which reaches no patient until it is approved; audited",
    access: PLAN_MANAGERS,
    params: PlanParams,
    body: EditedPlan,
    async handle({ context, account, params: { id }, body, audit }) {
      await savePlan(context, account, id, body);
      audit('followUpPlanSaved', id, { name: body.name });
    },
  }),
  'POST /api/follow-up/plans/:id/approve': route({
    summary: 'Approve the draft as a new version; audited',
    access: PLAN_APPROVERS,
    params: PlanParams,
    body: Type.Object({ revision: PlanRevision }, strict),
    response: Type.Object({ version: Type.Integer() }),
    async handle({ context, identity, account, params: { id }, body, audit }) {
      const version = await approvePlan(context, account, id, body.revision, (requesterIds) => {
        assertSecondPerson(identity, {
          decision: 'followUpPlan',
          approverId: account.accountId,
          requesterIds,
          subject: id,
          ownError: followUpErrors.FOLLOW_UP_OWN_PLAN,
        });
      });
      audit('followUpPlanApproved', id, { planVersion: String(version) });
      return { version };
    },
  }),
  'POST /api/follow-up/plans/:id/enrolling': route({
    summary: 'Pause or resume the enrolment of new patients; audited',
    access: PLAN_MANAGERS,
    params: PlanParams,
    body: Type.Object({ isEnrolling: flag }, strict),
    async handle({ context, account, params: { id }, body, audit }) {
      await setEnrolling(context, account, id, body.isEnrolling);
      audit(body.isEnrolling ? 'followUpPlanResumed' : 'followUpPlanPaused', id);
    },
  }),
  'GET /api/follow-up/settings': route({
    summary: 'Get the contact hours and the address of the links',
    access: PLAN_MANAGERS,
    response: editedSettings(FollowUpSettings),
    handle: ({ context }) => readFollowUpSettings(context),
  }),
  'POST /api/follow-up/settings': route({
    summary: 'Set the contact hours and the address of the links; audited',
    access: FOLLOW_UP_SETTERS,
    body: editedSettings(FollowUpSettings),
    response: SavedVersion,
    async handle({ parts, context, account, body: { version, ...settings }, audit }) {
      await checkLinkTemplate(context, settings);
      const link = { saved: (await readFollowUpSettings(context)).publicUrl, next: settings.publicUrl };
      const saved = await withWordingApproval(parts, account, link, () =>
        saveFollowUpSettings(context, { settings, version, by: account.name }),
      );
      audit('followUpSettingsChanged', '', { followUpUrl: settings.publicUrl ?? '' });
      return { version: saved };
    },
  }),
  'POST /api/follow-up/enrolments/search': route({
    summary: "List the latest 200 patients in the plans of the user's departments; audited",
    access: PLAN_MANAGERS,
    body: EnrolmentFilter,
    response: Type.Array(EnrolmentSummary),
    handle: ({ context, account, body }) => listEnrolments(context, account, body),
  }),
  'GET /api/follow-up/enrolments/:id': route({
    summary: "Get a patient's questionnaires with their answers; audited",
    access: PLAN_MANAGERS,
    params: IdParams,
    query: Type.Object(
      { language: Type.Enum(['zh', 'en'], { description: requestHints.language.en }) },
      strict,
    ),
    response: Type.Array(ContactView),
    async handle({ context, account, params: { id }, query, audit }) {
      const { patientRef, contacts } = await viewEnrolment(context, account, id, query.language);
      audit('followUpAnswersRead', id, { patient: patientRef });
      return contacts;
    },
  }),
  'POST /api/follow-up/enrolments/:id/stop': route({
    summary: "End a patient's plan for good; audited",
    access: PLAN_MANAGERS,
    params: IdParams,
    async handle({ context, account, params: { id }, audit }) {
      const patient = await stopEnrolment(context, account, id);
      audit('followUpStopped', id, { patient });
    },
  }),
  'GET /api/outcomes/follow-up': route({
    summary:
      'Get the coverage and completion of follow-up, and the time to act on a worrying answer, by week',
    access: OUTCOME_READERS,
    query: Type.Object({ from: day, to: day }, strict),
    response: Type.Array(OutcomeWeek),
    handle: ({ context, query }) => readOutcomes(context, [query.from, query.to]),
  }),
  'GET /api/follow-up/calls': route({
    summary: 'Count the patients who wait for a call, and get the one whom the user has taken',
    access: AGENT_ROLES,
    response: frozen(Type.Object({ due: Type.Integer(), isQuiet: Type.Boolean(), task: nullable(Task) })),
    async handle({ context, session }) {
      const { task, ...list } = await context.business('followUpCalls', agentOf(session));
      return { ...list, task: task && { ...task, number: maskNumber(task.number) } };
    },
  }),
  'POST /api/follow-up/calls/next': route({
    summary: 'Reserve the next patient for 30 minutes; audited',
    access: AGENT_ROLES,
    response: Type.Object({ id: nullable(Type.String()) }),
    async handle({ context, session, audit }) {
      const { id } = await context.business('takeFollowUpCall', agentOf(session));
      if (id !== null) audit('followUpCallTaken', id);
      return { id };
    },
  }),
  'POST /api/follow-up/calls/:id/dial': route({
    summary: "Call the reserved patient from the user's desk phone",
    access: AGENT_ROLES,
    priority: 'interactive',
    params: IdParams,
    response: Type.Object({ outcome: Type.String() }),
    async handle({ parts, context, session, params: { id } }) {
      const { number } = await context.business('dialFollowUpCall', { id, ...agentOf(session) });
      return dialPatient(parts, session, number, 'list');
    },
  }),
  'POST /api/follow-up/calls/:id/verify': route({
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
    async handle({ context, session, params: { id }, body, audit }) {
      const { isVerified, patientRef } = await context.business('verifyFollowUpCall', {
        id,
        ...agentOf(session),
        ...body,
      });
      const outcome = isVerified ? 'done' : 'refused';
      audit('followUpCallVerified', id, { patient: patientRef }, outcome);
      return { isVerified };
    },
  }),
  'POST /api/follow-up/calls/:id/answer': route({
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
    handle: ({ context, session, params: { id }, body }) =>
      context.business('answerFollowUpCall', { id, ...agentOf(session), ...body }),
  }),
  'POST /api/follow-up/calls/:id/finish': route({
    summary: 'Give the patient back with the result of the call; audited',
    access: AGENT_ROLES,
    priority: 'interactive',
    params: IdParams,
    body: Type.Object(
      { result: Type.Enum(FOLLOW_UP_RESULTS, { description: requestHints.result.en }) },
      strict,
    ),
    async handle({ parts, context, account, session, params: { id }, body, audit }) {
      const { task } = await context.business('followUpCalls', agentOf(session));
      const isUnproven =
        (body.result === 'declined' || (body.result === 'wrongNumber' && task?.step === 'identify')) &&
        task?.id === id &&
        task.step !== 'question' &&
        (await findCallProof(parts, account, task.number)) === undefined;
      if (isUnproven && body.result === 'declined') {
        audit('followUpDeclined', id, { accessProof: 'agentsWord' }, 'refused');
        throw followUpErrors.FOLLOW_UP_NO_CALL();
      }
      // Only a person who answers can say that the number is wrong, so the patient is tried again.
      const { result } = isUnproven ? ({ result: 'noAnswer' } as const) : body;
      await context.business('finishFollowUpCall', { id, ...agentOf(session), result });
      const action = body.result === 'declined' ? 'followUpDeclined' : 'followUpCallFinished';
      audit(action, id);
    },
  }),
};

declare module '#web-admin/http/contract.js' {
  interface Contract extends Readonly<typeof routes> {}
}
