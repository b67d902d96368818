/** Routes and scheduled tasks of the reports. */
import type { FastifyReply } from 'fastify';
import { seesFullNumbers } from '#appliance/business/base/model/actor.js';
import { readContacts, readReport, RollUp, Schedules } from '#appliance/business/workforce/reports/index.js';
import type { Filter, Format, Report } from '#appliance/business/workforce/reports/schemas.js';
import type { Session } from '#web-admin/auth/identity.js';
import { callerScopeOf } from '#appliance/business/base/model/roles.js';
import type { RouteParts, RouteRegistry } from '#web-admin/http/route-registry.js';
import { exportContacts, exportReport, fileNameOf, MEDIA_TYPES } from './export-files.js';
import { createReportMailer } from './report-mailer.js';

const PAGE_CONTACTS = 100;
const ROLL_UP_PAUSE_MS = 20_000;

function getReport(parts: RouteParts, filter: Filter, { account }: Session): Promise<Report> {
  return readReport(parts.context, filter, callerScopeOf(account));
}

function asFile(reply: FastifyReply, name: string, format: Format): FastifyReply {
  return reply.type(MEDIA_TYPES[format]).header('content-disposition', `attachment; filename="${name}"`);
}

export function addReportRoutes(routes: RouteRegistry, parts: RouteParts): void {
  const { context, schedule } = parts;
  const { audit } = context;
  routes.add('GET /api/reports', ({ query, session }) => getReport(parts, query, session));
  routes.add('GET /api/reports/contacts', ({ query: { cursor, ...drill }, session: { account } }) =>
    readContacts(context, drill, account, { cursor, limit: PAGE_CONTACTS }),
  );
  routes.add('POST /api/reports/export', async ({ body, session, reply, job }) => {
    const { format, language, ...filter } = body;
    const report = await getReport(parts, filter, session);
    const file = await exportReport(parts, report, { format, language }, job);
    const name = fileNameOf('report', filter, format);
    audit(session.account.accountId, 'reportExported', name, 'done', {
      reportFilter: JSON.stringify(filter),
    });
    return asFile(reply, name, format).send(file);
  });
  routes.add('POST /api/reports/contacts/export', async ({ body, session: { account }, reply, job }) => {
    const { format, language, ...drill } = body;
    const file = await exportContacts(parts, { ...drill, format, language }, account, job);
    const name = fileNameOf('contacts', drill, format);
    const numbers = seesFullNumbers(account.roles) ? { fullNumbers: 'true' } : {};
    audit(account.accountId, 'reportExported', name, 'done', {
      reportFilter: JSON.stringify(drill),
      ...numbers,
    });
    return asFile(reply, name, format).send(file);
  });

  const mailer = createReportMailer(parts);
  const schedules = new Schedules(context, mailer);
  routes.add('GET /api/report-schedules', async ({ session }) => ({
    schedules: await schedules.list(session.account),
    mailServers: await mailer.listServers(),
  }));
  routes.add('POST /api/report-schedules/:scheduleId', async ({ params, body, session: { account } }) => {
    await schedules.save(account, params.scheduleId, body);
    audit(account.accountId, 'reportScheduled', body.name, 'done', { mailTo: body.to.join(', ') });
    return { done: true };
  });
  routes.add('DELETE /api/report-schedules/:scheduleId', async ({ params, session: { account } }) => {
    const found = await schedules.get(account, params.scheduleId);
    await schedules.remove(found);
    audit(account.accountId, 'reportScheduleDeleted', found.settings.name, 'done', {});
    return { done: true };
  });
  routes.add('POST /api/report-schedules/:scheduleId/send', async ({ params, session: { account } }) => ({
    problem: await schedules.send(await schedules.get(account, params.scheduleId), account.accountId),
  }));

  const rollUp = new RollUp(context);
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
