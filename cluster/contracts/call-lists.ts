/** The lists from which agents call patients, whichever feature fills them (docs/developer/tasks.md). Nothing is masked. */
import { method } from '../base/contract.js';
import { array, object, oneOf, optional, text, type ObjectOf } from '../base/params.js';
import { AGENT_RESULTS, type AgentResult, type ContactBar } from '../schema/campaign-states.js';

export interface CallList {
  /** The kind of task. It selects the form and the words of the results. */
  readonly kind: 'callList' | 'followUp';
  readonly id: string;
  readonly name?: string;
  /** The number of patients who can be called now. */
  readonly due: number;
  readonly isQuiet: boolean;
}

/** A patient whom an agent has taken from a list. */
export interface CallTask extends Pick<CallList, 'kind' | 'id'> {
  readonly listName?: string;
  readonly departmentId?: string;
  readonly number: string;
  readonly name: string;
  readonly script?: string;
  readonly attempts: number;
  /** Why the patient must no longer be called. */
  readonly bar: ContactBar | null;
  /** False if only the result is left to do. */
  readonly mayCall: boolean;
  /** `release` returns the patient to the list. */
  readonly results: readonly (AgentResult | 'release')[];
}

const id = text(64);

/** `agent` is the account name. Without `departments`, the agent works for all of them. */
export const LIST_AGENT = { agent: text(200), departments: optional(array(id)) };
export type ListAgent = ObjectOf<typeof LIST_AGENT>;

/** Dialling and finishing throw CAMPAIGN_TASK_WITHDRAWN unless the agent holds the patient. */
export const CALL_LISTS_CONTRACT = {
  callLists: method(LIST_AGENT).returns<{
    readonly lists: readonly CallList[];
    readonly task: CallTask | null;
  }>(),
  /**
   * Reserves the next patient of a list, unless the agent holds one of any list. The result is null if none is due.
   * @throws CAMPAIGN_NOT_FOUND
   */
  takeCallTask: method({ id, ...LIST_AGENT }).returns<{ readonly task: CallTask | null }>(),
  /** Returns the number to dial. @throws CAMPAIGN_TASK_WITHDRAWN if the patient must not be called now. */
  dialCallTask: method({ id, ...LIST_AGENT }).returns<{
    readonly number: string;
    /** The agent has uploaded the list, and so has chosen its numbers. */
    readonly isOwnList: boolean;
  }>(),
  /**
   * Without a result, the patient returns to the list.
   * @param callId The agent's answered call to the number. Without it, what the patient is said to have answered is
   *   unproven: it goes to a supervisor in a ticket, and changes nothing else.
   */
  finishCallTask: method({
    id,
    ...LIST_AGENT,
    result: optional(oneOf(...AGENT_RESULTS)),
    callId: optional(id),
    /** Who gets that ticket. */
    supervisor: optional(object({ accountId: text(200), departmentId: id })),
  }).returns<{ readonly isUnproven: boolean }>(),
};

export type CallListsContract = typeof CALL_LISTS_CONTRACT;

declare module './business.js' {
  interface PanelMethods extends CallListsContract {}
}
