/**
 * Maps typed or recognised text to an intent (docs/administrator/triage.md). The intents are the keyword rules of the
 * routing config. Pure.
 *
 * An emergency rule wins over all others, which apply in table order. If no phrase occurs at all, the rule with the most
 * similar example applies, unless it is an emergency rule or another rule's example is about as similar.
 */
import { PhraseIndex, type PhraseMatch } from './match-phrases.js';
import { continuesList, isNegated } from './negation.js';
import { readTokens, type Readings, type Token } from './read-tokens.js';

export interface IntentRule {
  readonly id: string;
  readonly keywords: readonly string[];
  /** Longer phrases within which a keyword does not count, such as 中风险 for 中风. */
  readonly exceptions?: readonly string[];
  /** Whole sentences that callers with this intent say. */
  readonly examples?: readonly string[];
  /** The disposition code to suggest to the agent. */
  readonly disposition?: string;
  readonly action:
    | { readonly kind: 'emergency' | 'callback' }
    | { readonly kind: 'department'; readonly departmentId: string };
}

export interface PhraseHit {
  readonly ruleId: string;
  /** The phrase as it is configured, never the caller's own words. */
  readonly phrase: string;
  /** The position in the text, in UTF-16 code units; `end` is exclusive. */
  readonly start: number;
  readonly end: number;
  readonly isNegated: boolean;
  /** Whether the phrase belongs to an emergency rule, even if it is negated. */
  readonly isEmergency: boolean;
  /** Set if a syllable only resembles the phrase's. That is not enough for an emergency. */
  readonly isNear?: boolean;
}

export interface Intent<Rule> {
  readonly rule: Rule;
  /** The rule's first phrase that is not negated; empty if the text resembles an example. */
  readonly phrase: string;
}

export interface Classification<Rule = IntentRule> {
  /** In the order of the text. Hits of one rule do not overlap. */
  readonly hits: readonly PhraseHit[];
  /** Every rule that applies, in order of precedence. */
  readonly intents: readonly Intent<Rule>[];
  /** The ID of the first of them, which the remaining fields describe. */
  readonly intent: string | undefined;
  readonly isEmergency: boolean;
  readonly departmentId: string | undefined;
  readonly disposition: string | undefined;
}

/** An utterance or a typed complaint is never this long; the rest of the text is ignored. */
export const TEXT_CHARACTERS_MAX = 1000;
/** The least similarity to an example, from 0 to 1, and the least lead over another rule's example. */
const SIMILARITY_MIN = 0.5;
const SIMILARITY_LEAD_MIN = 0.1;

/** A phrase that starts with a negation is never denied: 没有没有呼吸了 is a stammer. */
const SELF_NEGATING = /^(?:[没不无]|not? )/iu;

interface Entry {
  readonly rule: IntentRule;
  readonly phrase: string;
  readonly isException: boolean;
}

interface Example {
  readonly ruleId: string;
  readonly pairs: number;
}

interface Table {
  readonly readings: Readings;
  readonly phrases: PhraseIndex<Entry>;
  /** The examples that contain each pair of sounds. */
  readonly examples: ReadonlyMap<string, readonly Example[]>;
}

type Found = PhraseMatch<Entry> & { readonly isNegated: boolean };

/** Configs are immutable, so each version is indexed once, on first use. */
const tables = new WeakMap<readonly IntentRule[], Table>();

/** Returns the pairs of neighbouring sounds. */
export function pairsOf(tokens: readonly Token[]): ReadonlySet<string> {
  const sounds = tokens.filter(({ kind }) => kind !== 'punctuation').map(({ sound }) => sound);
  return new Set(sounds.slice(1).map((sound, at) => `${sounds[at] ?? ''} ${sound}`));
}

function getTable(rules: readonly IntentRule[], readings: Readings): Table {
  const known = tables.get(rules);
  if (known?.readings === readings) return known;
  const phrases = new PhraseIndex<Entry>(readings);
  const examples = new Map<string, Example[]>();
  for (const rule of rules) {
    for (const phrase of rule.keywords) phrases.add(phrase, { rule, phrase, isException: false });
    for (const phrase of rule.exceptions ?? []) phrases.add(phrase, { rule, phrase, isException: true });
    for (const text of rule.action.kind === 'emergency' ? [] : (rule.examples ?? [])) {
      const pairs = pairsOf(readTokens(text, readings));
      const example = { ruleId: rule.id, pairs: pairs.size };
      for (const pair of pairs) {
        const sharing = examples.get(pair) ?? [];
        sharing.push(example);
        examples.set(pair, sharing);
      }
    }
  }
  const table = { readings, phrases, examples };
  tables.set(rules, table);
  return table;
}

