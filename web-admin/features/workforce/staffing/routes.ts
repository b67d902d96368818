/** Routes for forecasts, rosters and routing suggestions. Everything is computed on request, the costly parts in a worker. */
import Type from 'typebox';
import { AGENT_ROLES } from '#appliance/business/base/model/roles.js';
import { flag, frozen, strict, text } from '#appliance/business/base/schemas.js';
import {
  fillRoster,
  Forecasts,
  parseWeek,
  publishRoster,
  readSuggestions,
  saveAvailability,
  saveRules,
  saveShifts,
  viewAdherence,
  viewOwnShifts,
  viewRoster,
  type StaffingContext,
} from '#appliance/business/workforce/staffing/index.js';
import { staffingHints } from '#appliance/business/workforce/staffing/model/hints.js';
import { PLANNERS, RULE_EDITORS } from '#appliance/business/workforce/staffing/model/roles.js';
import {
  AdherenceView,
  availability,
  ForecastQuery,
  ForecastView,
  OwnShiftsView,
  revision,
  RosterView,
  rules,
  shift,
  SuggestionsView,
} from '#appliance/business/workforce/staffing/schemas.js';
import { requestHints } from '#cluster/base/request-hints.js';
import { routeWith } from '#web-admin/http/route.js';
import type { Parts } from './feature.js';
import { hints } from './messages.js';

const week = text(10, staffingHints.monday.en);
const agentId = text(16, requestHints.listedValue.en);
const weekParams = Type.Object({ week }, strict);

export function setUp({ context, commands, live }: Parts) {
  const staffing: StaffingContext = {
    ...context,
    readRouting: () => commands.ask('calls', 'routing'),
    snapshot: () => live.siteSnapshot(),
  };
  const forecasts = new Forecasts(staffing);
  return { forecasts, staffing };
}

const route = routeWith<Parts, ReturnType<typeof setUp>>();

export const routes = {
  'GET /api/forecasts/:week': route({
    summary: "Get a department's forecast and required agents; the default is the busiest department",
    access: PLANNERS,
    params: weekParams,
    query: ForecastQuery,
    response: ForecastView,
    handle: ({ workers, forecasts, account, params, query }) =>
      forecasts.view(account, parseWeek(params), query, (input) => workers.run('sizeDepartment', input)),
  }),
  'GET /api/rosters/:week': route({
    summary: "Get the draft roster of the account's departments, with its rule violations and coverage",
    access: PLANNERS,
    params: weekParams,
    response: RosterView,
    handle: ({ workers, staffing, forecasts, account, params, pageStore }) =>
      viewRoster(
        {
          ...staffing,
          store: pageStore,
          describeCoverage: (input) => workers.run('describeCoverage', input),
        },
        forecasts,
        account,
        parseWeek(params),
      ),
  }),
  'POST /api/rosters/:week/fill': route({
    summary:
      'Replace the draft shifts from tomorrow on with a proposal, the previous week or the published shifts',
    isJob: true,
    access: PLANNERS,
    params: weekParams,
    body: Type.Object(
      {
        revision,
        source: Type.Enum(['proposal', 'previousWeek', 'published'], {
          description: requestHints.listedValue.en,
        }),
      },
      strict,
    ),
    async handle({ workers, staffing, forecasts, account, params, body, job, audit }) {
      await fillRoster(
        { ...staffing, proposeShifts: (input) => workers.run('proposeShifts', input, job) },
        forecasts,
        account,
        parseWeek(params),
        body,
      );
      audit('rosterFilled', params.week, { rosterSource: body.source });
    },
  }),
  'PUT /api/rosters/:week/agents/:agentId': route({
    summary: "Replace an agent's draft shifts",
    access: PLANNERS,
    params: Type.Object({ week, agentId }, strict),
    body: Type.Object(
      {
        revision,
        shifts: Type.Array(Type.Object(shift, strict), {
          maxItems: 21,
          description: hints.shifts.en,
        }),
      },
      strict,
    ),
    async handle({ staffing, account, params, body, audit }) {
      await saveShifts(staffing, account, parseWeek(params), params.agentId, body);
      audit('shiftsChanged', params.agentId, { rosterWeek: params.week });
    },
  }),
  'POST /api/rosters/:week/publish': route({
    summary: 'Publish the drafts of the agents whom the account may edit',
    access: PLANNERS,
    params: weekParams,
    body: Type.Object({ revision, acceptViolations: Type.Optional(flag) }, strict),
    async handle({ staffing, account, params, body, audit }) {
      const count = await publishRoster(staffing, account, parseWeek(params), body);
      audit('rosterPublished', params.week, { rosterViolations: String(count) });
    },
  }),
  'GET /api/rosters/:week/adherence': route({
    summary: 'Compare the published shifts with the recorded agent states',
    access: PLANNERS,
    params: weekParams,
    response: frozen(Type.Object({ agents: Type.Array(AdherenceView) })),
    handle: async ({ staffing, account, params, pageStore }) => ({
      agents: await viewAdherence({ ...staffing, store: pageStore }, account, parseWeek(params)),
    }),
  }),
  'GET /api/rosters/:week/own': route({
    summary: "Get the published shifts of the account's agent",
    access: AGENT_ROLES,
    params: weekParams,
    response: OwnShiftsView,
    handle: ({ staffing, account, params, pageStore }) =>
      viewOwnShifts({ ...staffing, store: pageStore }, account, parseWeek(params)),
  }),
  'PUT /api/roster-rules': route({
    summary: 'Set the shift patterns, rest rules and shrinkage',
    access: RULE_EDITORS,
    body: Type.Object(rules, strict),
    async handle({ staffing, body, audit }) {
      await saveRules(staffing, body);
      audit('rosterRulesChanged', body.revision + 1);
    },
  }),
  'PUT /api/availability/:agentId': route({
    summary: "Set an agent's weekly hours, unavailable times and leave",
    access: PLANNERS,
    params: Type.Object({ agentId }, strict),
    body: Type.Object(availability, strict),
    async handle({ staffing, account, params, body, audit }) {
      await saveAvailability(staffing, account, params.agentId, body);
      audit('availabilityChanged', params.agentId);
    },
  }),
  'GET /api/routing/suggestions': route({
    summary: 'Get routing suggestions from the calls of the last 30 days',
    access: PLANNERS,
    response: SuggestionsView,
    handle: ({ staffing, account }) => readSuggestions(staffing, account),
  }),
};

declare module '#web-admin/http/contract.js' {
  interface Contract extends Readonly<typeof routes> {}
}
