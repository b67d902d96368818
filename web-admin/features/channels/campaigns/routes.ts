/** Routes for reminders, broadcasts and the agents' call lists. */
import { seesFullNumbers, type Actor } from '#appliance/business/base/model/actor.js';
import {
  controlCampaign,
  createCampaign,
  editCampaign,
  exportRecipients,
  getCampaign,
  listCampaigns,
  listRecipients,
  needsApprovalToStart,
  readCampaign,
  startBroadcast,
  type WithApproval,
} from '#appliance/business/channels/campaigns/index.js';
import { readContactLimit, saveContactLimit } from '#appliance/business/channels/contact-limit/index.js';
import { findSupervisor } from '#appliance/business/patients/access/index.js';
import { readAttendance } from '#appliance/business/channels/attendance/index.js';
import { maskNumber } from '#cluster/base/masks.js';
import type { CallTask } from '#cluster/contracts/campaigns.js';
import { withApproval } from '#web-admin/auth/approvals.js';
import type { Session } from '#web-admin/auth/identity.js';
import { callerScopeOf } from '#appliance/business/base/model/roles.js';
import { panelErrors } from '#web-admin/errors.js';
import type { RouteParts, RouteRegistry } from '#web-admin/http/route-registry.js';
import { findCallProof } from '../../patients/screen-pop/call-access.js';
import { controlOwnPhone } from '../../telephony/agents/phone-routes.js';
import { managersOf } from './model/roles.js';

const PAGE_ROWS = 200;
const AUDITED = {
  start: 'campaignStarted',
  pause: 'campaignPaused',
  resume: 'campaignResumed',
  stop: 'campaignStopped',
} as const;

/** @throws PANEL_NOT_ALLOWED */
function checkManager(account: Actor, kind: string): void {
  const roles = managersOf(kind);
  if (!roles.some((role) => account.roles.includes(role)))
    throw panelErrors.PANEL_NOT_ALLOWED({ roles: roles.join(', ') });
}

function addManagementRoutes(routes: RouteRegistry, { context, identity, workers }: RouteParts): void {
  const { audit, accounts } = context;
  const approvalFor =
    (account: Session['account']): WithApproval =>
    (subject, work) =>
      withApproval(identity, account, { kind: 'campaign', subject }, (approverId) =>
        work(approverId && accounts.nameOf(approverId)),
      );
  const detailOf = ({ roles }: Actor) => (seesFullNumbers(roles) ? { fullNumbers: 'true' } : {});
  routes.add('GET /api/campaigns', ({ session }) => listCampaigns(context, session.account));
  routes.add('GET /api/campaigns/:id', async ({ params, session }) => {
    const campaign = await getCampaign(context, session.account, params.id);
    return { ...campaign, needsApproval: needsApprovalToStart(campaign) };
  });

  routes.add('POST /api/campaigns', async ({ body: { csvBase64, ...settings }, session: { account } }) => {
    checkManager(account, settings.kind);
    const id = await createCampaign(context, account, settings, csvBase64);
    audit(account.accountId, 'campaignCreated', id, 'done', { name: settings.name });
    return { id };
  });

  routes.add('POST /api/campaigns/:id', async ({ params: { id }, body, session: { account } }) => {
    await editCampaign(context, account, id, body, approvalFor(account));
    audit(account.accountId, 'campaignEdited', id, 'done', { name: body.name });
    return { done: true };
  });

  routes.add('POST /api/campaigns/:id/control', async ({ params: { id }, body, session: { account } }) => {
    const campaign = await getCampaign(context, account, id);
    const { settings } = campaign;
    checkManager(account, settings.kind);
    await controlCampaign(context, account, campaign, body.action, approvalFor(account));
    audit(account.accountId, AUDITED[body.action], id, 'done', { name: settings.name });
    return { done: true };
  });

  routes.add('POST /api/campaigns/:id/recipients', async ({ params: { id }, body, session: { account } }) => {
    const entries = await listRecipients(context, account, { limit: PAGE_ROWS, ...body, id });
    audit(account.accountId, 'campaignRecipientsRead', id, 'done', detailOf(account));
    return entries;
  });

  routes.add(
    'GET /api/campaigns/:id/report',
    async ({ params: { id }, session: { account }, reply, job }) => {
      const file = await exportRecipients(context, account, id, workers.sheetWriter('csv', job));
      audit(account.accountId, 'campaignExported', id, 'done', detailOf(account));
      return reply
        .type('text/csv; charset=utf-8')
        .header('content-disposition', 'attachment; filename="delivery-report.csv"')
        .send(file);
    },
  );
}

