/** Derives what the agent's phone is doing from the site snapshot. Pure. */
import { isAtSeat } from '#web-admin/site-state/model/own-seat.js';
import type { SnapshotCall, SnapshotSeat } from '#web-admin/site-state/site-snapshot.js';

/** `dialling` lasts until the called party answers. */
export type LinePhase = 'ringing' | 'dialling' | 'talking' | 'held';

export interface Line {
  readonly call: SnapshotCall;
  readonly phase: LinePhase;
}

export interface PhoneState {
  /** The call that the agent's commands apply to. */
  readonly active: Line | undefined;
  /** The call that waits while the agent consults in the active one. */
  readonly waiting: SnapshotCall | undefined;
  /** A call that rings in addition to the active one, such as an emergency. */
  readonly ringing: SnapshotCall | undefined;
  /** The seat is busy without being a party of a call: click-to-dial is ringing it, or it is a conference guest. */
  readonly pendingCallId: string | undefined;
}

function phaseOf({ ringingSeatIds, holdingSeatIds, other }: SnapshotCall, seatId: string): LinePhase {
  if (ringingSeatIds.includes(seatId)) return 'ringing';
  if (holdingSeatIds?.includes(seatId) === true) return 'held';
  return other === null ? 'dialling' : 'talking';
}

const PRECEDENCE: readonly LinePhase[] = ['talking', 'dialling', 'held', 'ringing'];

export function decidePhoneState(calls: readonly SnapshotCall[], seat: SnapshotSeat): PhoneState {
  const { seatId } = seat;
  const own = calls.filter((call) => call.state !== 'ended' && isAtSeat(call, seatId));
  const waiting = own.find((call) => call.consultationCallId !== undefined && call.other?.seatId === seatId);
  const [active, ...others] = own
    .filter((call) => call !== waiting)
    .map((call) => ({ call, phase: phaseOf(call, seatId) }))
    .sort((one, other) => PRECEDENCE.indexOf(one.phase) - PRECEDENCE.indexOf(other.phase));
  return {
    active,
    waiting,
    ringing: others.find(({ phase }) => phase === 'ringing')?.call,
    pendingCallId: own.length === 0 && seat.state === 'talking' ? seat.callId : undefined,
  };
}
