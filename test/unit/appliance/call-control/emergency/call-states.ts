/** States of an emergency call. All their times differ, so that a timer with the wrong origin fails a test. */
import type {
  CallState,
  Leg,
  QueuePosition,
  Supervision,
  Transfer,
} from '#appliance/call-control/calls/model/call-types.js';
import { openCall } from '#appliance/call-control/calls/model/next-call-state.js';

export const OPENED_MS = 1_700_000_000_000;
/** When the caller was put on hold or left alone. */
export const SINCE_MS = OPENED_MS + 600_000;

export const PATIENT: Leg = {
  legId: 'c-0',
  party: { kind: 'trunk', trunkId: 'main', number: '13800138000' },
  sdp: '',
  isAnswered: true,
  isHolding: false,
};
export const AGENT: Leg = { ...PATIENT, legId: 'c-1', party: { kind: 'seat', seatId: 's1' } };
export const POSITION: QueuePosition = {
  departmentId: 'fever',
  priority: 0,
  skills: [],
  arrivedWallMs: OPENED_MS + 2000,
  trigger: 'number',
};
export const ALONE: Supervision = { attendance: 'alone', sinceWallMs: SINCE_MS, departmentId: 'emergency' };
export const TRANSFER: Transfer = { byLegId: 'c-1', isReferred: false, recallSeatId: undefined };

export const ORDINARY = openCall(
  {
    callId: 'c',
    sipCallId: 'i',
    homeNodeId: 'a',
    mediaCallId: 'm',
    sdp: '',
    dialled: '1',
    direction: 'inbound',
    party: PATIENT.party,
  },
  OPENED_MS,
);
/** The caller is queued and hears ringback. */
export const RINGING: CallState = { ...ORDINARY, queuePosition: POSITION };
export const TALKING: CallState = {
  ...ORDINARY,
  name: 'talking',
  caller: PATIENT,
  other: AGENT,
  isEmergency: true,
  answeredWallMs: OPENED_MS + 7000,
};
export const HELD: CallState = { ...TALKING, other: { ...AGENT, isHolding: true } };
export const CONSULTING: CallState = {
  ...TALKING,
  name: 'waiting',
  other: undefined,
  transfer: { ...TRANSFER, consultationCallId: 'd' },
};
/** The agent has transferred the call and hung up. */
export const TRANSFERRED: CallState = { ...TALKING, name: 'waiting', other: undefined, supervision: ALONE };
export const REQUEUED: CallState = { ...TRANSFERRED, queuePosition: POSITION };