/** Drops the matches that lie within an exception of their rule. An exception must match character by character. */
function withoutExceptions(matches: readonly PhraseMatch<Entry>[]): readonly PhraseMatch<Entry>[] {
  const inOrder = [...matches].sort(
    (a, b) => a.from - b.from || Number(b.value.isException) - Number(a.value.isException) || b.to - a.to,
  );
  const exceptedUntil = new Map<IntentRule, number>();
  return inOrder.filter(({ value: { rule, isException }, to, isExact }) => {
    const until = exceptedUntil.get(rule) ?? 0;
    if (isException && isExact) exceptedUntil.set(rule, Math.max(until, to));
    return !isException && to > until;
  });
}

/** Marks the negated matches, and keeps one of the overlapping matches of each rule. */
function resolve(tokens: readonly Token[], matches: readonly PhraseMatch<Entry>[]): readonly Found[] {
  const found = new Set<Found>();
  const lastOfRule = new Map<IntentRule, Found>();
  let negatedUntil = Infinity;
  for (const match of matches) {
    const { from, to, value } = match;
    const last = lastOfRule.get(value.rule);
    if (last !== undefined && to <= last.to) continue;
    const isListed = from > negatedUntil && continuesList(tokens, negatedUntil, from);
    const isDenied = !SELF_NEGATING.test(value.phrase) && (isListed || isNegated(tokens, from, to));
    if (last !== undefined && from < last.to) {
      // In 没有呼吸困难 the negation belongs to the second phrase, so the first, 没有呼吸, was not said.
      if (isDenied === last.isNegated) continue;
      found.delete(last);
    }
    const next = { ...match, isNegated: isDenied };
    found.add(next);
    lastOfRule.set(value.rule, next);
    if (isDenied) negatedUntil = to;
  }
  return [...found];
}

/** Returns the ID of the rule whose example is clearly the most similar (Dice coefficient of the sound pairs). */
function findByExample(tokens: readonly Token[], { examples }: Table): string | undefined {
  const pairs = pairsOf(tokens);
  const shared = new Map<Example, number>();
  for (const pair of pairs)
    for (const example of examples.get(pair) ?? []) shared.set(example, (shared.get(example) ?? 0) + 1);
  const scored = Array.from(shared, ([{ ruleId, pairs: size }, count]) => ({
    ruleId,
    score: (2 * count) / (size + pairs.size),
  })).sort((a, b) => b.score - a.score);
  const [best] = scored;
  if (best === undefined || best.score < SIMILARITY_MIN) return undefined;
  const rival = scored.find(({ ruleId }) => ruleId !== best.ruleId)?.score ?? 0;
  return best.score - rival >= SIMILARITY_LEAD_MIN ? best.ruleId : undefined;
}

/** @param readings Pass the same function each time. Where it returns nothing, phrases match by characters alone. */
export function classify<Rule extends IntentRule>(
  rules: readonly Rule[],
  text: string,
  readings: Readings,
): Classification<Rule> {
  const table = getTable(rules, readings);
  const tokens = readTokens(text.slice(0, TEXT_CHARACTERS_MAX), readings);
  const matches = table.phrases.find(tokens);
  const hits = resolve(tokens, withoutExceptions(matches)).map(
    ({ value, from, to, isNear, isNegated: isDenied }) => ({
      ruleId: value.rule.id,
      phrase: value.phrase,
      start: tokens[from]?.start ?? 0,
      end: tokens[to - 1]?.end ?? 0,
      isNegated: isDenied,
      isEmergency: value.rule.action.kind === 'emergency',
      ...(isNear ? { isNear } : {}),
    }),
  );
  const phrases = new Map<string | undefined, string>();
  for (const { ruleId, phrase, isEmergency, isNear = false, isNegated: isDenied } of hits)
    if (!isDenied && !(isEmergency && isNear) && !phrases.has(ruleId)) phrases.set(ruleId, phrase);
  if (hits.length === 0) phrases.set(findByExample(tokens, table), '');
  const intents = rules
    .filter(({ id }) => phrases.has(id))
    .map((rule) => ({ rule, phrase: phrases.get(rule.id) ?? '' }))
    .sort((a, b) => Number(b.rule.action.kind === 'emergency') - Number(a.rule.action.kind === 'emergency'));
  const first: IntentRule | undefined = intents[0]?.rule;
  return {
    hits,
    intents,
    intent: first?.id,
    isEmergency: first?.action.kind === 'emergency',
    departmentId: first?.action.kind === 'department' ? first.action.departmentId : undefined,
    disposition: first?.disposition,
  };
}
