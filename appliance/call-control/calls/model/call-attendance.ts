/** Describes who is with an emergency caller, from the call's state. */
import { connectedLegs } from './call-media.js';
import { callerLegId } from './call-draft.js';
import type { Attendance, CallState, Leg } from './call-types.js';
import { isUrgent } from './shown-number.js';
import { findTieNodeId } from './tie-trunk.js';

/**
 * Returns the leg of the person who needs help. It is not always `caller`: the agent is the caller of a callback, and a
 * ward's phone can dial the emergency number.
 * @returns Undefined for an ordinary call, and while the patient of a callback has not answered.
 */
export function findEmergencyLeg(call: CallState): Leg | undefined {
  if (call.name === 'ended' || !isUrgent(call)) return undefined;
  const legs = call.other === undefined ? [call.caller] : [call.caller, call.other];
  const external = legs.find(({ party }) => party.kind === 'trunk' && findTieNodeId(party) === undefined);
  if (call.direction !== 'internal') return external;
  return legs.find(({ legId }) => legId === callerLegId(call.callId)) ?? external ?? call.caller;
}

/** @param own The leg from `findEmergencyLeg`. */
export function decideAttendance(call: CallState, own: Leg): Attendance {
  const { transfer, silentLegId } = call;
  if (transfer?.consultationCallId !== undefined) return transfer.byLegId === silentLegId ? 'alone' : 'held';
  const helper = connectedLegs(call).find(({ legId }) => legId !== own.legId);
  if (helper === undefined || helper.legId === silentLegId) return 'alone';
  return helper.isHolding ? 'held' : 'talking';
}

/** Whether an emergency caller has talked to a person, and is now without one. Still true once the call has ended. */
export function isLeftAlone({ supervision, answeredWallMs }: CallState): boolean {
  return answeredWallMs !== undefined && supervision?.attendance === 'alone';
}
