/** What the business process and the panel share about queued and active conversations (docs/developer/inbox.md). */
import type { ConversationNotice } from '../contracts/conversations.js';
import type { NewMessage } from './conversation-rows.js';

/** The ID of the message that holds the number which a chat's patient has entered for an emergency callback. */
export const CALLBACK_MESSAGE_ID = 'callback';

const OWN = 'FROM conversation_messages WHERE conversation_id = conversations.id';

/**
 * An expression on a conversation's row: since when its agent has owed a reply, or NULL. The time starts at the
 * assignment, or at the patient's first message after the agent's last one.
 */
export const UNANSWERED_WALL_MS = `(SELECT MIN(wall_ms) ${OWN} AND (sender = 'patient' OR notice = 'assigned')
  AND position >= (SELECT MAX(position) ${OWN} AND (sender = 'agent' OR notice = 'assigned')))`;

/** @param id Unique in the conversation. A notice that may occur only once uses a fixed one. */
export function noticeOf(id: string, notice: ConversationNotice, wallMs: number): NewMessage {
  return { id, sender: 'system', notice, text: '', wallMs };
}
