/** Decides which call a seat is serving. The server authorises with it, and the page follows it. Pure. */
import { isAtSeat } from '#web-admin/site-state/model/own-seat.js';
import type { SnapshotCall, SnapshotSeat } from '#web-admin/site-state/site-snapshot.js';
import { findExternalNumber } from '#web-admin/auth/model/mask-numbers.js';

export interface ServedCall {
  readonly callId: string;
  /** False while the phone is only ringing. */
  readonly isAnswered: boolean;
  /** Undefined if the call has ended, or is being taken over by another node. */
  readonly live: SnapshotCall | undefined;
}

/** An outbound call counts only once it is answered. Otherwise dialling a number would be a way to look it up. */
function hasPatient(call: SnapshotCall): boolean {
  if (findExternalNumber(call) === undefined) return false;
  const isConnected = [call.caller, call.other].some((party) => party?.kind === 'trunk');
  return isConnected || call.departmentId !== null;
}

/**
 * Returns the call with an external party that is ringing at the seat, connected to it, or in wrap-up there. During a
 * consultation it is still the patient's call.
 */
export function findServedCall(calls: readonly SnapshotCall[], seat: SnapshotSeat): ServedCall | undefined {
  const { seatId, callId } = seat;
  const atSeat = calls.filter((call) => isAtSeat(call, seatId) && hasPatient(call));
  // An emergency call may ring while the agent is still talking to another patient.
  const live = atSeat.find(({ ringingSeatIds }) => !ringingSeatIds.includes(seatId)) ?? atSeat[0];
  if (live !== undefined)
    return { callId: live.callId, isAnswered: !live.ringingSeatIds.includes(seatId), live };
  if (callId === undefined) return undefined;
  // The call continues elsewhere if the agent has transferred it.
  const transferred = calls.find((call) => call.callId === callId);
  if (transferred !== undefined && !hasPatient(transferred)) return undefined;
  // A conference guest's seat is busy with the call, but does not serve the patient.
  if (transferred?.conference?.guests.some(({ party }) => party.seatId === seatId) === true) return undefined;
  return { callId, isAnswered: true, live: transferred };
}
