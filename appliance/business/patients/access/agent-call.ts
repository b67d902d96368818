/** The contact that an agent is serving. The panel finds it in the live state of the site, which proves the agent's access. */
import type { Conversation } from '#cluster/contracts/conversations.js';
import type { Actor } from '../../base/model/actor.js';
import type { ChosenBy } from './model/chosen-by.js';

/** An agent who is still typing when wrap-up ends can send the note for this long after the call. */
export const LATE_NOTE_MS = 3_600_000;

export interface AgentCall {
  readonly account: Actor;
  readonly callId: string;
  /** The external party's full number; empty if withheld or unknown. */
  readonly number: string;
  readonly openedWallMs: number;
  readonly isAnswered: boolean;
  /** Who has chosen the number. */
  readonly chosenBy: ChosenBy;
  /** The contact has come in, or through a queue, so the agent may search and register. It says nothing about the number. */
  readonly isFromPatient: boolean;
  /** An outside party has dialled this call, and is connected to the agent's seat now. A callback does not count. */
  readonly isCallerOnLine?: boolean;
  readonly isRecorded: boolean;
  /** An outside caller, and no member of staff, made the call an emergency. Known only until it ends. */
  readonly hasArrivedAsEmergency?: boolean;
  /** Present if the contact is a chat or an SMS conversation, whose ID then takes the place of the call ID. */
  readonly conversation?: Conversation;
}
