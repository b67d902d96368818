/** What became of an incoming call (docs/adr/0138-one-outcome-for-each-call.md). Pure. */

/**
 * The values of `report_segments.outcome` that each outcome counts. Most are end reasons or diagnoses. Any other value is a fault, so
 * the outcomes add up whatever a later release writes.
 */
export const STORED_OUTCOMES = {
  callsAnswered: ['answered', 'completed'],
  callsSelfServed: ['selfServed'],
  callsCallback: ['callback'],
  callsLeftQueue: ['abandoned'],
  callsLeftIvr: ['leftIvr'],
  // Older CDRs do not say whether the IVR had served the caller.
  callsEndedInIvr: ['selfService'],
  callsAfterHours: ['closed'],
  callsUnanswered: ['unanswered', 'maxWait', 'noAnswer', 'busy', 'declined', 'closedByOperator'],
  callsRefused: ['refused', 'notAllowed', 'noRoute', 'noCapacity'],
} as const;

type Listed = keyof typeof STORED_OUTCOMES;
export type CallOutcome = Listed | 'callsFailed';
const LISTED = Object.keys(STORED_OUTCOMES) as readonly Listed[];
export const INCOMING_OUTCOMES: readonly CallOutcome[] = [...LISTED, 'callsFailed'];

export function callOutcomeOf(stored: string): CallOutcome {
  return LISTED.find((name) => STORED_OUTCOMES[name].some((one) => one === stored)) ?? 'callsFailed';
}

/** One node's record of a carrier's INVITE. */
export interface Attempt {
  readonly callId: string;
  /** The same for all attempts of a call. */
  readonly inviteKey: string;
  readonly wallMs: number;
  /** 0: refused without a CDR, 1: refused or given to another node, 2: accepted, 3: answered by a person. */
  readonly progress: number;
}

const ANSWERED = 3;

/**
 * Returns the IDs of the attempts that are not calls of their own, because the same INVITE got further at another node.
 * Progress decides before time does, because the nodes' clocks may differ. An answered attempt always counts.
 */
export function findSuperseded(attempts: readonly Attempt[]): ReadonlySet<string> {
  const inOrder = attempts.toSorted(
    (one, other) =>
      one.progress - other.progress || one.wallMs - other.wallMs || (one.callId < other.callId ? -1 : 1),
  );
  const last = new Map(inOrder.map(({ inviteKey, callId }) => [inviteKey, callId]));
  return new Set(
    attempts.flatMap(({ callId, inviteKey, progress }) =>
      progress === ANSWERED || last.get(inviteKey) === callId ? [] : callId,
    ),
  );
}
