/**
 * Routes for conferences and call monitoring. The node that has the call executes the commands. The guests of a call
 * are in the site snapshot.
 */
import Type from 'typebox';
import { findAgent } from '#appliance/business/base/model/directory-lookups.js';
import { AGENT_ROLES } from '#appliance/business/base/model/roles.js';
import { SUPERVISOR_ROLES } from '#appliance/business/base/model/supervised.js';
import { strict, text } from '#appliance/business/base/schemas.js';
import { isOperatingError } from '#cluster/base/errors.js';
import { maskNumber } from '#cluster/base/masks.js';
import { requestErrors } from '#cluster/base/request-errors.js';
import { requestHints } from '#cluster/base/request-hints.js';
import { fillHint } from '#cluster/base/text-table.js';
import type { AccountRecord } from '#cluster/store/identity/identity-port.js';
import { Done } from '#web-admin/http/endpoint.js';
import { routeWith } from '#web-admin/http/route.js';
import { findOwnSeat, isOccupiedByOther } from '#web-admin/site-state/model/own-seat.js';
import type { SnapshotCall, SnapshotSeat } from '#web-admin/site-state/site-snapshot.js';
import { sendCallCommand } from '../calls/routes.js';
import { callParams } from '../calls/schemas.js';
import { monitorErrors } from './errors.js';
import type { Parts } from './feature.js';
import { hints } from './messages.js';
import {
  findMonitor,
  findOnCallDepartment,
  isConnectedAt,
  isOwnDepartment,
  MONITOR_MODES,
} from './model/conference-rules.js';

const Ringing = Type.Object({ guestId: Type.String() });

function findCall({ live }: Parts, callId: string): SnapshotCall | undefined {
  return live.siteSnapshot().calls.find((one) => one.callId === callId);
}

/** @throws PANEL_NOT_FOUND unless the call is connected at the seat of the account's agent. */
function getOwnCall(
  parts: Parts,
  account: AccountRecord,
  callId: string,
): readonly [SnapshotCall, SnapshotSeat] {
  const { live } = parts;
  const call = findCall(parts, callId);
  const seat = findOwnSeat(live.directory, live.siteSnapshot(), account.name);
  if (call === undefined || seat === undefined || !isConnectedAt(call, seat.seatId))
    throw requestErrors.PANEL_NOT_FOUND({ what: 'call', id: callId });
  return [call, seat];
}

/**
 * Returns the desk phone that rings for a supervisor. The audit entry names the supervisor as the listener, so it must
 * not be a phone that another agent would answer.
 * @throws MONITOR_NO_PHONE
 */
function getPhone({ live }: Parts, account: AccountRecord, seatId: string | undefined): SnapshotSeat {
  const snapshot = live.siteSnapshot();
  const seat =
    seatId === undefined
      ? findOwnSeat(live.directory, snapshot, account.name)
      : snapshot.seats.find((one) => one.seatId === seatId);
  const agentId = findAgent(live.directory, account.name)?.id ?? '';
  if (seat === undefined || isOccupiedByOther(snapshot, seat.seatId, agentId))
    throw monitorErrors.MONITOR_NO_PHONE();
  return seat;
}

const route = routeWith<Parts>();

