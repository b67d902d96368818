/**
 * Decides whether the end of a leg finishes an emergency (ADR 89). Pure. These functions list what counts, and everything else
 * leaves the emergency open: a caller who is still there returns to the ladder, and one who has gone is called back.
 */
import { findEmergencyLeg } from './call-attendance.js';
import { callerLegId } from './call-draft.js';
import type { CallEvent, CallState, EmergencyOutcome, Leg } from './call-types.js';
import { isUrgent } from './shown-number.js';
import { findTieNodeId } from './tie-trunk.js';

/** Less than this is a handset that was lifted and dropped. */
const CONVERSATION_MS = 2000;
/**
 * A callback may reach the patient's mailbox, which sends audio too. An agent recognises a greeting within this time. A longer
 * callback is not dialled again, but only a person closes its entry.
 */
const CALLBACK_CONVERSATION_MS = 10_000;

/** Returns the leg that has the emergency caller, while neither party holds the call and nobody else is being sought. */
export function findHelperLeg(call: CallState): Leg | undefined {
  const { name, caller, other, joining, consultation, conversation } = call;
  const own = consultation === undefined ? findEmergencyLeg(call) : undefined;
  if (own === undefined || caller.isHolding || other?.isHolding === true) return undefined;
  if (name === 'talking') return own === caller ? other : caller;
  // A clinician who was in the conversation is replacing the agent.
  return joining?.leg.legId === conversation?.legId ? joining?.leg : undefined;
}

/** Whether this is the agent who has placed a callback. */
export function isCallingBack({ callId, callback }: CallState, legId: string): boolean {
  return callback !== undefined && legId === callerLegId(callId);
}

/** Whether the caller has exchanged audio with someone for long enough, at any time in this call. */
export function hasTalked(call: CallState, nowWallMs: number): boolean {
  if (call.conversation === undefined) return false;
  const { legId, sinceWallMs } = call.conversation;
  return nowWallMs - sinceWallMs >= (isCallingBack(call, legId) ? CALLBACK_CONVERSATION_MS : CONVERSATION_MS);
}

/** Whether a normal hang-up would finish the emergency now. */
export function isInConversation(call: CallState, nowWallMs: number): boolean {
  const legId = findHelperLeg(call)?.legId;
  return hasTalked(call, nowWallMs) && legId === call.conversation?.legId && legId !== call.unheardLegId;
}

/** @returns Undefined if the emergency stays open, and for an ordinary call. */
export function decideOutcome(
  call: CallState,
  { legId, by }: Extract<CallEvent, { kind: 'legEnded' }>,
  nowWallMs: number,
): EmergencyOutcome | undefined {
  const helper = findHelperLeg(call);
  const isParty = legId === call.caller.legId || legId === call.other?.legId;
  if (helper === undefined || !isParty || by !== 'party') return undefined;
  // The caller may have given up on a phone that has just died. The phone's own BYE shows that it has not.
  const mayBeDead = helper.legId === call.overdueLegId && legId !== helper.legId;
  const isFinished = isInConversation(call, nowWallMs) && !mayBeDead;
  // The other node knows about its agent's hold and keys, and makes this decision for its own call.
  if (findTieNodeId(helper.party) !== undefined)
    return isFinished || legId === helper.legId ? { kind: 'moved' } : undefined;
  return isFinished ? { kind: 'conversation', by: helper.party } : undefined;
}

/** Returns the legs on the hospital's side of an emergency, whether or not they hold the call or are handing it on. */
export function listHelperLegs(call: CallState): readonly Leg[] {
  if (call.name === 'ended' || !isUrgent(call) || call.consultation !== undefined) return [];
  const own = findEmergencyLeg(call);
  if (own === undefined) return isCallingBack(call, call.caller.legId) ? [call.caller] : [];
  return [call.caller, call.other, call.joining?.leg].flatMap((leg) =>
    leg === undefined || leg === own ? [] : leg,
  );
}

/** An outcome lapses if more happens after it was given: a new emergency, a caller who needs another person, or that person's conversation. */
export function isOutcomeOutdated(before: CallState, after: CallState): boolean {
  const isOnLadder = ({ queuePosition }: CallState): boolean => queuePosition?.trigger !== undefined;
  return (
    (isUrgent(after) && !isUrgent(before)) ||
    (isOnLadder(after) && !isOnLadder(before)) ||
    (after.name === 'talking' && before.name === 'connecting')
  );
}
