/** The requests and views of reports and their schedules. */
import Type, { type Static, type TNumber, type TObject } from 'typebox';
import { DEPARTMENT_FIX } from '../../base/model/actor.js';
import { nullable, strict, text, type Frozen } from '../../base/schemas.js';
import { DAY_FIX, MAIL_SERVER_FIX } from './model/hints.js';
import { COUNT_NAMES, MEASURES, WAIT_CLASSES } from './model/measures.js';
import { AGENT_TIMES, type Figures } from './model/metrics.js';
import { FREQUENCIES } from './model/schedule-times.js';
import { CHANNELS, SEGMENT_KINDS } from './model/segment.js';

const day = Type.String({ pattern: '^2\\d{3}-\\d\\d-\\d\\d$', description: DAY_FIX });
const hour = Type.Integer({ minimum: 0, maximum: 23, description: 'Choose an hour from 0 to 23.' });
export const language = Type.Enum(['zh', 'en'], { description: 'Choose the language of the report.' });
export const format = Type.Enum(['xlsx', 'csv', 'pdf'], { description: 'Choose xlsx, csv or pdf.' });
export type Format = Static<typeof format>;

const SELECTION = {
  department: Type.Optional(text(64, DEPARTMENT_FIX)),
  agent: Type.Optional(text(64, 'Choose an agent.')),
  channel: Type.Optional(Type.Enum([...CHANNELS], { description: 'Choose voice, chat or sms.' })),
};

/** Whole days in the hospital's time zone, inclusive. */
export const FILTER = { first: day, last: day, ...SELECTION };
export const Filter = Type.Object(FILTER, strict);
export type Filter = Static<typeof Filter>;

const label = Type.Optional(text(64, 'Enter an ID from the report.', 0));

/** The conditions of a drill-down, all of which must hold. */
export const DRILL = {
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

export const ReportView = Type.Object({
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
});
export type Contact = Frozen<Static<typeof ContactView>>;

const RECIPIENTS_FIX = 'Enter 1 to 20 e-mail addresses.';
export const ScheduleInput = Type.Object(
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
export const ProblemView = Type.Object({ kind: Type.String(), detail: Type.String() });
export type SendProblem = Static<typeof ProblemView>;

export const ScheduleView = Type.Object({
  scheduleId: Type.String(),
  accountId: Type.String({ description: 'The account whose departments the report covers.' }),
  owner: Type.String(),
  settings: ScheduleInput,
  dueWallMs: Type.Number(),
  sentWallMs: nullable(Type.Number()),
  problem: nullable(ProblemView),
});
export type Schedule = Frozen<Static<typeof ScheduleView>>;
