/** Routes and scheduled tasks of the reports. */
import type { FastifyReply } from 'fastify';
import Type from 'typebox';
import { seesFullNumbers } from '#appliance/business/base/model/actor.js';
import { callerScopeOf, membershipsOf } from '#appliance/business/base/model/roles.js';
import { frozen, nullable, strict, text } from '#appliance/business/base/schemas.js';
import { readContacts, readReport, RollUp, Schedules } from '#appliance/business/workforce/reports/index.js';
import { reportHints } from '#appliance/business/workforce/reports/model/hints.js';
import { REPORT_READERS } from '#appliance/business/workforce/reports/model/roles.js';
import {
  ContactView,
  DRILL,
  Filter,
  FILTER,
  format,
  language,
  ProblemView,
  ReportView,
  ScheduleInput,
  ScheduleView,
  type Format,
  type Report,
} from '#appliance/business/workforce/reports/schemas.js';
import type { Session } from '#web-admin/auth/identity.js';
import { routeWith } from '#web-admin/http/route.js';
import { exportContacts, exportReport, fileNameOf, MEDIA_TYPES } from './export-files.js';
import type { Parts } from './feature.js';
import { hints } from './messages.js';
import { createReportMailer } from './report-mailer.js';
import { ContactsExport } from './schemas.js';

const PAGE_CONTACTS = 100;
const ROLL_UP_PAUSE_MS = 20_000;

const READERS_AND_API_CLIENTS = [...REPORT_READERS, 'integration'] as const;
const ofSchedule = Type.Object({ scheduleId: text(64, hints.schedule.en) }, strict);
const file = { response: Type.String(), produces: 'application/octet-stream' } as const;

function getReport(parts: Parts, filter: Filter, { account }: Session): Promise<Report> {
  return readReport(parts.context, filter, callerScopeOf(account), membershipsOf(account));
}

function asFile(reply: FastifyReply, name: string, format: Format): FastifyReply {
  return reply.type(MEDIA_TYPES[format]).header('content-disposition', `attachment; filename="${name}"`);
}

export function setUp(parts: Parts) {
  const { context, schedule } = parts;
  const mailer = createReportMailer(parts);
  const schedules = new Schedules(context, mailer);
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
  return { schedules, mailer };
}

const route = routeWith<Parts, ReturnType<typeof setUp>>();

export const routes = {
  'GET /api/reports': route({
    summary: "Get the report of a period, limited to the account's departments",
    access: READERS_AND_API_CLIENTS,
    query: Filter,
    response: frozen(ReportView),
    handle: ({ parts, session, query }) => getReport(parts, query, session),
  }),
  'GET /api/reports/contacts': route({
    summary: 'List the contacts behind a figure, newest first',
    access: READERS_AND_API_CLIENTS,
    query: Type.Object({ ...DRILL, cursor: Type.Optional(text(400, reportHints.cursor.en)) }, strict),
    response: frozen(Type.Object({ contacts: Type.Array(ContactView), cursor: nullable(Type.String()) })),
    handle: ({ context, account, query: { cursor, ...drill } }) =>
      readContacts(context, drill, account, { cursor, limit: PAGE_CONTACTS }),
  }),
  'POST /api/reports/export': route({
    summary: 'Export a report',
    isJob: true,
    access: READERS_AND_API_CLIENTS,
    body: Type.Object({ ...FILTER, format, language }, strict),
    ...file,
    async handle({ parts, session, body, reply, job, audit }) {
      const { format, language, ...filter } = body;
      const report = await getReport(parts, filter, session);
      const file = await exportReport(parts, report, { format, language }, job);
      const name = fileNameOf('report', filter, format);
      audit('reportExported', name, { reportFilter: JSON.stringify(filter) });
      return asFile(reply, name, format).send(file);
    },
  }),
  'POST /api/reports/contacts/export': route({
    summary: 'Export the contacts behind a figure',
    isJob: true,
    access: READERS_AND_API_CLIENTS,
    body: ContactsExport,
    ...file,
    async handle({ parts, account, body, reply, job, audit }) {
      const { format, language, ...drill } = body;
      const file = await exportContacts(parts, { ...drill, format, language }, account, job);
      const name = fileNameOf('contacts', drill, format);
      const numbers = seesFullNumbers(account.roles) ? { fullNumbers: 'true' } : {};
      audit('reportExported', name, { reportFilter: JSON.stringify(drill), ...numbers });
      return asFile(reply, name, format).send(file);
    },
  }),
  'GET /api/report-schedules': route({
    summary: 'List the scheduled reports that the account may manage, and the mail servers',
    access: REPORT_READERS,
    response: frozen(
      Type.Object({
        schedules: Type.Array(ScheduleView),
        mailServers: Type.Array(Type.Object({ id: Type.String(), name: Type.String() })),
      }),
    ),
    handle: async ({ schedules, mailer, account }) => ({
      schedules: await schedules.list(account),
      mailServers: await mailer.listServers(),
    }),
  }),
  'POST /api/report-schedules/:scheduleId': route({
    summary: 'Create a scheduled report under an ID of your choice, or change one and become its owner',
    access: REPORT_READERS,
    params: ofSchedule,
    body: ScheduleInput,
    revision: async ({ schedules, account, params }) =>
      (await schedules.list(account)).find(({ scheduleId }) => scheduleId === params.scheduleId)?.revision ??
      '',
    async handle({ schedules, account, params, body, audit }) {
      await schedules.save(account, params.scheduleId, body);
      audit('reportScheduled', body.name, { mailTo: body.to.join(', ') });
    },
  }),
  'DELETE /api/report-schedules/:scheduleId': route({
    summary: 'Delete a scheduled report',
    access: REPORT_READERS,
    params: ofSchedule,
    async handle({ schedules, account, params, audit }) {
      const found = await schedules.get(account, params.scheduleId);
      await schedules.remove(found);
      audit('reportScheduleDeleted', found.settings.name);
    },
  }),
  'POST /api/report-schedules/:scheduleId/send': route({
    summary: 'Send the latest edition of a scheduled report now',
    access: REPORT_READERS,
    params: ofSchedule,
    response: Type.Object({ problem: nullable(ProblemView) }),
    handle: async ({ schedules, account, params }) => ({
      problem: await schedules.send(await schedules.get(account, params.scheduleId), account.accountId),
    }),
  }),
};

declare module '#web-admin/http/contract.js' {
  interface Contract extends Readonly<typeof routes> {}
}
