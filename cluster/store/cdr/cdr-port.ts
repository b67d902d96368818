/**
 * Writes call detail records (CDRs). Every call has exactly one, opened at the first INVITE and always closed. No
 * method blocks or throws, and a repeated report is written once. Times are wall-clock milliseconds and default to now.
 */

export interface CallAttributes {
  /** The department's name in the routing config, or null if the call has not been queued. */
  readonly department: string | null;
  /** The call's priority in the queue. */
  readonly priority: number;
  readonly isEmergency: boolean;
  /** When the call was first answered. */
  readonly answeredWallMs: number | null;
  /** The last seat that was connected to the caller. */
  readonly seat: string | null;
  readonly agent: string | null;
  /** Null if it is unknown whether the call is recorded. */
  readonly recording: boolean | null;
}

export interface OpenedCall extends Partial<CallAttributes> {
  readonly callId: string;
  /** Generation of the service address that owns the call. */
  readonly generation: number;
  readonly direction: 'inbound' | 'internal' | 'outbound';
  /** A normalised number or a seat. Empty if the number is withheld. */
  readonly caller: string;
  readonly dialled: string;
  readonly openedWallMs: number;
  /** The trunk on which the call arrived. It is stored in the `opened` step. */
  readonly trunkId?: string;
  /** The same at every node that receives the carrier's INVITE. It is stored in the `opened` step. */
  readonly inviteKey?: string;
}

/** A carrier's call that was refused without a CDR. Reports count it unless another node has taken the call. */
export interface RefusedCall extends Required<Pick<OpenedCall, 'callId' | 'trunkId' | 'inviteKey'>> {
  /** The department of the dialled number, or empty. */
  readonly department: string;
}

/** A period that an agent spent in one state. */
export interface AgentStateRecord {
  readonly seatId: string;
  readonly agentId: string;
  /** One of ready, notReady, talking or wrapUp. */
  readonly state: string;
  /** The reason code of `notReady`. */
  readonly reason: string | null;
  /** The call to which a wrap-up belongs. */
  readonly callId: string | null;
  readonly fromWallMs: number;
  readonly toWallMs: number;
}

export interface CallStepRecord {
  /** A stable identifier, such as queued, offered or answered. */
  readonly kind: string;
  /** A telephone number must have the key `number`, which is stored encrypted. */
  readonly detail?: Readonly<Record<string, string>>;
}

export interface CallEnd {
  /** A stable identifier. */
  readonly reason: string;
  /** MOS of the worse leg, from 1.0 to 5.0. Undefined if unknown. */
  readonly mos?: number;
  /** When the conversation ended, if the caller stayed on the line for a survey. */
  readonly talkEndWallMs?: number;
  /** Further details for the final step. */
  readonly detail?: CallStepRecord['detail'];
}

export interface TriggerRecord {
  /** Chosen by the code that reports the trigger. An undo uses the same ID. */
  readonly triggerId: string;
  readonly callId: string;
  /** One of number, key, text, speech, question or hotKey. */
  readonly input: string;
  /** The DTMF digit, number or keyword that matched. Never a patient's whole sentence. */
  readonly word: string;
  /** A person or an external recogniser; for speech, where it was heard: ivr, queue or conversation. */
  readonly source: string;
  /** From 0 to 1. */
  readonly confidence: number;
  /** The rule that matched. */
  readonly reason: string;
  /** The result of the trigger. */
  readonly outcome: string;
}

/** A queue entry whose caller has hung up and will be called back. */
export interface CallbackRecord {
  readonly entryId: string;
  readonly callId: string;
  readonly generation: number;
  readonly department: string;
  readonly priority: number;
  /** The skills that an agent must have. */
  readonly skills: readonly string[];
  /** Undefined for an ordinary queue entry. */
  readonly trigger: string | undefined;
  readonly number: string;
  /** The trunk on which the original call arrived. */
  readonly trunkId: string;
  /** `requested`: the caller pressed the callback key. `lost`: the call was dropped. `abandoned`: an emergency caller hung up unanswered. */
  readonly reason: 'requested' | 'lost' | 'abandoned';
  /** Home node of the service address on which the original call arrived. */
  readonly homeNodeId: string;
  /** Start of the waiting time, which is never reset. */
  readonly arrivedWallMs: number;
  /** `leftOut`: the queue had no room for it. */
  readonly state: 'waiting' | 'calling' | 'done' | 'givenUp' | 'leftOut';
  readonly attempts: number;
}

export interface CdrPort {
  /**
   * Opens the CDR at the first INVITE, or with the current state of a call adopted from the partner or the previous
   * process.
   */
  open(call: OpenedCall): void;
  /** Updates fields of an open CDR. */
  change(callId: string, fields: Partial<CallAttributes>): void;
  /** Appends a step to the call's history, together with the fields that it changes. */
  step(callId: string, step: CallStepRecord, fields?: Partial<CallAttributes>): void;
  /** Closes the CDR and appends a final step. */
  close(callId: string, end: CallEnd): void;
  /** Hands the CDR off together with its call. This process no longer writes to it. */
  leave(callId: string): void;
  /**
   * Sets the disposition code that the agent chose. This usually happens after the call has ended, and it may be
   * corrected later.
   */
  disposition(callId: string, code: string): void;
  refused(call: RefusedCall): void;
  trigger(trigger: TriggerRecord): void;
  undoTrigger(triggerId: string): void;
  callback(entry: CallbackRecord): void;
  /**
   * Closes the CDRs that were left open when an earlier process on this node crashed.
   * @param continuingCallIds IDs of calls that continue here. Their CDRs are treated as if this process had opened them.
   * @returns IDs of the calls whose CDRs were closed.
   */
  closeOrphans(reason: string, continuingCallIds: ReadonlySet<string>): readonly string[];
}
