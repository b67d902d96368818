/** What the ACD does for web chats and SMS conversations (docs/developer/inbox.md). It keeps no state about them. */
import { method, type ParamsOf } from '../base/contract.js';
import { array, boolean, integer, object, optional, text } from '../base/params.js';

const id = text(64);

export interface Assignment {
  readonly conversationId: string;
  readonly agentId: string;
  /** Differs from the requested department if another one covers for it. */
  readonly departmentId: string;
}

export const CONVERSATION_METHODS = {
  /** Chooses agents for as many conversations as possible. It changes no seat's state. */
  assignConversations: method({
    conversations: array(
      object({
        conversationId: id,
        departmentId: id,
        priority: integer(0),
        skills: array(id),
        queuedWallMs: integer(0),
        emergencyWallMs: optional(integer(0)),
        /** The agent who has transferred the conversation, or does not answer it. */
        excludedAgentId: optional(id),
      }),
    ),
    /** The agents whose workspace is open, with their number of active conversations and their limit. */
    agents: array(object({ agentId: id, active: integer(0), limit: integer(1) })),
  }).returns<readonly Assignment[]>(),
  /**
   * Queues an emergency callback. A second request for the same number replaces the first.
   * @param isVerified The patient has proved to have this number. Other numbers are subject to a site-wide limit.
   */
  requestEmergencyCallback: method({ conversationId: id, number: text(40), isVerified: boolean }).returns<{
    readonly isQueued: boolean;
  }>(),
};

export type ConversationMethods = typeof CONVERSATION_METHODS;
export type AssignmentRequest = ParamsOf<ConversationMethods['assignConversations']>;
