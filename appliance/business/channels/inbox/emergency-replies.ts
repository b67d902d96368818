/** Decides what an emergency conversation still needs from the staff. Pure. */
import type { TrackedConversation } from './conversation-store.js';
import type { ConversationSummary } from './schemas.js';

/**
 * How long the agent alone is asked for a reply. A page learns of an offer up to 3 s later, so colleagues hear of a new
 * emergency within 10 s.
 */
const OFFER_AFTER_MS = { firstReply: 6000, laterReply: 30_000 } as const;

/** Returns since when the patient of an open emergency has been waiting for a reply, or null. A new agent does not reset it. */
export function findEmergencyWait(conversation: TrackedConversation): number | null {
  const { state, isUnresolved, emergencyWallMs, unansweredWallMs, patientWaitsWallMs } = conversation;
  if (isUnresolved === 0 || (state !== 'queued' && unansweredWallMs === null)) return null;
  return Math.max(emergencyWallMs ?? 0, patientWaitsWallMs ?? unansweredWallMs ?? 0);
}

/** Whether the agent may take the conversation, from the queue or from a colleague. */
export function isOfferedTo(conversation: TrackedConversation, agentId: string, nowWallMs: number): boolean {
  const { state, agent, hasWritten, emergencyWallMs, unansweredWallMs } = conversation;
  if (findEmergencyWait(conversation) === null) return false;
  if (state === 'queued') return true;
  const waitedMs = nowWallMs - Math.max(unansweredWallMs ?? 0, emergencyWallMs ?? 0);
  return agent !== agentId && waitedMs >= OFFER_AFTER_MS[hasWritten === 1 ? 'laterReply' : 'firstReply'];
}

/**
 * Only an outcome closes an emergency. A user may end the conversation and leave the emergency open only if the patient has
 * had a reply and has asked to be called.
 */
export function decideOutcomeNeed(conversation: TrackedConversation): ConversationSummary['outcomeNeed'] {
  const { state, callback, isUnresolved, isReplied } = conversation;
  if (isUnresolved === 0) return 'none';
  if (state === 'ended') return 'optional';
  return isReplied === 0 || callback === 'offered' ? 'required' : 'optional';
}
