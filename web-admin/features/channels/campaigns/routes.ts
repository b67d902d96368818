/** Routes for reminders, broadcasts and the agents' call lists. */
import Type from 'typebox';
import { buffer } from 'node:stream/consumers';
import { checkDepartment, seesFullNumbers } from '#appliance/business/base/model/actor.js';
import { decodeText } from '#cluster/base/decode-text.js';
import { maskNumber } from '#cluster/base/masks.js';
import { requestErrors } from '#cluster/base/request-errors.js';
import type {
  CallTask,
  CampaignDetail,
  CampaignProgress,
  RecipientEntry,
} from '#cluster/contracts/campaigns.js';
import { readCsv } from '#cluster/tabular/read-csv.js';
import { openSheet, timeCell, type Column, type Pages } from '#cluster/tabular/sheet.js';
import { writeCsv } from '#cluster/tabular/write-csv.js';
import { LIST_COLUMNS } from '#firmware-config/schema/campaign-states.js';
import type { Session } from '#web-admin/auth/identity.js';
import { callerScopeOf, isInScope } from '#appliance/business/base/model/roles.js';
import { panelErrors } from '#web-admin/errors.js';
import type { RouteParts, RouteRegistry } from '#web-admin/http/route-registry.js';
import { controlOwnPhone } from '../../telephony/agents/phone-routes.js';
import { managersOf } from './model/roles.js';

const LIST_ROWS_MAX = 10_000;
const PAGE_ROWS = 200;
const REPORT_ROWS = { page: 2000, max: 100_000 };
const REPORT_CUT =
  '已达导出上限，更早的记录未导出。 Export limit reached; earlier recipients are not included.';
const AUDITED = {
  start: 'campaignStarted',
  pause: 'campaignPaused',
  resume: 'campaignResumed',
  stop: 'campaignStopped',
} as const;

/** The business process checks the cells, because it knows the number plan. */
const ListRow = Type.Object({
  ...Object.fromEntries(LIST_COLUMNS.map((column) => [column, Type.Optional(Type.String())])),
  number: Type.String(),
});

/** @returns The lines that could be split into cells, and the problems of the others. */
async function readRows(csvBase64: string) {
  const csv = decodeText(Buffer.from(csvBase64, 'base64'));
  const { rows, problems } = await readCsv(csv, ListRow, LIST_ROWS_MAX);
  return {
    rows: rows.map(({ line, value }) => {
      const cells: Readonly<Record<string, string>> = value;
      return { line, cells: LIST_COLUMNS.map((column) => cells[column] ?? '') };
    }),
    problems,
  };
}

/** @throws PANEL_NOT_ALLOWED */
function checkManager({ account }: Session, kind: string): void {
  const roles = managersOf(kind);
  if (!roles.some((role) => account.roles.includes(role)))
    throw panelErrors.PANEL_NOT_ALLOWED({ roles: roles.join(', ') });
}

/** A campaign without a department belongs to the whole hospital. */
function isVisible({ account }: Session, { settings: { departmentId } }: CampaignProgress): boolean {
  return departmentId === undefined || isInScope(callerScopeOf(account), departmentId);
}

/** @throws PANEL_NOT_FOUND for another department's campaign. */
async function getCampaign({ commands }: RouteParts, session: Session, id: string): Promise<CampaignDetail> {
  const campaign = await commands.ask('business', 'campaign', { id });
  if (!isVisible(session, campaign)) throw requestErrors.PANEL_NOT_FOUND({ what: 'campaign', id });
  return campaign;
}

function masked(entries: readonly RecipientEntry[], { account }: Session): readonly RecipientEntry[] {
  if (seesFullNumbers(account.roles)) return entries;
  return entries.map((one) => ({
    ...one,
    number: maskNumber(one.number),
    name: one.name.replace(/^(.).*$/su, '$1**'),
  }));
}