function addContactLimitRoutes(routes: RouteRegistry, { context }: RouteParts): void {
  routes.add('GET /api/contact-limit', () => readContactLimit(context));
  routes.add('POST /api/contact-limit', async ({ body, session: { account } }) => {
    await saveContactLimit(context, body, account.name);
    context.audit(account.accountId, 'contactLimitChanged', '', 'done', {
      perDay: String(body.perDay),
      perWeek: String(body.perWeek),
    });
    return { done: true };
  });
}

function addCallListRoutes(routes: RouteRegistry, parts: RouteParts): void {
  const { commands, identity } = parts;
  const agentOf = ({ account }: Session) => {
    const scope = callerScopeOf(account);
    return { agent: account.name, ...(scope.kind === 'departments' && { departments: [...scope.ids] }) };
  };
  const shown = (task: CallTask | null): CallTask | null =>
    task && { ...task, number: maskNumber(task.number) };

  routes.add('GET /api/call-lists', async ({ session }) => {
    const { lists, task } = await commands.ask('business', 'callLists', agentOf(session));
    return { lists, task: shown(task) };
  });

  routes.add('POST /api/call-lists/:id/next', async ({ params: { id }, session }) => {
    const { task } = await commands.ask('business', 'takeCallTask', { id, ...agentOf(session) });
    if (task !== null)
      identity.audit(session.account.accountId, 'callTaskTaken', task.id, 'done', {
        name: task.campaignName,
      });
    return { task: shown(task) };
  });

  routes.add('POST /api/call-tasks/:id/call', async ({ params: { id }, session }) => {
    const to = await commands.ask('business', 'dialCallTask', { id, ...agentOf(session) });
    return controlOwnPhone(parts, session, { action: 'dial', to });
  });

  routes.add('POST /api/call-tasks/:id/result', async ({ params: { id }, body, session }) => {
    const agent = agentOf(session);
    const task = body.result === undefined ? null : (await commands.ask('business', 'callLists', agent)).task;
    const callId = task?.id === id ? await findCallProof(parts, session.account, task.number) : undefined;
    const supervisor = findSupervisor(parts.context, session.account, task?.departmentId);
    const { isAgentsWord } = await commands.ask('business', 'finishCallTask', {
      id,
      ...agent,
      ...body,
      ...(callId && { callId }),
      ...(supervisor && { supervisor }),
    });
    if (body.result !== undefined)
      identity.audit(session.account.accountId, 'callTaskFinished', id, 'done', {
        campaignResult: body.result,
        ...(isAgentsWord && { accessProof: 'agentsWord' }),
      });
    return { done: true, isAgentsWord };
  });
}

export async function isDraftBroadcast({ context }: RouteParts, id: string): Promise<boolean> {
  const { state, settings } = await readCampaign(context, id);
  return state === 'draft' && settings.kind === 'broadcast';
}

export async function startApprovedBroadcast(
  { context }: RouteParts,
  id: string,
  requesterId: string,
  approverId: string,
): Promise<void> {
  const requester = context.accounts.findAccount(requesterId);
  if (requester === undefined) throw panelErrors.PANEL_REQUESTER_CHANGED();
  await startBroadcast(context, requester, id, context.accounts.nameOf(approverId));
}

export function addCampaignRoutes(routes: RouteRegistry, parts: RouteParts): void {
  addManagementRoutes(routes, parts);
  addContactLimitRoutes(routes, parts);
  addCallListRoutes(routes, parts);
  routes.add('GET /api/outcomes/no-shows', ({ query }) =>
    readAttendance(parts.context, [query.from, query.to]),
  );
}
