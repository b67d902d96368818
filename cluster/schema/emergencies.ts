/** The vocabulary of the list of emergencies (docs/developer/emergency-list.md). */

export const EMERGENCY_CHANNELS = ['call', 'chat', 'sms'] as const;
export type EmergencyChannel = (typeof EMERGENCY_CHANNELS)[number];

/**
 * - rejected: Wardline could not connect the call.
 * - possibleCopy: the call began and ended with one that Wardline made, so it may be that call, forwarded back (ADR 159).
 * - suspected: the patient left without saying whether it is urgent.
 * - unopened: the message could open no chat.
 * - unreadable: triage could not read the whole text.
 */
export const EMERGENCY_REASONS = [
  'emergency',
  'rejected',
  'possibleCopy',
  'suspected',
  'unopened',
  'unreadable',
] as const;
export type EmergencyReason = (typeof EMERGENCY_REASONS)[number];

/** The outcomes that a user can choose. */
export const STAFF_OUTCOMES = ['helped', 'referred', 'unreachable', 'notEmergency', 'nuisance'] as const;

/** The outcomes that an agent can give an emergency call from the desk phone, with the disposition code of each (ADR 157). */
const OUTCOME_CODES = { helped: '991', notEmergency: '992', nuisance: '993' } as const;
export type AgentOutcome = keyof typeof OUTCOME_CODES;

export function isAgentOutcome(outcome: string): outcome is AgentOutcome {
  return Object.hasOwn(OUTCOME_CODES, outcome);
}

/** Lists the outcomes' codes, except those that the hospital already uses for dispositions of its own. */
export function listOutcomeCodes(
  dispositions: readonly { readonly code: string }[],
): readonly { readonly outcome: AgentOutcome; readonly code: string }[] {
  return Object.entries(OUTCOME_CODES).flatMap(([outcome, code]) =>
    isAgentOutcome(outcome) && dispositions.every((own) => own.code !== code) ? { outcome, code } : [],
  );
}

/**
 * - conversation: a conversation with a person has ended normally.
 * - calledBack: the same, in a callback. Only release 1.3 has recorded this.
 * - endedByAgent: a user of the panel has ended the call on purpose.
 * - withdrawn: a user has taken the escalation back.
 * - moved: the caller is in another call or at another node, with an entry of its own.
 */
export const EMERGENCY_OUTCOMES = [
  ...STAFF_OUTCOMES,
  'conversation',
  'calledBack',
  'endedByAgent',
  'withdrawn',
  'moved',
] as const;
export type EmergencyOutcome = (typeof EMERGENCY_OUTCOMES)[number];

export interface NewEmergency {
  /** The ID of the call or conversation, if there is one. */
  readonly id: string;
  readonly channel: EmergencyChannel;
  readonly reason: EmergencyReason;
  readonly department: string;
  readonly contactId?: string | undefined;
  /** Normalised. */
  readonly phone?: string | undefined;
  readonly text?: string | undefined;
  /** Identifies the SIP Call-ID. */
  readonly inviteHash?: string | undefined;
  readonly wallMs: number;
}

export interface EmergencyClosing {
  readonly outcome: EmergencyOutcome;
  /** See `AGENT_OWNER`. */
  readonly by?: string | undefined;
  readonly note?: string | undefined;
  readonly wallMs: number;
}

/** An entry whose number and text are encrypted, so that it may be written to a journal. */
export interface EncryptedEmergency extends NewEmergency {
  readonly phoneHash?: string | undefined;
}

/** What call control knows of an emergency. Each report is complete, because an earlier one may be on a failed node's disk. */
export interface EmergencyReport<Entry = EncryptedEmergency> {
  readonly entry: Entry;
  readonly closing?: Omit<EmergencyClosing, 'note'> | undefined;
  /**
   * The start of a call that has had a conversation or an outcome from an agent. That also applies to the entries of the calls from
   * this number which had ended by then.
   */
  readonly talkWallMs?: number | undefined;
}

/** An owner is an account ID, or this prefix and an agent ID: an agent with only a desk phone has no account. */
export const AGENT_OWNER = 'agent:';
