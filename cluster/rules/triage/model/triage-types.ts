/** The inputs and the result of triage (docs/developer/triage.md). */
import type { Classification, IntentRule } from './classify.js';
import type { Readings } from './read-tokens.js';

/** `help` is a request for help without a symptom. `other` is a hospital's own phrase, or a severe complaint that fits no other category. */
export const TRIAGE_CATEGORIES = [
  'suicide',
  'obstetric',
  'infant',
  'choking',
  'anaphylaxis',
  'poisoning',
  'arrest',
  'trauma-burn',
  'seizure',
  'stroke',
  'chest-pain',
  'bleeding',
  'breathing',
  'unconscious',
  'help',
  'other',
] as const;
export type TriageCategory = (typeof TRIAGE_CATEGORIES)[number];

export type Verdict = 'emergency' | 'unsure' | 'routine';

/** A sentence that the hospital has labelled. It also decides sentences that sound much like it. */
export interface TriageExample {
  readonly text: string;
  readonly verdict: 'emergency' | 'routine';
  readonly category?: TriageCategory | undefined;
}

/** The arrays are indexed on first use, so pass the same arrays and the same function each time. */
export interface TriagePolicy<Rule extends IntentRule = IntentRule> {
  /** The keyword rules of the routing config. The built-in signs apply whatever they contain. */
  readonly rules: readonly Rule[];
  readonly examples?: readonly TriageExample[] | undefined;
  readonly readings: Readings;
}

/** What the learned layer makes of a text. */
export interface ModelOpinion {
  /** From 0 for routine to 1 for an emergency. */
  readonly score: number;
  readonly category: TriageCategory;
  /** The odds of the assistant's intents. Absent if the installed model has no weights for them. */
  readonly intents?: readonly number[];
}

/**
 * `isEmergency` is true only for the verdict `emergency`. `intents` then starts with an emergency rule, if the policy has
 * one, and otherwise contains none. `departmentId` is the suggestion of the first department rule; an emergency has none,
 * because it goes to the emergency seats.
 */
export interface Triage<Rule = IntentRule> extends Classification<Rule> {
  readonly verdict: Verdict;
  /** Undefined for `routine`. */
  readonly category: TriageCategory | undefined;
  /** The caller's own words that decided the verdict. They are patient data. */
  readonly words: readonly string[];
  /** The configured phrase that decided, or else the category; empty for `routine`. Never the caller's own words. */
  readonly phrase: string;
  readonly source: 'phrase' | 'sign' | 'example' | 'model' | 'none';
}
