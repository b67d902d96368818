/** Routes for agents, seats and the logged-in user's own seat. */
import { getOwnAgent } from '#appliance/business/base/model/directory-lookups.js';
import { requestErrors } from '#cluster/base/request-errors.js';
import type { StaffChangeRequest } from '#cluster/contracts/call-control.js';
import { panelErrors } from '#web-admin/errors.js';
import type { Session } from '#web-admin/auth/identity.js';
import { findOwnSeat, isAtSeat, isOccupiedByOther } from '#web-admin/site-state/model/own-seat.js';
import type { Body } from '#web-admin/http/contract.js';
import { commandPrimarySite } from '#web-admin/http/primary-site-commands.js';
import type { RouteRegistry, RouteParts } from '#web-admin/http/route-registry.js';
import { addPhoneControlRoutes } from './phone-routes.js';
import { checkSupervisor } from './check-supervisor.js';

function seenOf(revision: string | undefined): { readonly seen?: string } {
  return revision === undefined ? {} : { seen: revision };
}

function addStaff(routes: RouteRegistry, parts: RouteParts): void {
  const { commands, identity, live } = parts;
  const change = async (
    { account }: Session,
    command: StaffChangeRequest,
    [action, subject]: readonly [string, string],
  ): Promise<{ done: boolean }> => {
    try {
      await commands.ask('calls', 'changeStaff', { change: command, by: account.name });
      identity.audit(account.accountId, action, subject, 'done', {});
    } finally {
      // Reload even after a rejection, so that the user sees the conflicting change.
      await live.refreshDirectory();
    }
    return { done: true };
  };
  routes.add('POST /api/staff/agents/:agentId', async ({ params, body, session }) => {
    const { pin, isNew = false, revision, ...agent } = body;
    const known = live.directory.agents.find(({ id }) => id === params.agentId);
    if (isNew && known !== undefined)
      throw panelErrors.PANEL_NUMBER_TAKEN({ number: known.id, name: known.name });
    const checked = await checkSupervisor(parts, session.account, params.agentId, agent);
    const command: StaffChangeRequest = { kind: 'putAgent', agent: { id: params.agentId, ...agent } };
    const withPin = pin === undefined ? command : { ...command, pin };
    return change(session, { ...withPin, ...seenOf(revision ?? checked) }, ['agentChanged', params.agentId]);
  });
  routes.add('DELETE /api/staff/agents/:agentId', async ({ params: { agentId: id }, session }) => {
    const checked = await checkSupervisor(parts, session.account, id);
    const done = await change(session, { kind: 'removeAgent', id, ...seenOf(checked) }, ['agentRemoved', id]);
    for (const { onAgentRemoved } of parts.features) await onAgentRemoved?.(parts, id);
    return done;
  });
  routes.add('POST /api/staff/seats/:seatId', ({ params: { seatId: id }, body, session }) => {
    const { revision, ...duties } = body;
    const command: StaffChangeRequest = { kind: 'putSeat', seat: { id, ...duties }, ...seenOf(revision) };
    return change(session, command, ['seatChanged', id]);
  });
}

const RECORDING_CHANGED = ['recordingRequested', 'recordingOn', 'recordingPaused'];

type SeatCommand = Body<'POST /api/seat'>;

/** Returns the digits that would be dialled after the feature code (appliance/call-control/routing/model/feature-codes.ts). */
function numbersOf(command: SeatCommand, agentId: string): readonly string[] {
  switch (command.kind) {
    case 'login':
      return command.pin === undefined ? [agentId] : [agentId, command.pin];
    case 'notReady':
      return command.reason === '' ? [] : [command.reason];
    case 'disposition':
      return [command.code];
    case 'ready':
    case 'emergency':
    case 'record':
    case 'pauseRecording':
    case 'logout':
      return [];
  }
}

export function addAgentRoutes(routes: RouteRegistry, parts: RouteParts): void {
  addStaff(routes, parts);
  addPhoneControlRoutes(routes, parts);
  const { live, identity } = parts;
  /**
   * Runs a seat command as the account's agent.
   * @throws PANEL_NOT_FOUND if the account has no agent, or the agent is not logged in at a seat.
   */
  const params = async (account: string, command: SeatCommand): Promise<{ outcome: string }> => {
    const own = getOwnAgent(live.directory, account);
    const seat =
      command.kind === 'login'
        ? command.seatId
        : findOwnSeat(live.directory, live.siteSnapshot(), account)?.seatId;
    if (seat === undefined) throw requestErrors.PANEL_NOT_FOUND({ what: 'seat of agent', id: own.id });
    // At the phone, an agent sees which colleague is being replaced. From the panel, one user could log out all the
    // others.
    if (command.kind === 'login' && isOccupiedByOther(live.siteSnapshot(), seat, own.id))
      return { outcome: 'seatTaken' };
    const numbers = numbersOf(command, own.id);
    // The panel has authenticated the account, so a PIN is checked only if one is given.
    const trust = command.kind === 'login' && command.pin === undefined ? { isAuthenticated: true } : {};
    return commandPrimarySite(parts, 'commandSeat', { seat, command: command.kind, numbers, ...trust });
  };
  routes.add('POST /api/seat', async ({ body, session: { account } }) => {
    const answer = await params(account.name, body);
    if (body.kind === 'record' || body.kind === 'pauseRecording') {
      const snapshot = live.siteSnapshot();
      const seat = findOwnSeat(live.directory, snapshot, account.name)?.seatId ?? '';
      const callId = snapshot.calls.find((call) => isAtSeat(call, seat))?.callId ?? '';
      const action = body.kind === 'record' ? 'callRecordingStarted' : 'callRecordingPaused';
      const outcome = RECORDING_CHANGED.includes(answer.outcome) ? 'done' : 'refused';
      identity.audit(account.accountId, action, callId, outcome, { seat });
    }
    if (body.kind === 'login') {
      const outcome = answer.outcome === 'loginOk' ? 'done' : 'refused';
      identity.audit(account.accountId, 'seatLogin', body.seatId, outcome, {});
    }
    return answer;
  });
}
