/** API contract for forecasts, rosters and routing suggestions. */
import Type from 'typebox';
import { AGENT_ROLES } from '#appliance/business/base/model/roles.js';
import { flag, frozen, strict, text } from '#appliance/business/base/schemas.js';
import { staffingHints } from '#appliance/business/workforce/staffing/model/hints.js';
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
import { Done, type Endpoint } from '#web-admin/http/endpoint.js';
import { PLANNERS, RULE_EDITORS } from '#appliance/business/workforce/staffing/model/roles.js';
import { requestHints } from '#cluster/base/request-hints.js';
import { hints } from './messages.js';

const week = text(10, staffingHints.monday.en);
const agentId = text(16, requestHints.listedValue.en);
const weekParams = Type.Object({ week }, strict);

export const STAFFING_API = {
  'GET /api/forecasts/:week': {
    summary: "Get a department's forecast and required agents; the default is the busiest department",
    access: PLANNERS,
    params: weekParams,
    query: ForecastQuery,
    response: ForecastView,
  },
  'GET /api/rosters/:week': {
    summary: "Get the draft roster of the account's departments, with its rule violations and coverage",
    access: PLANNERS,
    params: weekParams,
    response: RosterView,
  },
  'POST /api/rosters/:week/fill': {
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
    response: Done,
  },
  'PUT /api/rosters/:week/agents/:agentId': {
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
    response: Done,
  },
  'POST /api/rosters/:week/publish': {
    summary: 'Publish the drafts of the agents whom the account may edit',
    access: PLANNERS,
    params: weekParams,
    body: Type.Object({ revision, acceptViolations: Type.Optional(flag) }, strict),
    response: Done,
  },
  'GET /api/rosters/:week/adherence': {
    summary: 'Compare the published shifts with the recorded agent states',
    access: PLANNERS,
    params: weekParams,
    response: frozen(Type.Object({ agents: Type.Array(AdherenceView) })),
  },
  'GET /api/rosters/:week/own': {
    summary: "Get the published shifts of the account's agent",
    access: AGENT_ROLES,
    params: weekParams,
    response: OwnShiftsView,
  },
  'PUT /api/roster-rules': {
    summary: 'Set the shift patterns, rest rules and shrinkage',
    access: RULE_EDITORS,
    body: Type.Object(rules, strict),
    response: Done,
  },
  'PUT /api/availability/:agentId': {
    summary: "Set an agent's weekly hours, unavailable times and leave",
    access: PLANNERS,
    params: Type.Object({ agentId }, strict),
    body: Type.Object(availability, strict),
    response: Done,
  },
  'GET /api/routing/suggestions': {
    summary: 'Get routing suggestions from the calls of the last 30 days',
    access: PLANNERS,
    response: SuggestionsView,
  },
} as const satisfies Record<string, Endpoint>;

declare module '#web-admin/http/contract.js' {
  interface Contract extends Readonly<typeof STAFFING_API> {}
}
