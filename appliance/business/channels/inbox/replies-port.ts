/** Lets the feature that has sent a reminder act on the reply, instead of an agent (campaigns/replies). */
import type { ConversationLanguage } from '#cluster/contracts/conversations.js';
import type { Statement } from '#cluster/store/store-port.js';

/** An SMS that is no opt-out, shows no sign of an emergency, and belongs to no open conversation. */
export interface ReceivedReply {
  readonly id: string;
  readonly number: string;
  readonly text: string;
  readonly wallMs: number;
  readonly language: ConversationLanguage;
  /** The other messages from the same number that are being read together with it. */
  readonly otherTexts: readonly string[];
}

export interface PlannedReply {
  readonly needsAgent: boolean;
  /** They run before the SMS is marked, in the same transaction. */
  readonly statements: readonly Statement[];
}

/** @returns Undefined if the SMS does not concern the feature. */
export type PlanReply = (sms: ReceivedReply) => Promise<PlannedReply | undefined>;
