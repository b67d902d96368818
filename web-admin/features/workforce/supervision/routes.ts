/** Routes of the supervisor console and of agents' requests for help. */
import Type from 'typebox';
import { getOwnAgent } from '#appliance/business/base/model/directory-lookups.js';
import { AGENT_ROLES } from '#appliance/business/base/model/roles.js';
import { supervises, SUPERVISOR_ROLES } from '#appliance/business/base/model/supervised.js';
import { strict, text } from '#appliance/business/base/schemas.js';
import { requestErrors } from '#cluster/base/request-errors.js';
import { requestHints } from '#cluster/base/request-hints.js';
import { commandPrimarySite } from '#web-admin/http/primary-site-commands.js';
import { routeWith } from '#web-admin/http/route.js';
import { findOwnSeat, findSeatOf } from '#web-admin/site-state/model/own-seat.js';
import type { Parts } from './feature.js';
import { hints } from './messages.js';

/** The feature-code command for each state, and its outcome on success. */
const COMMANDS = {
  ready: { command: 'ready', success: 'readyOk' },
  notReady: { command: 'notReady', success: 'notReadyOk' },
  loggedOut: { command: 'logout', success: 'loggedOut' },
} as const;

const agentParams = Type.Object({ agentId: text(16, requestHints.agentNumber.en) }, strict);

const route = routeWith<Parts>();

export const routes = {
  'POST /api/supervision/agents/:agentId/state': route({
    summary: "Force an agent's state; during a call it applies when the call ends",
    access: SUPERVISOR_ROLES,
    priority: 'essential',
    params: agentParams,
    body: Type.Object(
      {
        state: Type.Enum(['ready', 'notReady', 'loggedOut'], {
          description: hints.agentState.en,
        }),
        reason: Type.Optional(
          Type.String({
            pattern: '^\\d{1,16}$',
            description: requestHints.optionalCode.en,
          }),
        ),
      },
      strict,
    ),
    response: Type.Object({ done: Type.Boolean(), outcome: Type.String() }),
    async handle({ parts, live, account, params, body, audit }) {
      const { agentId } = params;
      const seat = findSeatOf(live.siteSnapshot().seats, agentId);
      if (seat === undefined || !supervises(account, seat.departmentIds))
        throw requestErrors.PANEL_NOT_FOUND({ what: 'logged-in agent', id: agentId });
      const { command, success } = COMMANDS[body.state];
      const numbers = body.state === 'notReady' && body.reason !== undefined ? [body.reason] : [];
      const { outcome } = await commandPrimarySite(parts, 'commandSeat', {
        seat: seat.seatId,
        command,
        numbers,
      });
      const done = outcome === success;
      const detail = { forcedState: body.state };
      audit('agentStateForced', agentId, detail, done ? 'done' : 'refused');
      return { done, outcome };
    },
  }),
  'POST /api/supervision/agents/:agentId/help': route({
    summary: "Acknowledge an agent's request for help",
    access: SUPERVISOR_ROLES,
    priority: 'essential',
    params: agentParams,
    handle({ live, account, params: { agentId }, audit }) {
      const request = live.helpRequests.findOpen(agentId);
      if (request === undefined || !supervises(account, request.departmentIds))
        throw requestErrors.PANEL_NOT_FOUND({ what: 'open help request of agent', id: agentId });
      live.helpRequests.close(request, 'acknowledged', account.displayName);
      audit('helpAcknowledged', agentId);
    },
  }),
  'POST /api/help-request': route({
    summary: "Ask the supervisors of the logged-in agent's departments for help",
    access: AGENT_ROLES,
    priority: 'essential',
    handle({ live, account, audit }) {
      const { id, departments } = getOwnAgent(live.directory, account.name);
      if (live.helpRequests.findOpen(id) === undefined) {
        live.helpRequests.open(
          id,
          findOwnSeat(live.directory, live.siteSnapshot(), account.name)?.departmentIds ?? departments,
        );
        audit('helpRequested', id);
      }
    },
  }),
  'DELETE /api/help-request': route({
    summary: "Cancel the logged-in agent's request for help",
    access: AGENT_ROLES,
    priority: 'essential',
    handle({ live, account, audit }) {
      const request = live.helpRequests.findOpen(getOwnAgent(live.directory, account.name).id);
      if (request !== undefined) {
        live.helpRequests.close(request, 'cancelled', account.displayName);
        audit('helpCancelled', request.agentId);
      }
    },
  }),
};

declare module '#web-admin/http/contract.js' {
  interface Contract extends Readonly<typeof routes> {}
}
