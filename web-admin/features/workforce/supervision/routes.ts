/** Routes of the supervisor console and of agents' requests for help. */
import { getOwnAgent } from '#appliance/business/base/model/directory-lookups.js';
import { requestErrors } from '#cluster/base/request-errors.js';
import { commandPrimarySite } from '#web-admin/http/primary-site-commands.js';
import type { RouteParts, RouteRegistry } from '#web-admin/http/route-registry.js';
import { findOwnSeat, findSeatOf } from '#web-admin/site-state/model/own-seat.js';
import { supervises } from '#appliance/business/base/model/supervised.js';

/** The feature-code command for each state, and its outcome on success. */
const COMMANDS = {
  ready: { command: 'ready', success: 'readyOk' },
  notReady: { command: 'notReady', success: 'notReadyOk' },
  loggedOut: { command: 'logout', success: 'loggedOut' },
} as const;

export function addSupervisionRoutes(routes: RouteRegistry, parts: RouteParts): void {
  const { live, identity } = parts;
  const { helpRequests } = live;
  routes.add(
    'POST /api/supervision/agents/:agentId/state',
    async ({ params, body, session: { account } }) => {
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
      identity.audit(account.accountId, 'agentStateForced', agentId, done ? 'done' : 'refused', detail);
      return { done, outcome };
    },
  );
  routes.add('POST /api/help-request', ({ session: { account } }) => {
    const { id, departments } = getOwnAgent(live.directory, account.name);
    if (helpRequests.findOpen(id) === undefined) {
      helpRequests.open(
        id,
        findOwnSeat(live.directory, live.siteSnapshot(), account.name)?.departmentIds ?? departments,
      );
      identity.audit(account.accountId, 'helpRequested', id, 'done', {});
    }
    return { done: true };
  });
  routes.add('DELETE /api/help-request', ({ session: { account } }) => {
    const request = helpRequests.findOpen(getOwnAgent(live.directory, account.name).id);
    if (request !== undefined) {
      helpRequests.close(request, 'cancelled', account.displayName);
      identity.audit(account.accountId, 'helpCancelled', request.agentId, 'done', {});
    }
    return { done: true };
  });
  routes.add(
    'POST /api/supervision/agents/:agentId/help',
    ({ params: { agentId }, session: { account } }) => {
      const request = helpRequests.findOpen(agentId);
      if (request === undefined || !supervises(account, request.departmentIds))
        throw requestErrors.PANEL_NOT_FOUND({ what: 'open help request of agent', id: agentId });
      helpRequests.close(request, 'acknowledged', account.displayName);
      identity.audit(account.accountId, 'helpAcknowledged', agentId, 'done', {});
      return { done: true };
    },
  );
}
