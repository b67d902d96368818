/** API contract for reports, their exports and their schedules. */
import Type, { type Static, type TNumber, type TObject } from 'typebox';
import { DEPARTMENT_FIX } from '#appliance/business/base/model/actor.js';
import { frozen, nullable, strict, text, type Frozen } from '#appliance/business/base/schemas.js';
import { Done, type Endpoint } from '#web-admin/http/endpoint.js';
import { COUNT_NAMES, MEASURES, WAIT_CLASSES } from './model/measures.js';
import { AGENT_TIMES, type Figures } from './model/metrics.js';
import { REPORT_READERS } from './model/roles.js';
import { FREQUENCIES } from './model/schedule-times.js';
import { CHANNELS, SEGMENT_KINDS } from './model/segment.js';

export const DAY_FIX = 'Enter an existing date in the form 2026-12-24.';
export const MAIL_SERVER_FIX =
  'Choose a mail server. An operator adds one as an e-mail channel under Alerts.';
export const CURSOR_FIX = 'Send the cursor of the previous page.';

const day = Type.String({ pattern: '^2\\d{3}-\\d\\d-\\d\\d$', description: DAY_FIX });
const hour = Type.Integer({ minimum: 0, maximum: 23, description: 'Choose an hour from 0 to 23.' });
const language = Type.Enum(['zh', 'en'], { description: 'Choose the language of the report.' });
const format = Type.Enum(['xlsx', 'csv', 'pdf'], { description: 'Choose xlsx, csv or pdf.' });
export type Format = Static<typeof format>;

const SELECTION = {
  department: Type.Optional(text(64, DEPARTMENT_FIX)),
  agent: Type.Optional(text(64, 'Choose an agent.')),
  channel: Type.Optional(Type.Enum([...CHANNELS], { description: 'Choose voice, chat or sms.' })),
};

/** Whole days in the hospital's time zone, inclusive. */
const FILTER = { first: day, last: day, ...SELECTION };
const Filter = Type.Object(FILTER, strict);
export type Filter = Static<typeof Filter>;

const label = Type.Optional(text(64, 'Enter an ID from the report.', 0));

/** The conditions of a drill-down, all of which must hold. */
const DRILL = {
  ...FILTER,
  count: Type.Optional(
    Type.Enum([...COUNT_NAMES], { description: 'Choose a count of the report, such as offered.' }),
  ),
  enquiry: label,
  disposition: label,
  trunk: label,
  wait: Type.Optional(
    Type.Integer({
      minimum: 0,
      maximum: WAIT_CLASSES.length - 1,
      description: 'Enter a waiting-time class from 0 to 6.',
    }),
  ),
  weekday: Type.Optional(
    Type.Integer({ minimum: 0, maximum: 6, description: 'Enter a weekday from 0 (Monday) to 6.' }),
  ),
  hour: Type.Optional(hour),
};
export type Drill = Static<TObject<typeof DRILL>>;

const figureFields = Object.fromEntries([...MEASURES, ...AGENT_TIMES].map((name) => [name, Type.Number()]));
const FiguresView = Type.Object(figureFields as Record<keyof Figures, TNumber>, {
  description: 'Counts and sums. docs/agent/reports.md defines the metrics that are derived from them.',
});
const breakdown = (description: string) =>
  Type.Array(Type.Object({ id: Type.String(), figures: FiguresView }), { description });
const distribution = (description: string) =>
  Type.Array(Type.Object({ id: Type.String(), contacts: Type.Integer() }), { description });

const ReportView = Type.Object({
  filter: Filter,
  totals: FiguresView,
  trend: breakdown('One row for each day, or for each hour of a single day.'),
  departments: breakdown('The ID is empty for contacts without a department.'),
  agents: breakdown('By agent ID.'),
  channels: breakdown('The ID is empty for tickets that were entered by hand.'),
  waits: distribution('Offered contacts by waiting-time class.'),
  enquiries: distribution('By keyword rule. The ID is empty for unclassified contacts.'),
  dispositions: distribution('By disposition code. The ID is empty if none was entered.'),
  heatMap: Type.Array(Type.Array(Type.Integer()), {
    description: 'Offered contacts by weekday from Monday, and hour.',
  }),
  trunks: Type.Array(
    Type.Object({
      id: Type.String(),
      calls: Type.Integer(),
      busyMs: Type.Number(),
      peak: Type.Integer({ description: 'Most simultaneous calls.' }),
      channels: nullable(Type.Integer()),
    }),
    { description: 'For the whole hospital.' },
  ),
  isCatchingUp: Type.Boolean({ description: 'Records of the period are still being rolled up.' }),
});
export type Report = Frozen<Static<typeof ReportView>>;

