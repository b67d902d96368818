/** The state and the effects of a programme's automated call. */
import type { CallTurn } from '#cluster/rules/callees/model/call-turn.js';
import type { Claim } from '#cluster/rules/callees/model/read-callee.js';
import type { Readings } from '#cluster/rules/triage/model/read-tokens.js';
import type { Question } from '#cluster/schema/questionnaire.js';

/** `declined` ends only this programme. */
export type Wish = Claim | 'declined';

/** What has been heard, and is being read back. Nothing has been stored yet. */
export type Unconfirmed =
  | { readonly kind: 'answer'; readonly value: string }
  | { readonly kind: 'wish'; readonly wish: Wish };

/** Call control keeps it, encrypted. It grants nothing: the store says who is verified and which question is open. */
export interface Dialogue {
  readonly stage: 'convenient' | 'who' | 'birthDate' | 'question' | 'over';
  /** The question that the callee has heard. */
  readonly questionId?: string;
  readonly unconfirmed?: Unconfirmed | undefined;
  /** The parts of a date or a comment so far. */
  readonly dictated?: string | undefined;
  /** The reply whose number is being read back. It may also give the next answer, or a remark about the call. */
  readonly heard?: string | undefined;
  /** The callee has given an impossible blood pressure once. */
  readonly isCorrecting?: true;
  /** Replies in a row that led nowhere. */
  readonly misses: number;
  /** The turns since the last stage or question began. */
  readonly turns: number;
  /** The callee spoke at length over the greeting, as machines do, so only a key passes this stage. */
  readonly needsKey?: true;
  /** Another person has been asked to fetch the patient. */
  readonly hasRelative?: true;
}

export interface World {
  /** What the store allows this call now. */
  readonly step:
    | { readonly kind: 'identify' | 'locked' | 'done' | 'worrying' | 'emergency' | 'closed' }
    | { readonly kind: 'question'; readonly question: Question; readonly maySkip: boolean };
  /** The patient's name is spoken only in a clinical programme. */
  readonly programme:
    | { readonly kind: 'clinical'; readonly patientName: string }
    | { readonly kind: 'satisfaction' };
  readonly hospital: { readonly name: string; readonly number: string };
  readonly canListen: boolean;
  readonly isLineNeeded: boolean;
  readonly year: number;
  readonly readings: Readings;
}

export type Outcome = Wish | 'later' | 'noAnswer' | 'relative' | 'needsPerson' | 'unconfirmedFlag' | 'doubt';

export type Move =
  | {
      readonly kind: 'say';
      readonly dialogue: Dialogue;
      readonly turn: CallTurn;
      /** To store before the turn is spoken. The note is for the nurse. */
      readonly ending?: { readonly outcome: Outcome; readonly note?: string };
    }
  /** After these two, `proceed` gives the next move. */
  | { readonly kind: 'verify'; readonly dialogue: Dialogue; readonly digits: string }
  | {
      readonly kind: 'answer';
      readonly dialogue: Dialogue;
      readonly questionId: string;
      readonly value: string;
    };
