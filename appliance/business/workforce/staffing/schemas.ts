/** The requests and views of forecasts and rosters. Lists of slots have 336 half hours, from Monday 00:00. */
import Type, { type Static } from 'typebox';
import { requestHints } from '#cluster/base/request-hints.js';
import { fillHint } from '#cluster/base/text-table.js';
import { configHints } from '#cluster/schema/hints.js';
import { frozen, nullable, strict, text, type Frozen } from '../../base/schemas.js';
import { VIOLATIONS } from './model/shifts.js';
import { SUGGESTION_KINDS } from './model/suggestions.js';
import { staffingHints } from './model/hints.js';

const whole = (minimum: number, maximum: number) =>
  Type.Integer({
    minimum,
    maximum,
    description: fillHint(requestHints.numberRange, { min: minimum, max: maximum }),
  });

const date = text(10, configHints.date.en);
export const revision = Type.Integer({
  minimum: 0,
  maximum: 1e9,
  description: requestHints.revision.en,
});
const hours = {
  from: Type.String({ pattern: '^([01]\\d|2[0-3]):[03]0$', description: staffingHints.halfHour.en }),
  to: Type.String({ pattern: '^(([01]\\d|2[0-3]):[03]0|24:00)$', description: staffingHints.halfHour.en }),
};
export const shift = { date, ...hours };

export const rules = {
  revision,
  patterns: Type.Array(Type.Object(hours, strict), {
    minItems: 1,
    maxItems: 20,
    description: staffingHints.patterns.en,
  }),
  weeklyHoursMax: whole(1, 84),
  shiftHoursMax: whole(1, 24),
  restHoursMin: whole(0, 24),
  consecutiveDaysMax: whole(1, 7),
  shrinkagePercent: whole(0, 60),
};

export const availability = {
  revision,
  weeklyHoursMax: Type.Optional(whole(0, 84)),
  unavailable: Type.Array(
    Type.Object(
      {
        days: Type.Array(whole(1, 7), {
          minItems: 1,
          maxItems: 7,
          description: staffingHints.weekdays.en,
        }),
        ...hours,
      },
      strict,
    ),
    { maxItems: 50, description: staffingHints.periods.en },
  ),
  leave: Type.Array(Type.Object({ first: date, last: date }, strict), {
    maxItems: 50,
    description: staffingHints.periods.en,
  }),
};

export const ForecastQuery = Type.Object(
  {
    department: Type.Optional(text(64, requestHints.listedValue.en)),
    model: Type.Optional(Type.Enum(['erlangC', 'erlangA'], { description: requestHints.listedValue.en })),
    volumePercent: Type.Optional(whole(10, 500)),
    handlePercent: Type.Optional(whole(50, 300)),
    lostNode: Type.Optional(text(8, requestHints.listedValue.en)),
  },
  strict,
);
export type ForecastQuery = Static<typeof ForecastQuery>;

const Forecast = Type.Object({
  backtest: nullable(
    Type.Object({
      weeks: Type.Integer(),
      errorPercent: Type.Number({ description: 'WAPE of the half hours.' }),
      dailyErrorPercent: Type.Number(),
      naiveErrorPercent: Type.Number({ description: 'WAPE of "same time last week".' }),
    }),
  ),
  handleSeconds: Type.Number(),
  patienceSeconds: nullable(
    Type.Number({ description: 'Null if too few callers abandoned; Erlang C is then used.' }),
  ),
  target: Type.Object({ percent: Type.Number(), seconds: Type.Number() }),
  shrinkagePercent: Type.Number(),
  slots: Type.Array(
    Type.Object({
      calls: Type.Number({ description: 'Expected calls in the scenario.' }),
      agents: Type.Integer({ description: 'Agents to schedule for the forecast, including shrinkage.' }),
      scenarioAgents: Type.Integer(),
    }),
  ),
  actual: Type.Array(nullable(Type.Number()), {
    description: 'Offered calls in each slot of the past days.',
  }),
  serviceLevelPercent: nullable(
    Type.Number({ description: 'In the scenario, if staffed for the forecast.' }),
  ),
  abandonmentPercent: nullable(Type.Number({ description: 'Only with Erlang A.' })),
  lostSeatPercent: Type.Number(),
  peakCalls: Type.Integer({
    description: 'Simultaneous conversations at the whole site in its busiest half hour.',
  }),
  nodeCallsMax: Type.Number({ description: 'The calls that one node can carry alone.' }),
});
export type Forecast = Frozen<Static<typeof Forecast>>;

export const ForecastView = frozen(
  Type.Object({
    departmentId: Type.String(),
    historyDays: Type.Integer(),
    isDemo: Type.Boolean(),
    forecast: nullable(Forecast),
  }),
);
export type ForecastView = Static<typeof ForecastView>;

const RosterAgent = Type.Object({
  agentId: Type.String(),
  mayEdit: Type.Boolean(),
  revision: Type.Integer(),
  shifts: Type.Array(Type.Object({ ...shift, violations: Type.Array(Type.Enum([...VIOLATIONS])) })),
  hasUnpublishedChanges: Type.Boolean(),
  availability: Type.Object(availability),
});
export type RosterAgent = Frozen<Static<typeof RosterAgent>>;

export const RosterView = frozen(
  Type.Object({
    revision: Type.Integer({ description: 'Covers all agents whom the account may edit.' }),
    publishedWallMs: nullable(Type.Number()),
    rules: Type.Object(rules),
    agents: Type.Array(RosterAgent),
    coverage: Type.Array(
      Type.Object({
        departmentId: Type.String(),
        slots: Type.Array(
          Type.Object({
            scheduled: Type.Integer(),
            required: Type.Integer(),
            missingSkills: Type.Array(Type.String()),
          }),
        ),
      }),
      { description: 'Of the draft; empty without a forecast.' },
    ),
  }),
);
export type RosterView = Static<typeof RosterView>;

export const AdherenceView = Type.Object({
  agentId: Type.String(),
  scheduledMs: Type.Number({ description: 'Published shift time that has passed.' }),
  adherentMs: Type.Number({ description: 'Shift time spent ready, ringing, talking or in wrap-up.' }),
  notReadyMs: Type.Number(),
  unscheduledMs: Type.Number({ description: 'Work outside the shifts.' }),
});
export type AdherenceView = Frozen<Static<typeof AdherenceView>>;

export const OwnShiftsView = frozen(
  Type.Object({
    isAgent: Type.Boolean({ description: 'False if the account is not linked to an agent.' }),
    publishedWallMs: nullable(Type.Number()),
    shifts: Type.Array(Type.Object(shift)),
    leave: availability.leave,
    adherence: nullable(AdherenceView),
  }),
);
export type OwnShiftsView = Static<typeof OwnShiftsView>;

export const SuggestionsView = frozen(
  Type.Object({
    routingVersion: Type.Integer({ description: 'The version from which the suggestions are derived.' }),
    calls: Type.Integer({ description: 'The calls that were analysed.' }),
    isDemo: Type.Boolean(),
    suggestions: Type.Array(
      Type.Object({
        kind: Type.Enum([...SUGGESTION_KINDS]),
        ruleId: Type.String(),
        subject: Type.Object(
          { zh: Type.String(), en: Type.String() },
          { description: "The rule's name or number." },
        ),
        from: Type.String(),
        to: Type.String(),
        calls: Type.Integer(),
        helped: Type.Integer({ description: 'Calls that were transferred to `to`, or found `from` closed.' }),
        moved: Type.Integer({ description: 'Calls that the change could have sent to `to`.' }),
      }),
    ),
  }),
);
export type SuggestionsView = Static<typeof SuggestionsView>;
