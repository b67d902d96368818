/** Gives calls and conversations one shape. */
import type { Conversation } from '#cluster/contracts/conversations.js';
import { POOR_MOS } from '#cluster/schema/diagnosis.js';
import type { Cdr } from '#cluster/store/cdr/cdr-read-port.js';
import { numberFor, type Actor } from '../../base/model/actor.js';
import type { ContactSummary } from './schemas.js';

export function summariseCall(call: Cdr): ContactSummary {
  const lastPhase = call.answeredWallMs === null ? 'waitedMs' : 'talkedMs';
  return {
    contactId: call.callId,
    channel: 'call',
    direction: call.direction,
    openedWallMs: call.openedWallMs,
    caller: call.caller,
    dialled: call.dialled,
    divertedFrom: call.divertedFrom,
    department: call.department,
    agent: call.agent,
    isEmergency: call.isEmergency,
    isRecorded: call.recording === true,
    isPoorQuality: call.mos !== null && call.mos < POOR_MOS,
    waitedMs: call.waitedMs,
    talkedMs: call.talkedMs,
    estimated: call.isEndEstimated ? lastPhase : null,
    endReason: call.endedWallMs === null ? null : (call.endReason ?? ''),
    ...(call.diagnosis !== undefined && { diagnosis: call.diagnosis }),
    disposition: call.disposition,
  };
}

export function summariseConversation(conversation: Conversation): ContactSummary {
  const { queuedWallMs, answeredWallMs, endedWallMs, disposition } = conversation;
  const between = (from: number | null, to: number | null): number | null =>
    from === null || to === null ? null : to - from;
  return {
    contactId: conversation.id,
    channel: conversation.channel,
    direction: 'inbound',
    openedWallMs: conversation.createdWallMs,
    caller: conversation.phone ?? '',
    dialled: '',
    divertedFrom: null,
    department: conversation.department,
    agent: conversation.state === 'queued' ? null : conversation.agent,
    isEmergency: conversation.emergencyWallMs !== null,
    isRecorded: false,
    isPoorQuality: false,
    waitedMs: between(queuedWallMs, answeredWallMs ?? endedWallMs),
    talkedMs: between(answeredWallMs, endedWallMs),
    estimated: null,
    endReason: conversation.endedBy,
    disposition: disposition === '' ? null : disposition,
  };
}

export function maskFor(actor: Actor, contact: ContactSummary): ContactSummary {
  const { direction, caller, dialled, divertedFrom } = contact;
  return {
    ...contact,
    caller: numberFor(actor, caller),
    // The called number of an inbound call is the hospital's own.
    dialled: direction === 'inbound' ? dialled : numberFor(actor, dialled),
    divertedFrom: divertedFrom === null ? null : numberFor(actor, divertedFrom),
  };
}

/** Returns the number of the party outside the hospital. */
export function partyOf({ direction, caller, dialled }: ContactSummary): string {
  return direction === 'inbound' ? caller : dialled;
}

/** Merges lists without duplicates. It sorts as the queries do, so that the last contact is the cursor of each. */
export function newestOf(contacts: readonly ContactSummary[], limit: number): readonly ContactSummary[] {
  return [...new Map(contacts.map((contact) => [contact.contactId, contact])).values()]
    .sort((a, b) => b.openedWallMs - a.openedWallMs || (a.contactId < b.contactId ? 1 : -1))
    .slice(0, limit);
}
