/** The methods of programmes in the business process (docs/developer/programmes.md). */
import { CALLEE_INPUTS, type CallTurn } from '../rules/callees/model/call-turn.js';
import { method, type Done } from '../base/contract.js';
import { array, boolean, object, oneOf, optional, string, text } from '../base/params.js';
import type { Question } from '../schema/questionnaire.js';
import { LIST_AGENT } from './call-lists.js';

const id = text(64);

/** For call control, on the socket of the self-service contract. */
export const PROGRAMME_CALL_CONTRACT = {
  /**
   * Takes what the callee has said or entered, and returns the next turn. Safe to repeat, on either node.
   * @param outboundId The ID of the automated call.
   * @param dialogue As the previous turn has returned it. It is encrypted, and names the question that the input answers.
   * @param hospital The hospital's name, and the number that the callee can call to check.
   * @param canListen Whether speech is recognised now.
   * @param isLineNeeded Incoming callers find no free line on the call's trunk.
   */
  continueFollowUpCall: method({
    outboundId: id,
    callId: id,
    dialogue: optional(string),
    input: object({
      kind: oneOf(...CALLEE_INPUTS),
      text: optional(string),
      asExpected: optional(string),
      isEarly: optional(boolean),
    }),
    hospital: object({ name: string, number: string }),
    canListen: boolean,
    isLineNeeded: boolean,
  }).returns<{ readonly dialogue: string; readonly turn: CallTurn }>(),
};

export type ProgrammeCallContract = typeof PROGRAMME_CALL_CONTRACT;

/** For the public listener. */
export const PROGRAMME_PAGE_CONTRACT = {
  /** Serves `/f/<token>`. `body` is a URL-encoded form, and is empty for a GET request. */
  followUpPage: method({ token: text(100), body: string, language: string }).returns<{
    readonly status: number;
    readonly html: string;
  }>(),
};

export const PROGRAMME_STEPS = [
  'identify',
  'locked',
  'question',
  'done',
  'worrying',
  'emergency',
  'closed',
] as const;

/** The questionnaire of a patient whom an agent has taken from the call list. It says nothing about the plan until the patient has been verified. */
export interface ProgrammeTask {
  readonly id: string;
  /** Another patient with this number has the same date of birth. */
  readonly hasTwin: boolean;
  readonly step: (typeof PROGRAMME_STEPS)[number];
  readonly planName?: string;
  readonly question?: Question;
}

/** The verdicts for which a row of a list is left out, although nothing is wrong with it. */
export const LIST_SKIPS = [
  'enrolled',
  'notSampled',
  'optedOut',
  'inHospital',
  'reportedDead',
  'wrongNumber',
  'superseded',
] as const;

/** The verdicts after `LIST_SKIPS` are for rows that must be corrected or removed. */
export type ListVerdict =
  | 'add'
  | (typeof LIST_SKIPS)[number]
  | 'unknown'
  | 'deceased'
  | 'declined'
  | 'noNumber'
  | 'hisSilent';

/** For the panel. A method with an `id` throws PANEL_NOT_FOUND unless the agent has reserved that task. */
export const PROGRAMME_CONTRACT = {
  followUpCall: method(LIST_AGENT).returns<{ readonly task: ProgrammeTask | null }>(),
  /** @param digits The date of birth as `YYYYMMDD`, or the last six digits of the ID number. */
  verifyFollowUpCall: method({ ...LIST_AGENT, id, digits: text(8) }).returns<{
    readonly isVerified: boolean;
    readonly patientRef: string;
  }>(),
  /** Returns the number that the agent must have reached before an answer is saved. */
  followUpNumber: method({ ...LIST_AGENT, id }).returns<{ readonly number: string }>(),
  /** @param value As in `Answer`. */
  answerFollowUpCall: method({ ...LIST_AGENT, id, questionId: id, value: string }).returns<Done>(),
  /** Returns a verdict for each row, and the refs of the patients whom it has enrolled. Safe to repeat. */
  enrolPatients: method({
    planId: id,
    rows: array(object({ patientId: text(256), name: text(256) })),
    isDryRun: boolean,
    isSampled: boolean,
  }).returns<{
    readonly verdicts: readonly ListVerdict[];
    readonly refs: readonly string[];
  }>(),
  /** Returns the names in the order of the refs. Follows merges. */
  patientNames: method({ refs: array(id) }).returns<{ readonly names: readonly string[] }>(),
};

export type ProgrammeContract = typeof PROGRAMME_CONTRACT;

declare module './business.js' {
  interface PanelMethods extends ProgrammeContract {}
}
