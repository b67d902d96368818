/** What the assistant makes of one utterance (docs/developer/assistant.md). All types are plain JSON data. */
import type { Guidance } from '../../specialties/model/guidance.js';

export type { Guidance };

/**
 * `appointments` and `report` ask for the patient's own. `guide` asks which department to see, and `transfer` asks to be put
 * through to one. `question` is about the hospital, and `medication` about a medicine.
 */
export const INTENTS = [
  'book',
  'move',
  'cancel',
  'appointments',
  'report',
  'guide',
  'transfer',
  'question',
  'medication',
  'complaint',
  'agent',
  'other',
] as const;
export type Intent = (typeof INTENTS)[number];

/** The days, as `YYYY-MM-DD` in the site's time zone. `from` and `to` are equal for one day, and differ for 下周. Both are absent for "any day". */
export interface When {
  readonly from?: string;
  readonly to?: string;
  readonly period?: 'morning' | 'afternoon' | 'evening';
  /** `HH:MM`. */
  readonly time?: string;
}

/** A member is absent unless the utterance sets it. After a correction (不是周一，是周二) it has the corrected value. */
export interface Understanding {
  readonly intent: Intent;
  /** A second request in the same utterance. */
  readonly alsoIntent?: Intent;
  readonly guidance: Guidance;
  /** The wanted time. For `cancel`, the time of the appointment. */
  readonly when?: When;
  /** For `move`: the time of the existing appointment. */
  readonly oldWhen?: When;
  /** For `move`: how many days later, or earlier if negative, when the utterance does not say from which day (往后推两天). */
  readonly shiftDays?: number;
  /** The known doctors whose names sound like the one that was said. Empty if a doctor was asked for who is not known. */
  readonly doctors?: readonly string[];
  /** The known doctors who are turned down. Empty for "another doctor", which names none. */
  readonly rejectedDoctors?: readonly string[];
  /** Asks for a time after or before the one on offer. */
  readonly direction?: 'later' | 'earlier';
  /** `other` is a family member, who needs an identity check of their own. */
  readonly patient?: 'self' | 'other';
  /** Some words may name another patient or exclude the writer, so that the dialogue must ask whom the request is for. */
  readonly mayNamePatient?: true;
  /** `yes` only if the whole utterance is an unconditional yes. */
  readonly answer?: 'yes' | 'no';
  /** The index, from 0, of the offered choice that the utterance selects. */
  readonly choice?: number;
  /** Only greets, or asks to hear the question again, for other choices, or to end the conversation. */
  readonly control?: 'greeting' | 'repeat' | 'more' | 'goodbye';
}

export interface UnderstandingContext {
  /** `YYYY-MM-DD` in the site's time zone. */
  readonly today: string;
  /** The names of the hospital's doctors. */
  readonly doctors?: readonly string[];
  /** The labels of the choices that were just offered. */
  readonly choices?: readonly string[];
  /** The change that was just read back. 对，取消吧 is a yes only if that is a cancellation. */
  readonly confirming?: 'book' | 'move' | 'cancel';
}

export interface IntentExample {
  readonly text: string;
  readonly intent: Intent;
}

/** The probability of each intent, in the order of `INTENTS`. */
export type IntentOdds = readonly number[];