function addManagementRoutes(routes: RouteRegistry, parts: RouteParts): void {
  const { commands, identity } = parts;
  routes.add('GET /api/campaigns', async ({ session }) =>
    (await commands.ask('business', 'campaigns')).campaigns.filter((one) => isVisible(session, one)),
  );
  routes.add('GET /api/campaigns/:id', ({ params, session }) => getCampaign(parts, session, params.id));

  routes.add('POST /api/campaigns', async ({ body: { csvBase64, ...settings }, session }) => {
    const { accountId, name: by } = session.account;
    checkManager(session, settings.kind);
    checkDepartment(settings.departmentId, callerScopeOf(session.account), 'departmentId');
    const list = csvBase64 === undefined ? {} : await readRows(csvBase64);
    const { id } = await commands.ask('business', 'createCampaign', { settings, ...list, by });
    identity.audit(accountId, 'campaignCreated', id, 'done', { name: settings.name });
    return { id };
  });

  routes.add('POST /api/campaigns/:id', async ({ params: { id }, body: settings, session }) => {
    const { account } = session;
    await getCampaign(parts, session, id);
    checkDepartment(settings.departmentId, callerScopeOf(account), 'departmentId');
    await commands.ask('business', 'editCampaign', { id, settings });
    identity.audit(account.accountId, 'campaignEdited', id, 'done', { name: settings.name });
    return { done: true };
  });

  routes.add('POST /api/campaigns/:id/control', async ({ params: { id }, body: { action }, session }) => {
    const { settings } = await getCampaign(parts, session, id);
    checkManager(session, settings.kind);
    await commands.ask('business', 'controlCampaign', { id, action });
    identity.audit(session.account.accountId, AUDITED[action], id, 'done', { name: settings.name });
    return { done: true };
  });
}

function reportColumns(zone: string): readonly Column<RecipientEntry>[] {
  return [
    ['Number', ({ number }) => number],
    ['Name', ({ name }) => name],
    ['Appointment', ({ appointmentWallMs }) => timeCell(appointmentWallMs, zone)],
    ['Channel', ({ channel }) => channel],
    ['State', ({ state }) => state],
    ['Result', ({ result }) => result],
    ['Detail', ({ problem }) => problem],
    ['Attempts', ({ attempts }) => [attempts, 'count']],
    ['Agent', ({ agent }) => agent],
    ['HIS write', ({ writeState }) => writeState],
    ['Changed', ({ changedWallMs }) => timeCell(changedWallMs, zone)],
  ];
}

async function* readRecipients(
  { commands }: RouteParts,
  session: Session,
  id: string,
): Pages<RecipientEntry> {
  let beforePosition = Number.MAX_SAFE_INTEGER;
  for (let count = 0; count < REPORT_ROWS.max; count += REPORT_ROWS.page) {
    const filter = { id, beforePosition, limit: REPORT_ROWS.page };
    const { entries } = await commands.ask('business', 'campaignRecipients', filter);
    yield masked(entries, session);
    const last = entries[REPORT_ROWS.page - 1];
    if (last === undefined) return;
    beforePosition = last.position;
  }
  yield REPORT_CUT;
}

function addReportRoutes(routes: RouteRegistry, parts: RouteParts): void {
  const { commands, identity, settings } = parts;
  const detailOf = ({ account }: Session) => (seesFullNumbers(account.roles) ? { fullNumbers: 'true' } : {});

  routes.add('POST /api/campaigns/:id/recipients', async ({ params: { id }, body, session }) => {
    await getCampaign(parts, session, id);
    const { entries } = await commands.ask('business', 'campaignRecipients', {
      ...body,
      id,
      limit: PAGE_ROWS,
    });
    identity.audit(session.account.accountId, 'campaignRecipientsRead', id, 'done', detailOf(session));
    return masked(entries, session);
  });

  routes.add('GET /api/campaigns/:id/report', async ({ params: { id }, session, reply }) => {
    await getCampaign(parts, session, id);
    const pages = readRecipients(parts, session, id);
    const file = await buffer(writeCsv([await openSheet('Recipients', reportColumns(settings.zone), pages)]));
    identity.audit(session.account.accountId, 'campaignExported', id, 'done', detailOf(session));
    return reply
      .type('text/csv; charset=utf-8')
      .header('content-disposition', 'attachment; filename="delivery-report.csv"')
      .send(file);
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
    await commands.ask('business', 'finishCallTask', { id, ...agentOf(session), ...body });
    if (body.result !== undefined)
      identity.audit(session.account.accountId, 'callTaskFinished', id, 'done', {
        campaignResult: body.result,
      });
    return { done: true };
  });
}

export async function isDraftBroadcast({ commands }: RouteParts, id: string): Promise<boolean> {
  const { state, settings } = await commands.ask('business', 'campaign', { id });
  return state === 'draft' && settings.kind === 'broadcast';
}

export function startBroadcast(
  { commands, identity }: RouteParts,
  id: string,
  _requesterId: string,
  approverId: string,
): Promise<unknown> {
  const approvedBy = identity.options.cache.nameOf(approverId);
  return commands.ask('business', 'controlCampaign', { id, action: 'start', approvedBy });
}

export function addCampaignRoutes(routes: RouteRegistry, parts: RouteParts): void {
  addManagementRoutes(routes, parts);
  addReportRoutes(routes, parts);
  addCallListRoutes(routes, parts);
}
