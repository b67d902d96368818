/**
 * What a feature declares to have its patients called by agents. It keeps the holder in the patient's own row, where the same
 * write can withdraw the patient or move on to another channel. A write may throw STORE_REFUSED if the row has changed.
 */
import type { CallList, CallTask, ListAgent } from '#cluster/contracts/call-lists.js';
import type { AgentResult } from '#cluster/schema/campaign-states.js';
import type { NewTicket } from '../../patients/tickets/open-ticket.js';

export interface Outcome {
  /** Undefined returns the patient to the list. */
  readonly result: AgentResult | undefined;
  readonly callId: string | null;
  /** No answered call proves the result. It ends the agents' attempts, and must change nothing else. */
  readonly isUnproven: boolean;
}

export interface HeldPatient {
  readonly task: CallTask;
  readonly isOwnList?: boolean;
  /** The agent has verified the patient, who has therefore spoken, on whichever phone. */
  readonly isVerified?: boolean;
  /** For a supervisor's ticket. `declined` says what that result means in this list. */
  readonly describe: () => Promise<
    Pick<NewTicket, 'patientRef' | 'department' | 'description'> & { readonly declined: string }
  >;
  /** Extends the reservation for a call. @returns false if the patient must not be called now. */
  readonly renew: (untilWallMs: number) => Promise<boolean>;
  readonly finish: (outcome: Outcome) => Promise<void>;
}

export interface CallListSupplier {
  readonly list: (agent: ListAgent) => Promise<readonly CallList[]>;
  /**
   * Tries to reserve the patient who has waited longest, and puts off one who must not be called now.
   * @returns false if no patient is due.
   */
  readonly tryNext: (listId: string, agent: ListAgent, untilWallMs: number) => Promise<boolean>;
  readonly findHeld: (agent: ListAgent) => Promise<HeldPatient | undefined>;
}
