/** Routes for agents, seats and the logged-in user's own seat. */
import Type from 'typebox';
import { getOwnAgent } from '#appliance/business/base/model/directory-lookups.js';
import { OPERATOR_ROLES } from '#appliance/business/base/model/roles.js';
import { AGENT_MANAGERS } from '#appliance/business/base/model/supervised.js';
import { flag, strict, text } from '#appliance/business/base/schemas.js';
import { requestErrors } from '#cluster/base/request-errors.js';
import { requestHints } from '#cluster/base/request-hints.js';
import type { StaffChangeRequest } from '#cluster/contracts/call-control.js';
import { configHints } from '#cluster/schema/hints.js';
import { AgentSchema } from '#cluster/schema/telephony.js';
import { panelErrors } from '#web-admin/errors.js';
import { findEditedRevision } from '#web-admin/http/edited-revision.js';
import { commandPrimarySite } from '#web-admin/http/primary-site-commands.js';
import { routeWith } from '#web-admin/http/route.js';
import { findOwnSeat, isAtSeat, isOccupiedByOther } from '#web-admin/site-state/model/own-seat.js';
import { changeStaff, removeAgent, seenOf } from './change-staff.js';
import { checkSupervisor } from './check-supervisor.js';
import type { Parts } from './feature.js';
import { hints } from './messages.js';
import { phoneRoutes } from './phone-routes.js';
import { pin, SEAT_ROLES, SeatCommand, seatId } from './schemas.js';

const departmentIds = Type.Array(text(64, requestHints.department.en), {
  maxItems: 200,
  uniqueItems: true,
  description: configHints.departmentIdList.en,
});
const skillIds = Type.Array(text(64, hints.skill.en), {
  maxItems: 200,
  uniqueItems: true,
  description: hints.skillIdList.en,
});
/** The revision that the client last saw. Only a new entry needs none (`findEditedRevision`). */
const revision = Type.Optional(text(64, requestHints.revision.en));
const agentParams = Type.Object(
  {
    agentId: Type.String({ pattern: '^\\d{1,16}$', description: hints.loginDigits.en }),
  },
  strict,
);

const RECORDING_CHANGED = ['recordingRequested', 'recordingOn', 'recordingPaused'];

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

/**
 * Runs a seat command as the account's agent.
 * @throws PANEL_NOT_FOUND if the account has no agent, or the agent is not logged in at a seat.
 */
async function commandSeat(
  parts: Parts,
  account: string,
  command: SeatCommand,
): Promise<{ outcome: string }> {
  const { live } = parts;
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
}

const route = routeWith<Parts>();

export const routes = {
  'POST /api/staff/agents/:agentId': route({
    summary: 'Create or update an agent; omit the PIN to keep the current one',
    access: AGENT_MANAGERS,
    params: agentParams,
    body: Type.Object(
      {
        name: text(64, requestHints.name64.en),
        pin: Type.Optional(pin),
        departments: departmentIds,
        skills: skillIds,
        language: Type.Enum(['zh', 'en'], { description: requestHints.language.en }),
        revision,
        /** If true, the request is rejected when an agent with this number already exists. */
        isNew: Type.Optional(flag),
        /** The panel account whose seat page belongs to this agent. */
        account: AgentSchema.properties.account,
        /** The agent's usual seat. Omit it to keep the current one, or send an empty string for none. */
        seatId: Type.Optional(text(64, requestHints.seat.en, 0)),
      },
      strict,
    ),
    async handle({ parts, live, account, session, params, body, request }) {
      const known = live.directory.agents.find(({ id }) => id === params.agentId);
      const { pin, isNew = false, revision, seatId = known?.seatId ?? '', ...agent } = body;
      if (isNew && known !== undefined)
        throw panelErrors.PANEL_NUMBER_TAKEN({ number: known.id, name: known.name });
      const checked = await checkSupervisor(parts, account, params.agentId, agent);
      const command: StaffChangeRequest = {
        kind: 'putAgent',
        agent: { id: params.agentId, ...agent, ...(seatId !== '' && { seatId }) },
      };
      const withPin = pin === undefined ? command : { ...command, pin };
      const edited = known === undefined ? revision : findEditedRevision(request, revision);
      await changeStaff(parts, session, { ...withPin, ...seenOf(edited ?? checked) }, [
        'agentChanged',
        params.agentId,
      ]);
    },
  }),
  'DELETE /api/staff/agents/:agentId': route({
    summary: 'Delete an agent; a call in progress is not interrupted',
    access: AGENT_MANAGERS,
    params: agentParams,
    async handle({ parts, account, session, params: { agentId: id } }) {
      await removeAgent(parts, session, id, await checkSupervisor(parts, account, id));
    },
  }),
  'POST /api/staff/seats/:seatId': route({
    summary: 'Update the assignments of a seat',
    access: OPERATOR_ROLES,
    params: Type.Object({ seatId }, strict),
    body: Type.Object(
      {
        departments: departmentIds,
        skills: skillIds,
        takesEmergencies: flag,
        revision,
      },
      strict,
    ),
    async handle({ parts, session, params: { seatId: id }, body, request }) {
      const { revision, ...duties } = body;
      const seen = findEditedRevision(request, revision);
      const command: StaffChangeRequest = { kind: 'putSeat', seat: { id, ...duties }, ...seenOf(seen) };
      await changeStaff(parts, session, command, ['seatChanged', id]);
    },
  }),
  'POST /api/seat': route({
    summary: 'Run a feature-code command for the logged-in agent',
    access: SEAT_ROLES,
    priority: 'essential',
    body: SeatCommand,
    response: Type.Object({ outcome: Type.String() }),
    async handle({ parts, live, account, body, audit }) {
      const answer = await commandSeat(parts, account.name, body);
      if (body.kind === 'record' || body.kind === 'pauseRecording') {
        const snapshot = live.siteSnapshot();
        const seat = findOwnSeat(live.directory, snapshot, account.name)?.seatId ?? '';
        const callId = snapshot.calls.find((call) => isAtSeat(call, seat))?.callId ?? '';
        const action = body.kind === 'record' ? 'callRecordingStarted' : 'callRecordingPaused';
        const outcome = RECORDING_CHANGED.includes(answer.outcome) ? 'done' : 'refused';
        audit(action, callId, { seat }, outcome);
      }
      if (body.kind === 'login') {
        const outcome = answer.outcome === 'loginOk' ? 'done' : 'refused';
        audit('seatLogin', body.seatId, {}, outcome);
      }
      return answer;
    },
  }),
  ...phoneRoutes,
};

declare module '#web-admin/http/contract.js' {
  interface Contract extends Readonly<typeof routes> {}
}
