/** Routes for programmes, their patients and the questionnaire of an agent's call. */
import Type from 'typebox';
import { AGENT_ROLES, OUTCOME_READERS } from '#appliance/business/base/model/roles.js';
import {
  editedSettings,
  flag,
  frozen,
  nullable,
  SavedVersion,
  strict,
  text,
} from '#appliance/business/base/schemas.js';
import { OBSTACLES } from '#appliance/business/channels/campaigns/model/obstacles.js';
import {
  approvePlan,
  checkLinkTemplate,
  endPlan,
  enrolPatients,
  listEnrolments,
  listOpenLists,
  listPlans,
  readProgrammeSettings,
  readLacking,
  readOutcomes,
  restartEnrolment,
  saveProgrammeSettings,
  savePlan,
  setEnrolling,
  startPlan,
  stopEnrolment,
  viewEnrolment,
  withdrawReports,
} from '#appliance/business/channels/programmes/index.js';
import { PLAN_PURPOSES } from '#appliance/business/channels/programmes/model/codes.js';
import { programmeHints } from '#appliance/business/channels/programmes/model/hints.js';
import {
  ENROLLERS,
  PROGRAMME_SETTERS,
  PLAN_APPROVERS,
  PLAN_MANAGERS,
} from '#appliance/business/channels/programmes/model/roles.js';
import {
  ContactView,
  EditedPlan,
  EnrolmentFilter,
  EnrolmentSummary,
  ProgrammeSettings,
  ListedPatient,
  OutcomeWeek,
  PlanRevision,
  PlanView,
} from '#appliance/business/channels/programmes/schemas.js';
import { isSurveyId } from '#appliance/business/channels/programmes/model/survey.js';
import { agentOf } from '#appliance/business/patients/tasks/index.js';
import { badField } from '#cluster/base/request-errors.js';
import { requestHints } from '#cluster/base/request-hints.js';
import { PROGRAMME_STEPS } from '#cluster/contracts/programmes.js';
import { TEXT_LENGTH_MAX } from '#cluster/rules/questionnaires/model/questionnaire.js';
import { configHints } from '#cluster/schema/hints.js';
import { QuestionSchema } from '#cluster/schema/questionnaire.js';
import { assertSecondPerson } from '#web-admin/auth/approvals.js';
import { withWordingApproval } from '#web-admin/http/approve-wording.js';
import { Done, IdParams } from '#web-admin/http/endpoint.js';
import { routeWith } from '#web-admin/http/route.js';
import { importEndpoint } from '#web-admin/http/run-import.js';
import { findCallProof } from '../../patients/screen-pop/call-access.js';
import { programmeErrors } from './errors.js';
import type { Parts } from './feature.js';
import { importPatients } from './import.js';
import { hints } from './messages.js';
import { PROGRAMME_READERS } from './model/results.js';

const day = Type.String({ pattern: '^\\d{4}-\\d\\d-\\d\\d$', description: requestHints.day.en });

const PlanParams = Type.Object({
  id: Type.String({
    pattern: '^(survey\\.)?[a-z0-9-]{1,40}$',
    description: hints.longId.en,
  }),
});

const Task = Type.Object({
  id: Type.String(),
  hasTwin: Type.Boolean({ description: 'Another patient with this number has the same date of birth.' }),
  step: Type.Enum(PROGRAMME_STEPS),
  planName: Type.Optional(Type.String({ description: 'Only after the verification.' })),
  question: Type.Optional(QuestionSchema),
});

/** A node of the previous release would take a new kind of programme for one that it knows, and enrol the wrong patients. */
async function assertNoUpgrade({ operations }: Parts): Promise<void> {
  if ((await operations.findUnfinished()).some(({ kind }) => kind === 'upgrade'))
    throw badField('revision', 'cannot be put in force during an upgrade', programmeHints.afterUpgrade.en);
}

const route = routeWith<Parts>();

