/** The requests and views of reports and their schedules. */
import Type, { type Static, type TNumber, type TObject } from 'typebox';
import { requestHints } from '#cluster/base/request-hints.js';
import { nullable, strict, text, type Frozen } from '../../base/schemas.js';
import { COUNT_NAMES, MEASURES, WAIT_CLASSES } from './model/measures.js';
import { AGENT_TIMES, type Figures } from './model/metrics.js';
import { FREQUENCIES } from './model/schedule-times.js';
import { CHANNELS, SEGMENT_KINDS } from './model/segment.js';
import { reportHints } from './model/hints.js';

const day = Type.String({ pattern: '^2\\d{3}-\\d\\d-\\d\\d$', description: reportHints.existingDate.en });
const hour = Type.Integer({ minimum: 0, maximum: 23, description: reportHints.hour.en });
export const language = Type.Enum(['zh', 'en'], { description: reportHints.language.en });
export const format = Type.Enum(['xlsx', 'csv', 'pdf'], { description: reportHints.exportFormat.en });
export type Format = Static<typeof format>;

const SELECTION = {
  department: Type.Optional(text(64, requestHints.ownDepartment.en)),
  agent: Type.Optional(text(64, reportHints.agent.en)),
  channel: Type.Optional(Type.Enum([...CHANNELS], { description: reportHints.channel.en })),
};

/** Whole days in the hospital's time zone, inclusive. */
export const FILTER = { first: day, last: day, ...SELECTION };
export const Filter = Type.Object(FILTER, strict);
export type Filter = Static<typeof Filter>;

const label = Type.Optional(text(64, reportHints.reportId.en, 0));

/** The conditions of a drill-down, all of which must hold. */
export const DRILL = {
  ...FILTER,
  count: Type.Optional(Type.Enum([...COUNT_NAMES], { description: reportHints.count.en })),
  enquiry: label,
  disposition: label,
  trunk: label,
  wait: Type.Optional(
    Type.Integer({
      minimum: 0,
      maximum: WAIT_CLASSES.length - 1,
      description: reportHints.waitClass.en,
    }),
  ),
  weekday: Type.Optional(Type.Integer({ minimum: 0, maximum: 6, description: reportHints.weekday.en })),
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

export const ReportView = Type.Object({
  filter: Filter,
  totals: FiguresView,
  previous: Type.Object(
    { first: Type.String(), last: Type.String(), totals: FiguresView },
    { description: 'As many days, directly before the period.' },
  ),
  targets: Type.Object(
    { serviceLevel: Type.Number(), emergencyInTime: Type.Number() },
    { description: 'In percent. The targets of several departments are weighted by their offered contacts.' },
  ),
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
      incoming: Type.Integer({ description: 'The incoming calls among them.' }),
      busyMs: Type.Number(),
      peak: Type.Integer({ description: 'Most simultaneous calls.' }),
      channels: nullable(Type.Integer()),
    }),
    { description: 'For the whole hospital.' },
  ),
  isCatchingUp: Type.Boolean({ description: 'Records of the period are still being rolled up.' }),
});
export type Report = Frozen<Static<typeof ReportView>>;

export const ContactView = Type.Object({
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
  canOpen: Type.Boolean({ description: 'False for a call without a CDR that the account may see.' }),
});
export type Contact = Frozen<Static<typeof ContactView>>;

export const ScheduleInput = Type.Object(
  {
    name: Type.String({
      pattern: '^ *\\S[^\\r\\n]*$',
      maxLength: 60,
      description: reportHints.scheduleName.en,
    }),
    frequency: Type.Enum([...FREQUENCIES], { description: reportHints.frequency.en }),
    hour,
    format,
    language,
    mailServerId: text(64, reportHints.mailServer.en),
    to: Type.Array(
      Type.String({
        pattern: '^[\\w.+=-]+@[A-Za-z0-9.-]+$',
        maxLength: 200,
        description: requestHints.mailRecipients.en,
      }),
      { minItems: 1, maxItems: 20, description: requestHints.mailRecipients.en },
    ),
    ...SELECTION,
  },
  strict,
);
export type ScheduleInput = Frozen<Static<typeof ScheduleInput>>;

/** `kind` has a text `alertProblem.<kind>` or `reportProblem.<kind>`. */
export const ProblemView = Type.Object({ kind: Type.String(), detail: Type.String() });
export type SendProblem = Static<typeof ProblemView>;

export const ScheduleView = Type.Object({
  scheduleId: Type.String(),
  accountId: Type.String({ description: 'The account whose departments the report covers.' }),
  owner: Type.String(),
  settings: ScheduleInput,
  revision: Type.String(),
  dueWallMs: Type.Number(),
  sentWallMs: nullable(Type.Number()),
  problem: nullable(ProblemView),
});
export type Schedule = Frozen<Static<typeof ScheduleView>>;