export const routes = {
  'POST /api/calls/:callId/guests': route({
    summary: "Ring an extension or an external number and add it to the agent's own call",
    access: AGENT_ROLES,
    priority: 'essential',
    params: callParams,
    body: Type.Object(
      {
        number: Type.String({
          pattern: '^\\+?\\d{2,20}$',
          description: hints.guestNumber.en,
        }),
      },
      strict,
    ),
    response: Ringing,
    async handle({ parts, account, params: { callId }, body: { number }, audit }) {
      const [{ node }, { seatId }] = getOwnCall(parts, account, callId);
      const added = await sendCallCommand(parts, node, 'addGuest', { call: callId, seat: seatId, number });
      audit('guestAdded', callId, { guest: maskNumber(number) });
      return added;
    },
  }),
  'POST /api/calls/:callId/on-call': route({
    summary: "Ring the department's on-call doctor and add the doctor to the agent's own call",
    access: AGENT_ROLES,
    priority: 'essential',
    params: callParams,
    response: Ringing,
    async handle({ parts, live, account, params: { callId }, audit }) {
      const [call, seat] = getOwnCall(parts, account, callId);
      // Call control rejects a department without an on-call number.
      const onCallDepartment =
        findOnCallDepartment(live.directory, call, seat) ?? call.departmentId ?? 'none';
      const command = { call: callId, seat: seat.seatId, onCallDepartment };
      const added = await sendCallCommand(parts, call.node, 'addGuest', command);
      audit('onCallAdded', callId, { departments: onCallDepartment });
      return added;
    },
  }),
  'DELETE /api/calls/:callId/guests/:guestId': route({
    summary: "Hang up a participant of the agent's own call",
    access: AGENT_ROLES,
    priority: 'essential',
    params: Type.Object({ ...callParams.properties, guestId: text(64, hints.guestId.en) }, strict),
    response: Done,
    handle({ parts, account, params: { callId, guestId } }) {
      const [{ node, conference }] = getOwnCall(parts, account, callId);
      // An agent cannot hang up a supervisor.
      if (conference?.guests.find((one) => one.guestId === guestId)?.role !== 'participant')
        throw requestErrors.PANEL_NOT_FOUND({ what: 'guest', id: guestId });
      return sendCallCommand(parts, node, 'removeGuest', { call: callId, guest: guestId });
    },
  }),
  'PUT /api/calls/:callId/monitor': route({
    summary: 'Listen, whisper or barge from a desk phone, or change the mode; audited before any audio flows',
    access: SUPERVISOR_ROLES,
    priority: 'essential',
    params: callParams,
    body: Type.Object(
      {
        agentSeatId: text(64, hints.monitoredSeat.en),
        mode: Type.Enum(MONITOR_MODES, {
          description: fillHint(requestHints.use, { choices: '"listen", "whisper" or "barge"' }),
        }),
        seatId: Type.Optional(text(64, hints.ringingSeat.en)),
      },
      strict,
    ),
    response: Ringing,
    async handle({ parts, live, identity, auditLog, account, params: { callId }, body, audit }) {
      const { accountId } = account;
      const { agentSeatId, mode } = body;
      const call = findCall(parts, callId);
      const agentSeat = live.siteSnapshot().seats.find(({ seatId }) => seatId === agentSeatId);
      if (call === undefined || agentSeat === undefined || !isConnectedAt(call, agentSeatId))
        throw requestErrors.PANEL_NOT_FOUND({ what: 'call', id: callId });
      if (!isOwnDepartment(account, call, agentSeat)) {
        audit('monitoringFailed', callId, { why: 'MONITOR_OTHER_DEPARTMENT' }, 'refused');
        throw monitorErrors.MONITOR_OTHER_DEPARTMENT();
      }
      const session = findMonitor(call, accountId);
      const seat = session?.party.seatId ?? getPhone(parts, account, body.seatId).seatId;
      const extensionOf = (id: string): string =>
        live.directory.seats.find((one) => one.id === id)?.extension ?? id;
      const detail = {
        monitorMode: mode,
        monitoredSeat: extensionOf(agentSeatId),
        monitorPhone: extensionOf(seat),
      };
      // The entry is on disk before the phone rings or the mode changes. If it cannot be written, nothing happens.
      await auditLog.appendProven(
        identity.newAuditEntry(accountId, 'callMonitored', callId, 'done', detail),
        0,
      );
      try {
        const command = { call: callId, agentSeat: agentSeatId, seat, mode, account: accountId };
        return await sendCallCommand(parts, call.node, 'monitorCall', command);
      } catch (error) {
        const why = isOperatingError(error) ? error.code : 'fault';
        audit('monitoringFailed', callId, { why }, 'failed');
        throw error;
      }
    },
  }),
  'DELETE /api/calls/:callId/monitor': route({
    summary: 'Stop monitoring a call',
    access: SUPERVISOR_ROLES,
    priority: 'essential',
    params: callParams,
    response: Done,
    handle({ parts, account, params: { callId } }) {
      const call = findCall(parts, callId);
      const guest = call && findMonitor(call, account.accountId);
      if (call === undefined || guest === undefined) return { done: true };
      return sendCallCommand(parts, call.node, 'removeGuest', { call: callId, guest: guest.guestId });
    },
  }),
};

declare module '#web-admin/http/contract.js' {
  interface Contract extends Readonly<typeof routes> {}
}
