/** Routes for follow-up plans, their patients and the agents' calls. */
import { callerScopeOf } from '#appliance/business/base/model/roles.js';
import {
  approvePlan,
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
import { maskNumber } from '#cluster/base/masks.js';
import { assertSecondPerson } from '#web-admin/auth/approvals.js';
import type { Session } from '#web-admin/auth/identity.js';
import { withWordingApproval } from '#web-admin/http/approve-wording.js';
import type { RouteParts, RouteRegistry } from '#web-admin/http/route-registry.js';
import { findCallProof } from '../../patients/screen-pop/call-access.js';
import { controlOwnPhone } from '../../telephony/agents/phone-routes.js';
import { followUpErrors } from './errors.js';

function addPlanRoutes(routes: RouteRegistry, parts: RouteParts): void {
  const { context, identity } = parts;
  const { audit } = context;
  routes.add('GET /api/follow-up/plans', ({ session }) => listPlans(context, session.account));

  routes.add('POST /api/follow-up/plans/:id', async ({ params: { id }, body, session: { account } }) => {
    await savePlan(context, account, id, body);
    audit(account.accountId, 'followUpPlanSaved', id, 'done', { name: body.name });
    return { done: true };
  });

  routes.add(
    'POST /api/follow-up/plans/:id/approve',
    async ({ params: { id }, body, session: { account } }) => {
      const version = await approvePlan(context, account, id, body.revision, (requesterIds) => {
        assertSecondPerson(identity, {
          decision: 'followUpPlan',
          approverId: account.accountId,
          requesterIds,
          subject: id,
          ownError: followUpErrors.FOLLOW_UP_OWN_PLAN,
        });
      });
      audit(account.accountId, 'followUpPlanApproved', id, 'done', { planVersion: String(version) });
      return { version };
    },
  );

  routes.add(
    'POST /api/follow-up/plans/:id/enrolling',
    async ({ params: { id }, body, session: { account } }) => {
      await setEnrolling(context, account, id, body.isEnrolling);
      audit(
        account.accountId,
        body.isEnrolling ? 'followUpPlanResumed' : 'followUpPlanPaused',
        id,
        'done',
        {},
      );
      return { done: true };
    },
  );

  routes.add('GET /api/follow-up/settings', () => readFollowUpSettings(context));
  routes.add('POST /api/follow-up/settings', async ({ body, session: { account } }) => {
    const link = { saved: (await readFollowUpSettings(context)).publicUrl, next: body.publicUrl };
    await withWordingApproval(parts, account, link, () => saveFollowUpSettings(context, body, account.name));
    audit(account.accountId, 'followUpSettingsChanged', '', 'done', { followUpUrl: body.publicUrl ?? '' });
    return { done: true };
  });
}

function addEnrolmentRoutes(routes: RouteRegistry, { context }: RouteParts): void {
  const { audit } = context;
  routes.add('POST /api/follow-up/enrolments/search', ({ body, session }) =>
    listEnrolments(context, session.account, body),
  );

  routes.add('GET /api/follow-up/enrolments/:id', async ({ params: { id }, query, session: { account } }) => {
    const { patientRef, contacts } = await viewEnrolment(context, account, id, query.language);
    audit(account.accountId, 'followUpAnswersRead', id, 'done', { patient: patientRef });
    return contacts;
  });

  routes.add('POST /api/follow-up/enrolments/:id/stop', async ({ params: { id }, session: { account } }) => {
    const patient = await stopEnrolment(context, account, id);
    audit(account.accountId, 'followUpStopped', id, 'done', { patient });
    return { done: true };
  });

  routes.add('GET /api/outcomes/follow-up', ({ query }) => readOutcomes(context, [query.from, query.to]));
}

function agentOf({ account }: Session) {
  const scope = callerScopeOf(account);
  return { agent: account.accountId, ...(scope.kind === 'departments' && { departments: [...scope.ids] }) };
}

function addCallRoutes(routes: RouteRegistry, parts: RouteParts): void {
  const { business, audit } = parts.context;
  routes.add('GET /api/follow-up/calls', async ({ session }) => {
    const { task, ...list } = await business('followUpCalls', agentOf(session));
    return { ...list, task: task && { ...task, number: maskNumber(task.number) } };
  });

  routes.add('POST /api/follow-up/calls/next', async ({ session }) => {
    const { id } = await business('takeFollowUpCall', agentOf(session));
    if (id !== null) audit(session.account.accountId, 'followUpCallTaken', id, 'done', {});
    return { id };
  });

  routes.add('POST /api/follow-up/calls/:id/dial', async ({ params: { id }, session }) => {
    const to = await business('dialFollowUpCall', { id, ...agentOf(session) });
    return controlOwnPhone(parts, session, { action: 'dial', to });
  });

  routes.add('POST /api/follow-up/calls/:id/verify', async ({ params: { id }, body, session }) => {
    const { isVerified, patientRef } = await business('verifyFollowUpCall', {
      id,
      ...agentOf(session),
      ...body,
    });
    const outcome = isVerified ? 'done' : 'refused';
    audit(session.account.accountId, 'followUpCallVerified', id, outcome, { patient: patientRef });
    return { isVerified };
  });

  routes.add('POST /api/follow-up/calls/:id/answer', ({ params: { id }, body, session }) =>
    business('answerFollowUpCall', { id, ...agentOf(session), ...body }),
  );

  routes.add('POST /api/follow-up/calls/:id/finish', async ({ params: { id }, body, session }) => {
    const { task } = await business('followUpCalls', agentOf(session));
    const isUnproven =
      body.result === 'declined' &&
      task?.id === id &&
      task.step !== 'question' &&
      (await findCallProof(parts, session.account, task.number)) === undefined;
    if (isUnproven) {
      audit(session.account.accountId, 'followUpDeclined', id, 'refused', { accessProof: 'agentsWord' });
      throw followUpErrors.FOLLOW_UP_NO_CALL();
    }
    await business('finishFollowUpCall', { id, ...agentOf(session), ...body });
    const action = body.result === 'declined' ? 'followUpDeclined' : 'followUpCallFinished';
    audit(session.account.accountId, action, id, 'done', {});
    return { done: true };
  });
}

export function addFollowUpRoutes(routes: RouteRegistry, parts: RouteParts): void {
  addPlanRoutes(routes, parts);
  addEnrolmentRoutes(routes, parts);
  addCallRoutes(routes, parts);
}