export const routes = {
  'GET /api/programmes': route({
    summary: "List the programmes of the user's departments, and the surveys after a call or chat",
    access: PROGRAMME_READERS,
    response: Type.Array(PlanView),
    handle: ({ context, account }) => listPlans(context, account),
  }),
  'POST /api/programmes/:id': route({
    summary: "Save a plan's draft, which reaches no patient until it is approved or started; audited",
    access: PLAN_MANAGERS,
    params: PlanParams,
    body: EditedPlan,
    async handle({ parts, context, account, params: { id }, body, audit }) {
      if (isSurveyId(id)) await assertNoUpgrade(parts);
      await savePlan(context, account, id, body);
      audit('followUpPlanSaved', id, { name: body.name });
    },
  }),
  'POST /api/programmes/:id/approve': route({
    summary: 'Approve the draft as a new version; audited',
    access: PLAN_APPROVERS,
    params: PlanParams,
    body: Type.Object({ revision: PlanRevision }, strict),
    response: Type.Object({ version: Type.Integer() }),
    async handle({ parts, context, identity, account, params: { id }, body, audit }) {
      await assertNoUpgrade(parts);
      const version = await approvePlan(context, account, id, body.revision, (requesterIds) => {
        assertSecondPerson(identity, {
          decision: 'followUpPlan',
          approverId: account.accountId,
          requesterIds,
          subject: id,
          ownError: programmeErrors.FOLLOW_UP_OWN_PLAN,
        });
      });
      audit('followUpPlanApproved', id, { planVersion: String(version) });
      return { version };
    },
  }),
  'POST /api/programmes/:id/start': route({
    summary: 'Put the draft of a satisfaction programme in force as a new version; audited',
    access: PLAN_MANAGERS,
    params: PlanParams,
    body: Type.Object({ revision: PlanRevision }, strict),
    response: Type.Object({ version: Type.Integer() }),
    async handle({ parts, context, account, params: { id }, body, audit }) {
      await assertNoUpgrade(parts);
      const version = await startPlan(context, account, id, body.revision);
      audit('followUpPlanStarted', id, { planVersion: String(version) });
      return { version };
    },
  }),
  'GET /api/programme-obstacles': route({
    summary: 'List what the HIS and the channels lack for a programme',
    access: PLAN_MANAGERS,
    query: Type.Object(
      { purpose: Type.Enum(PLAN_PURPOSES, { description: requestHints.listedValue.en }) },
      strict,
    ),
    response: Type.Array(Type.Enum(OBSTACLES)),
    handle: ({ context, query }) => readLacking(context, query),
  }),
  'GET /api/programme-lists': route({
    summary: "List the programmes of the user's departments whose patients the staff see or enrol",
    access: ENROLLERS,
    response: frozen(
      Type.Array(Type.Object({ id: Type.String(), name: Type.String(), takesList: Type.Boolean() })),
    ),
    handle: ({ context, account }) => listOpenLists(context, account),
  }),
  'POST /api/programmes/:id/patients': route({
    summary: 'Enrol one patient; audited',
    access: ENROLLERS,
    params: PlanParams,
    body: ListedPatient,
    response: Type.Object({
      isNew: Type.Boolean({ description: 'False if enrolled already.' }),
    }),
    async handle({ context, account, params: { id }, body }) {
      const patient = { ...body, patientId: body.patientId.trim() };
      const [verdict = 'unknown'] = await enrolPatients(context, account, id, [patient], 'enrolPatients');
      if (verdict === 'add' || verdict === 'enrolled') return { isNew: verdict === 'add' };
      throw badField('patientId', 'cannot be enrolled', programmeHints[verdict].en);
    },
  }),
  'POST /api/programmes/:id/import': route({
    ...importEndpoint(Type.Object({ count: Type.Integer() })),
    summary: 'Preview or enrol a list of patients from a spreadsheet; audited',
    access: PLAN_MANAGERS,
    params: PlanParams,
    query: Type.Object(
      { rows: Type.Optional(Type.Enum(['all', 'sample'], { description: requestHints.listedValue.en })) },
      strict,
    ),
    handle: ({ context, workers, account, params: { id }, query, body, job }) =>
      importPatients(context, account, id, query.rows === 'sample', { workers, job, body }),
  }),
  'POST /api/programmes/:id/enrolling': route({
    summary: 'Pause or resume the enrolment of new patients; audited',
    access: PLAN_MANAGERS,
    params: PlanParams,
    body: Type.Object({ isEnrolling: flag }, strict),
    async handle({ parts, context, account, params: { id }, body, audit }) {
      if (isSurveyId(id)) await assertNoUpgrade(parts);
      await setEnrolling(context, account, id, body.isEnrolling);
      audit(body.isEnrolling ? 'followUpPlanResumed' : 'followUpPlanPaused', id);
    },
  }),
  'POST /api/programmes/:id/end': route({
    summary: 'Pause the enrolment, and end that of every patient for good; audited',
    access: PLAN_MANAGERS,
    params: PlanParams,
    async handle({ parts, context, account, params: { id }, audit }) {
      if (isSurveyId(id)) await assertNoUpgrade(parts);
      await endPlan(context, account, id);
      audit('followUpPlanEnded', id);
    },
  }),
  'GET /api/programme-settings': route({
    summary: 'Get the contact hours and the address of the links',
    access: PLAN_MANAGERS,
    response: editedSettings(ProgrammeSettings),
    handle: ({ context }) => readProgrammeSettings(context),
  }),
  'POST /api/programme-settings': route({
    summary: 'Set the contact hours and the address of the links; audited',
    access: PROGRAMME_SETTERS,
    body: editedSettings(ProgrammeSettings),
    response: SavedVersion,
    async handle({ parts, context, account, body: { version, ...settings }, audit }) {
      await checkLinkTemplate(context, settings);
      const link = { saved: (await readProgrammeSettings(context)).publicUrl, next: settings.publicUrl };
      const saved = await withWordingApproval(parts, account, link, () =>
        saveProgrammeSettings(context, { settings, version, by: account.name }),
      );
      audit('followUpSettingsChanged', '', { followUpUrl: settings.publicUrl ?? '' });
      return { version: saved };
    },
  }),
  'POST /api/enrolments/search': route({
    summary: "List the latest 200 patients in the plans of the user's departments; audited",
    access: ENROLLERS,
    body: EnrolmentFilter,
    response: Type.Array(EnrolmentSummary),
    handle: ({ context, account, body }) => listEnrolments(context, account, body),
  }),
  'GET /api/enrolments/:id': route({
    summary: "Get a patient's questionnaires with their answers; audited",
    access: ENROLLERS,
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
  'POST /api/enrolments/:id/stop': route({
    summary: "End a patient's enrolment; audited",
    access: ENROLLERS,
    params: IdParams,
    async handle({ context, account, params: { id }, audit }) {
      const patient = await stopEnrolment(context, account, id);
      audit('followUpStopped', id, { patient });
    },
  }),
  'POST /api/enrolments/:id/restart': route({
    summary: 'Enrol a patient again whose enrolment staff have ended; audited',
    access: ENROLLERS,
    params: IdParams,
    async handle({ context, account, params: { id }, audit }) {
      audit('followUpRestarted', id, { patient: await restartEnrolment(context, account, id) });
    },
  }),
  'POST /api/enrolments/:id/resume': route({
    summary: "Withdraw a callee's report that the patient has died or that the number is wrong; audited",
    access: PLAN_MANAGERS,
    params: IdParams,
    async handle({ context, account, params: { id }, audit }) {
      audit('followUpReportWithdrawn', id, { patient: await withdrawReports(context, account, id) });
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
  'GET /api/programme-calls': route({
    summary: 'Get the step of the questionnaire of the patient whom the user has taken from the task list',
    access: AGENT_ROLES,
    response: frozen(Type.Object({ task: nullable(Task) })),
    handle: ({ context, account }) => context.business('followUpCall', agentOf(account)),
  }),
  'POST /api/programme-calls/:id/verify': route({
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
    async handle({ context, account, params: { id }, body, audit }) {
      const { isVerified, patientRef } = await context.business('verifyFollowUpCall', {
        id,
        ...agentOf(account),
        ...body,
      });
      const outcome = isVerified ? 'done' : 'refused';
      audit('followUpCallVerified', id, { patient: patientRef }, outcome);
      return { isVerified };
    },
  }),
  'POST /api/programme-calls/:id/answer': route({
    summary:
      'Record the answer to the current question: the position of an option from 1, a rating, a number or free text; needs an answered call',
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
    async handle({ parts, context, account, params: { id }, body }) {
      const task = { id, ...agentOf(account) };
      const { number } = await context.business('followUpNumber', task);
      if ((await findCallProof(parts, account, number)) === undefined)
        throw badField('value', 'the answer was not saved', programmeHints.needsCall.en);
      return context.business('answerFollowUpCall', { ...task, ...body });
    },
  }),
};

declare module '#web-admin/http/contract.js' {
  interface Contract extends Readonly<typeof routes> {}
}