const ContactView = Type.Object({
  wallMs: Type.Number(),
  contactId: Type.String(),
  kind: Type.Enum([...SEGMENT_KINDS]),
  part: Type.Integer(),
  channel: Type.String(),
  number: Type.String({
    description: "The external party's number, masked according to the account's roles.",
  }),
  department: Type.String(),
  agent: Type.String(),
  outcome: Type.String(),
  waitMs: nullable(Type.Number()),
  talkMs: nullable(Type.Number()),
  wrapUpMs: nullable(Type.Number()),
  transferredTo: nullable(Type.String()),
  enquiry: nullable(Type.String()),
  disposition: nullable(Type.String()),
  mos: nullable(Type.Number()),
  score: nullable(Type.Number()),
  isResponseInTime: nullable(Type.Boolean()),
  isResolutionInTime: nullable(Type.Boolean()),
  isDemo: Type.Boolean(),
});
export type Contact = Frozen<Static<typeof ContactView>>;

const RECIPIENTS_FIX = 'Enter 1 to 20 e-mail addresses.';
const ScheduleInput = Type.Object(
  {
    name: Type.String({
      pattern: '^ *\\S[^\\r\\n]*$',
      maxLength: 60,
      description: 'Enter a name of at most 60 characters, on one line.',
    }),
    frequency: Type.Enum([...FREQUENCIES], { description: 'Choose daily, weekly or monthly.' }),
    hour,
    format,
    language,
    mailServerId: text(64, MAIL_SERVER_FIX),
    to: Type.Array(
      Type.String({ pattern: '^[\\w.+=-]+@[A-Za-z0-9.-]+$', maxLength: 200, description: RECIPIENTS_FIX }),
      { minItems: 1, maxItems: 20, description: RECIPIENTS_FIX },
    ),
    ...SELECTION,
  },
  strict,
);
export type ScheduleInput = Frozen<Static<typeof ScheduleInput>>;

/** `kind` has a text `alertProblem.<kind>` or `reportProblem.<kind>`. */
const ProblemView = Type.Object({ kind: Type.String(), detail: Type.String() });
export type SendProblem = Static<typeof ProblemView>;

const ScheduleView = Type.Object({
  scheduleId: Type.String(),
  accountId: Type.String({ description: 'The account whose departments the report covers.' }),
  owner: Type.String(),
  settings: ScheduleInput,
  dueWallMs: Type.Number(),
  sentWallMs: nullable(Type.Number()),
  problem: nullable(ProblemView),
});
export type Schedule = Frozen<Static<typeof ScheduleView>>;

const READERS_AND_API_CLIENTS = [...REPORT_READERS, 'integration'] as const;
const ofSchedule = Type.Object({ scheduleId: text(64, 'Choose a schedule from the list.') }, strict);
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
    query: Type.Object({ ...DRILL, cursor: Type.Optional(text(400, CURSOR_FIX)) }, strict),
    response: frozen(Type.Object({ contacts: Type.Array(ContactView), cursor: nullable(Type.String()) })),
  },
  'POST /api/reports/export': {
    summary: 'Export a report',
    access: READERS_AND_API_CLIENTS,
    body: Type.Object({ ...FILTER, format, language }, strict),
    ...file,
  },
  'POST /api/reports/contacts/export': {
    summary: 'Export the contacts behind a figure',
    access: READERS_AND_API_CLIENTS,
    body: Type.Object(
      { ...DRILL, format: Type.Enum(['xlsx', 'csv'], { description: 'Choose xlsx or csv.' }), language },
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
