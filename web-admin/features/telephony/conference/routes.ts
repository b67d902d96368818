/** Routes for conferences and call monitoring. The node that has the call executes the commands. */
import { findAgent } from '#appliance/business/base/model/directory-lookups.js';
import { isOperatingError } from '#cluster/base/errors.js';
import { maskNumber } from '#cluster/base/masks.js';
import { requestErrors } from '#cluster/base/request-errors.js';
import type { AccountRecord } from '#cluster/store/identity/identity-port.js';
import type { RouteParts, RouteRegistry } from '#web-admin/http/route-registry.js';
import { findOwnSeat, isOccupiedByOther } from '#web-admin/site-state/model/own-seat.js';
import type { SnapshotCall, SnapshotSeat } from '#web-admin/site-state/site-snapshot.js';
import { sendCallCommand } from '../calls/routes.js';
import { monitorErrors } from './errors.js';
import {
  findMonitor,
  findOnCallDepartment,
  isConnectedAt,
  isOwnDepartment,
} from './model/conference-rules.js';

function findCall({ live }: RouteParts, callId: string): SnapshotCall | undefined {
  return live.siteSnapshot().calls.find((one) => one.callId === callId);
}

/** @throws PANEL_NOT_FOUND unless the call is connected at the seat of the account's agent. */
function getOwnCall(
  parts: RouteParts,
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
function getPhone({ live }: RouteParts, account: AccountRecord, seatId: string | undefined): SnapshotSeat {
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

function addGuestRoutes(routes: RouteRegistry, parts: RouteParts): void {
  const { identity, live } = parts;
  routes.add(
    'POST /api/calls/:callId/guests',
    async ({ params: { callId }, body: { number }, session: { account } }) => {
      const [{ node }, { seatId }] = getOwnCall(parts, account, callId);
      const added = await sendCallCommand(parts, node, 'addGuest', { call: callId, seat: seatId, number });
      identity.audit(account.accountId, 'guestAdded', callId, 'done', { guest: maskNumber(number) });
      return added;
    },
  );
  routes.add('POST /api/calls/:callId/on-call', async ({ params: { callId }, session: { account } }) => {
    const [call, seat] = getOwnCall(parts, account, callId);
    // Call control rejects a department without an on-call number.
    const onCallDepartment = findOnCallDepartment(live.directory, call, seat) ?? call.departmentId ?? 'none';
    const command = { call: callId, seat: seat.seatId, onCallDepartment };
    const added = await sendCallCommand(parts, call.node, 'addGuest', command);
    identity.audit(account.accountId, 'onCallAdded', callId, 'done', { departments: onCallDepartment });
    return added;
  });
  routes.add('DELETE /api/calls/:callId/guests/:guestId', ({ params: { callId, guestId }, session }) => {
    const [{ node, conference }] = getOwnCall(parts, session.account, callId);
    // An agent cannot hang up a supervisor.
    if (conference?.guests.find((one) => one.guestId === guestId)?.role !== 'participant')
      throw requestErrors.PANEL_NOT_FOUND({ what: 'guest', id: guestId });
    return sendCallCommand(parts, node, 'removeGuest', { call: callId, guest: guestId });
  });
}

function addMonitorRoutes(routes: RouteRegistry, parts: RouteParts): void {
  const { audit, identity, live } = parts;
  routes.add('PUT /api/calls/:callId/monitor', async ({ params: { callId }, body, session: { account } }) => {
    const { accountId } = account;
    const { agentSeatId, mode } = body;
    const call = findCall(parts, callId);
    const agentSeat = live.siteSnapshot().seats.find(({ seatId }) => seatId === agentSeatId);
    if (call === undefined || agentSeat === undefined || !isConnectedAt(call, agentSeatId))
      throw requestErrors.PANEL_NOT_FOUND({ what: 'call', id: callId });
    if (!isOwnDepartment(account, call, agentSeat)) {
      identity.audit(accountId, 'monitoringFailed', callId, 'refused', { why: 'MONITOR_OTHER_DEPARTMENT' });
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
    await audit.appendProven(identity.newAuditEntry(accountId, 'callMonitored', callId, 'done', detail), 0);
    try {
      const command = { call: callId, agentSeat: agentSeatId, seat, mode, account: accountId };
      return await sendCallCommand(parts, call.node, 'monitorCall', command);
    } catch (error) {
      const why = isOperatingError(error) ? error.code : 'fault';
      identity.audit(accountId, 'monitoringFailed', callId, 'failed', { why });
      throw error;
    }
  });
  routes.add('DELETE /api/calls/:callId/monitor', ({ params: { callId }, session: { account } }) => {
    const call = findCall(parts, callId);
    const guest = call && findMonitor(call, account.accountId);
    if (call === undefined || guest === undefined) return { done: true };
    return sendCallCommand(parts, call.node, 'removeGuest', { call: callId, guest: guest.guestId });
  });
}

export function addConferenceRoutes(routes: RouteRegistry, parts: RouteParts): void {
  addGuestRoutes(routes, parts);
  addMonitorRoutes(routes, parts);
}
