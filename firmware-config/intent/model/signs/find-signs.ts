/** Finds the built-in signs in a text. Every gap in a pattern is bounded, so the work is too. */
import { PhraseIndex } from '../match-phrases.js';
import type { Readings, Token } from '../read-tokens.js';
import { TRIAGE_CATEGORIES, type TriageCategory } from '../triage-types.js';
import { ENGLISH } from './english.js';
import {
  ANAPHYLAXIS,
  ARREST,
  BREATHING,
  CHEST_PAIN,
  INFANT,
  OBSTETRIC,
  OTHER,
  SEIZURE,
  STROKE,
  UNCONSCIOUS,
} from './illness.js';
import { BLEEDING, CHOKING, POISONING, SUICIDE, TRAUMA } from './injury.js';
import { SOUND_TERMS, type Signs } from './vocabulary.js';

/** In UTF-16 code units; `end` is exclusive. */
export interface Span {
  readonly start: number;
  readonly end: number;
}

export interface SignMatch extends Span {
  readonly category: TriageCategory;
  readonly isSure: boolean;
  /** The other parts of the sign, such as 怀孕 for 流血. */
  readonly setting: readonly Span[];
}

const CHINESE: Readonly<Record<TriageCategory, Signs>> = {
  suicide: SUICIDE,
  obstetric: OBSTETRIC,
  infant: INFANT,
  choking: CHOKING,
  anaphylaxis: ANAPHYLAXIS,
  poisoning: POISONING,
  arrest: ARREST,
  'trauma-burn': TRAUMA,
  seizure: SEIZURE,
  stroke: STROKE,
  'chest-pain': CHEST_PAIN,
  bleeding: BLEEDING,
  breathing: BREATHING,
  unconscious: UNCONSCIOUS,
  other: OTHER,
};

const GAP_ZH = '[^,.;!?\\n不没无未]{0,6}?';
const GAP_EN = "(?:'s)?(?: (?!not? |\\w+n't )[\\w']{1,20}){0,4}? ";

function compile(signs: typeof CHINESE, expand: (part: string) => string) {
  return TRIAGE_CATEGORIES.flatMap((category) =>
    (['sure', 'unsure'] as const).flatMap((level) =>
      signs[category][level].map((sign) => ({
        category,
        isSure: level === 'sure',
        parts: sign.split(' & ').map((part) => new RegExp(expand(part), 'g')),
      })),
    ),
  );
}

const PATTERNS_ZH = compile(CHINESE, (part) => part.replaceAll('~', GAP_ZH));
const PATTERNS_EN = compile(ENGLISH, (part) => `\\b(?:${part.replaceAll('~', GAP_EN)})\\b`);

const termIndexes = new WeakMap<Readings, PhraseIndex<string>>();

/** Replaces the homophones of medical words in a normalised text. The length does not change. */
export function respell(text: string, tokens: readonly Token[], readings: Readings): string {
  let index = termIndexes.get(readings);
  if (index === undefined) {
    index = new PhraseIndex<string>(readings);
    for (const term of SOUND_TERMS) index.add(term, term);
    termIndexes.set(readings, index);
  }
  return index.find(tokens).reduce((result, { value, from, to, isNear }) => {
    const [start, end] = [tokens[from]?.start ?? 0, tokens[to - 1]?.end ?? 0];
    // Two characters that both differ are usually other words, as 已输 is for 遗书.
    const isAnchored = value.length > 2 || text[start] === value[0] || text[start + 1] === value[1];
    return !isNear && isAnchored && end - start === value.length
      ? result.slice(0, start) + value + result.slice(end)
      : result;
  }, text);
}

/** Unlike `matchAll`, this does not copy the expression, which takes longer than the search. */
export function findSpans(pattern: RegExp, text: string): readonly Span[] {
  const spans: Span[] = [];
  for (let match = pattern.exec(text); match !== null; match = pattern.exec(text))
    spans.push({ start: match.index, end: pattern.lastIndex });
  return spans;
}

/** @param isAffirmed Whether the words of a setting are not denied. */
export function findSigns(text: string, isAffirmed: (span: Span) => boolean): readonly SignMatch[] {
  const patterns = [
    ...(/\p{Script=Han}/u.test(text) ? PATTERNS_ZH : []),
    ...(/[a-z]{3}/.test(text) ? PATTERNS_EN : []),
  ];
  return patterns.flatMap(({ category, isSure, parts }) => {
    const setting: Span[] = [];
    for (const part of parts.slice(0, -1)) {
      const span = findSpans(part, text).find(isAffirmed);
      if (span === undefined) return [];
      setting.push(span);
    }
    return parts
      .slice(-1)
      .flatMap((part) => findSpans(part, text).map((span) => ({ ...span, category, isSure, setting })));
  });
}
