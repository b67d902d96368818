/** API contract for reports, their exports and their schedules. */
import Type from 'typebox';
import { frozen, nullable, strict, text } from '#appliance/business/base/schemas.js';
import { reportHints } from '#appliance/business/workforce/reports/model/hints.js';
import {
  ContactView,
  DRILL,
  FILTER,
  Filter,
  format,
  language,
  ProblemView,
  ReportView,
  ScheduleInput,
  ScheduleView,
} from '#appliance/business/workforce/reports/schemas.js';
import { Done, type Endpoint } from '#web-admin/http/endpoint.js';
import { REPORT_READERS } from '#appliance/business/workforce/reports/model/roles.js';
import { hints } from './messages.js';

const READERS_AND_API_CLIENTS = [...REPORT_READERS, 'integration'] as const;
const ofSchedule = Type.Object({ scheduleId: text(64, hints.schedule.en) }, strict);
const file = { response: Type.String(), produces: 'application/octet-stream' } as const;

export const REPORTS_API = {
  'GET /api/reports': {
    summary: "Get the report of a period, limited to the account's departments",
    access: READERS_AND_API_CLIENTS,
    query: Filter,
    response: frozen(ReportView),
  },
  'GET /api/reports/contacts': {
    summary: 'List the contacts behind a figure, newest first',
    access: READERS_AND_API_CLIENTS,
    query: Type.Object({ ...DRILL, cursor: Type.Optional(text(400, reportHints.cursor.en)) }, strict),
    response: frozen(Type.Object({ contacts: Type.Array(ContactView), cursor: nullable(Type.String()) })),
  },
  'POST /api/reports/export': {
    summary: 'Export a report',
    isJob: true,
    access: READERS_AND_API_CLIENTS,
    body: Type.Object({ ...FILTER, format, language }, strict),
    ...file,
  },
  'POST /api/reports/contacts/export': {
    summary: 'Export the contacts behind a figure',
    isJob: true,
    access: READERS_AND_API_CLIENTS,
    body: Type.Object(
      { ...DRILL, format: Type.Enum(['xlsx', 'csv'], { description: hints.tableFormat.en }), language },
      strict,
    ),
    ...file,
  },
  'GET /api/report-schedules': {
    summary: 'List the scheduled reports that the account may manage, and the mail servers',
    access: REPORT_READERS,
    response: frozen(
      Type.Object({
        schedules: Type.Array(ScheduleView),
        mailServers: Type.Array(Type.Object({ id: Type.String(), name: Type.String() })),
      }),
    ),
  },
  'POST /api/report-schedules/:scheduleId': {
    summary: 'Create a scheduled report under an ID of your choice, or change one and become its owner',
    access: REPORT_READERS,
    params: ofSchedule,
    body: ScheduleInput,
    response: Done,
  },
  'DELETE /api/report-schedules/:scheduleId': {
    summary: 'Delete a scheduled report',
    access: REPORT_READERS,
    params: ofSchedule,
    response: Done,
  },
  'POST /api/report-schedules/:scheduleId/send': {
    summary: 'Send the latest edition of a scheduled report now',
    access: REPORT_READERS,
    params: ofSchedule,
    response: Type.Object({ problem: nullable(ProblemView) }),
  },
} as const satisfies Record<string, Endpoint>;

declare module '#web-admin/http/contract.js' {
  interface Contract extends Readonly<typeof REPORTS_API> {}
}
