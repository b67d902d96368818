/**
 * The supervisor of one emergency call, from the moment that it becomes one until it ends (ADR 89). Pure. Its state is
 * part of the call's, so its clock continues after a takeover.
 *
 *     talking ◄──► held ── 60 s ──► alert `held`
 *        ▲ │        │
 *        │ ▼        ▼
 *        └─ alone ── a transfer rings for 15 s ──► the ladder: reserved seat, all agents, external number
 *             └───── nobody answers ──► advice to the caller every 30 s, and alert `unanswered`
 *
 * The ACD runs the ladder, on the time for which the caller has been alone. The supervisor never ends a leg.
 */
import { decideAttendance, findEmergencyLeg } from '../../calls/model/call-attendance.js';
import { findHelperLeg } from '../../calls/model/call-outcome.js';
import type { CallEvent, CallState, Supervision } from '../../calls/model/call-types.js';
import { isOfferedByOtherNode } from '../../calls/model/tie-trunk.js';

/** How long the destination of a transfer rings alone. A mobile phone needs up to 8 s before it starts to ring. */
const TRANSFER_RING_MS = 15_000;
const HOLD_ALERT_MS = 60_000;
/** How long the ladder's last step rings before the caller is advised. */
const LAST_STEP_MS = 15_000;
/** The wait before the advice when nothing rings at all. It allows for two attempts at the external number. */
const NOTHING_RINGS_MS = 10_000;
const ADVICE_INTERVAL_MS = 30_000;
/** A caller who still hears ringback is answered first, and hears the advice this much later. */
const ANSWER_MS = 1000;
/** Below the shortest ringback timeout of any carrier network; mobile networks give up after a minute. */
const RINGBACK_MS_MAX = 45_000;

export interface Surroundings {
  /** The department of the emergency number. */
  readonly departmentId: string;
  readonly emergencyExternalAfterMs: number;
  /** Whether the ACD has the call as an emergency. An adopted call has no entry until its dialogs are confirmed. */
  readonly isOnLadder: boolean;
  /** Whether a phone or the external number is ringing for the call, here or on another node. */
  readonly isRinging: boolean;
}

export interface SupervisionStep {
  /** The same object if nothing has changed; undefined if the call needs no supervisor. */
  readonly supervision: Supervision | undefined;
  readonly events: readonly CallEvent[];
}

export function nextSupervision(call: CallState, around: Surroundings, nowWallMs: number): SupervisionStep {
  const own = findEmergencyLeg(call);
  if (own === undefined) return { supervision: undefined, events: [] };
  const attendance = decideAttendance(call, own);
  const supervision =
    call.supervision?.attendance === attendance
      ? call.supervision
      : { attendance, sinceWallMs: nowWallMs, departmentId: around.departmentId };
  const elapsedMs = nowWallMs - supervision.sinceWallMs;
  if (attendance === 'held' && elapsedMs >= HOLD_ALERT_MS && supervision.alert === undefined)
    return { supervision: { ...supervision, alert: 'held' }, events: [] };
  if (attendance === 'talking') return { supervision: withAudioAlert(call, supervision), events: [] };
  if (attendance !== 'alone' || call.name !== 'waiting') return { supervision, events: [] };
  if (call.queuePosition?.trigger === undefined)
    return { supervision, events: elapsedMs >= TRANSFER_RING_MS ? [{ kind: 'transferOverdue' }] : [] };
  if (!isAdviceDue(call, supervision, around, nowWallMs))
    return { supervision: withAudioAlert(call, supervision), events: [] };
  const adviceDueWallMs = nowWallMs + (call.caller.isAnswered ? ADVICE_INTERVAL_MS : ANSWER_MS);
  return {
    supervision: { ...supervision, alert: 'unanswered', adviceDueWallMs },
    events: [{ kind: 'adviceDue' }],
  };
}

function withAudioAlert(call: CallState, supervision: Supervision): Supervision {
  if (supervision.alert === 'unanswered') return supervision;
  const helperLegId = (findHelperLeg(call) ?? call.other)?.legId;
  const isUnheard = call.unheardLegId !== undefined && call.unheardLegId === helperLegId;
  const alert = isUnheard ? 'noAudio' : undefined;
  return alert === supervision.alert ? supervision : { ...supervision, alert };
}

function isAdviceDue(
  call: CallState,
  { sinceWallMs, adviceDueWallMs }: Supervision,
  { isOnLadder, isRinging, emergencyExternalAfterMs }: Surroundings,
  nowWallMs: number,
): boolean {
  const { caller, queuePosition, openedWallMs } = call;
  // To the node that has handed the call over, an answer means that a person has taken it.
  if (!isOnLadder || isOfferedByOtherNode(call)) return false;
  if (adviceDueWallMs !== undefined) return nowWallMs >= adviceDueWallMs;
  if (!caller.isAnswered && nowWallMs - openedWallMs >= RINGBACK_MS_MAX) return true;
  const waitedMs = nowWallMs - Math.max(sinceWallMs, queuePosition?.urgentSinceWallMs ?? 0);
  return waitedMs >= (isRinging ? emergencyExternalAfterMs + LAST_STEP_MS : NOTHING_RINGS_MS);
}
