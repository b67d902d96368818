/** Routes and scheduled tasks of the reports. */
import type { FastifyReply } from 'fastify';
import { Readable } from 'node:stream';
import { checkDepartment, seesFullNumbers } from '#appliance/business/base/model/actor.js';
import { badField, requestErrors } from '#cluster/base/request-errors.js';
import type { Session } from '#web-admin/auth/identity.js';
import { callerScopeOf } from '#appliance/business/base/model/roles.js';
import type { RouteParts, RouteRegistry } from '#web-admin/http/route-registry.js';
import { MAIL_SERVER_FIX, type Filter, type Format, type Report, type Schedule } from './api.js';
import { ensureDemoHistory } from './demo-history.js';
import { exportContacts, exportReport, fileNameOf, MEDIA_TYPES, wordsOf } from './export-files.js';
import { checkFilter } from './filter.js';
import { readContacts } from './read-contacts.js';
import { readReport } from './read-report.js';
import { RollUp } from './roll-up.js';
import { Schedules } from './schedules.js';

const PAGE_CONTACTS = 100;
const SCHEDULES_MAX = 100;
/** The first report of a demo site waits this long for its history. The page asks again for the rest. */
const DEMO_WAIT_MS = 4000;

async function getReport(parts: RouteParts, filter: Filter, { account }: Session): Promise<Report> {
  const scope = callerScopeOf(account);
  checkFilter(filter, scope);
  const isComplete =
    parts.identity.options.hasDemoLogin !== true ||
    (await Promise.race([
      ensureDemoHistory(parts).then(() => true),
      parts.clock.sleep(DEMO_WAIT_MS).then(() => false),
    ]));
  const report = await readReport(parts, filter, scope);
  return isComplete ? report : { ...report, isCatchingUp: true };
}

function asFile(reply: FastifyReply, name: string, format: Format): FastifyReply {
  return reply.type(MEDIA_TYPES[format]).header('content-disposition', `attachment; filename="${name}"`);
}

function addReadRoutes(routes: RouteRegistry, parts: RouteParts): void {
  const { identity } = parts;
  routes.add('GET /api/reports', ({ query, session }) => getReport(parts, query, session));
  routes.add('GET /api/reports/contacts', ({ query: { cursor, ...drill }, session: { account } }) => {
    checkFilter(drill, callerScopeOf(account));
    return readContacts(parts, drill, account, { cursor, limit: PAGE_CONTACTS });
  });
  routes.add(
    'POST /api/reports/export',
    async ({ body: { format, language, ...filter }, session, reply }) => {
      const file = await exportReport(
        parts,
        await getReport(parts, filter, session),
        format,
        wordsOf(parts, language),
      );
      const name = fileNameOf('report', filter, format);
      identity.audit(session.account.accountId, 'reportExported', name, 'done', {
        reportFilter: JSON.stringify(filter),
      });
      return asFile(reply, name, format).send(file);
    },
  );
  routes.add('POST /api/reports/contacts/export', async ({ body, session: { account }, reply }) => {
    const { format, language, ...drill } = body;
    checkFilter(drill, callerScopeOf(account));
    const chunks = await exportContacts(parts, drill, account, format, wordsOf(parts, language));
    const name = fileNameOf('contacts', drill, format);
    const numbers = seesFullNumbers(account.roles) ? { fullNumbers: 'true' } : {};
    identity.audit(account.accountId, 'reportExported', name, 'done', {
      reportFilter: JSON.stringify(drill),
      ...numbers,
    });
    return asFile(reply, name, format).send(Readable.from(chunks, { objectMode: false }));
  });
}

function addScheduleRoutes(routes: RouteRegistry, parts: RouteParts, schedules: Schedules): void {
  const { identity, alerts } = parts;
  const mayManage = ({ account }: Session, { accountId }: Schedule): boolean =>
    accountId === account.accountId || callerScopeOf(account).kind === 'all';
  const notFound = (id: string): Error => requestErrors.PANEL_NOT_FOUND({ what: 'scheduled report', id });
  const getSchedule = async (session: Session, scheduleId: string): Promise<Schedule> => {
    const schedule = (await schedules.list()).find((one) => one.scheduleId === scheduleId);
    if (schedule === undefined || !mayManage(session, schedule)) throw notFound(scheduleId);
    return schedule;
  };
  const listMailServers = async (): Promise<readonly { id: string; name: string }[]> => {
    await alerts.channels.refresh();
    return alerts.channels.all.flatMap(({ channelId: id, name, kind }) =>
      kind === 'email' ? { id, name } : [],
    );
  };
  routes.add('GET /api/report-schedules', async ({ session }) => ({
    schedules: (await schedules.list()).filter((one) => mayManage(session, one)),
    mailServers: await listMailServers(),
  }));
  routes.add('POST /api/report-schedules/:scheduleId', async ({ params: { scheduleId }, body, session }) => {
    const { account } = session;
    const all = await schedules.list();
    const before = all.find((one) => one.scheduleId === scheduleId);
    if (before !== undefined && !mayManage(session, before)) throw notFound(scheduleId);
    if (before === undefined && all.length >= SCHEDULES_MAX)
      throw badField('name', 'is not valid', 'Delete a schedule first: a site can have at most 100.');
    checkDepartment(body.department, callerScopeOf(account));
    if (!(await listMailServers()).some(({ id }) => id === body.mailServerId))
      throw badField('mailServerId', 'is not valid', MAIL_SERVER_FIX);
    await schedules.save(scheduleId, account.accountId, body);
    identity.audit(account.accountId, 'reportScheduled', body.name, 'done', { mailTo: body.to.join(', ') });
    return { done: true };
  });
  routes.add('DELETE /api/report-schedules/:scheduleId', async ({ params, session }) => {
    const { scheduleId, settings } = await getSchedule(session, params.scheduleId);
    await schedules.remove(scheduleId);
    identity.audit(session.account.accountId, 'reportScheduleDeleted', settings.name, 'done', {});
    return { done: true };
  });
  routes.add('POST /api/report-schedules/:scheduleId/send', async ({ params, session }) => ({
    problem: await schedules.send(await getSchedule(session, params.scheduleId), session.account.accountId),
  }));
}

const ROLL_UP_PAUSE_MS = 20_000;

export function addReportRoutes(routes: RouteRegistry, parts: RouteParts): void {
  const { schedule } = parts;
  const [rollUp, schedules] = [new RollUp(parts), new Schedules(parts)];
  addReadRoutes(routes, parts);
  addScheduleRoutes(routes, parts, schedules);
  schedule({
    name: 'report-roll-up',
    scope: 'site',
    topics: ['report_periods'],
    pauseMs: ROLL_UP_PAUSE_MS,
    run: () => rollUp.run(),
  });
  schedule({
    name: 'report-mail',
    scope: 'site',
    topics: ['report_schedules'],
    run: () => schedules.sendDue(() => rollUp.run()),
  });
}
