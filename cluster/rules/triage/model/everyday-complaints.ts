/**
 * Recognises an everyday complaint, so that a single cue such as 脸 or 喊 does not have its patient asked whether it is
 * urgent. It is a naive Bayes classifier on Chinese characters and their pairs, counted in the training sentences.
 * It has no say about a sign, a phrase or an alarm (docs/developer/triage.md#everyday-complaints).
 */
import { normalise } from './read-tokens.js';
import type { Clauses } from './signs/clauses.js';
import type { CueScore } from './signs/cues.js';
import { anywhere, everywhere, findSpans, PLEA } from './signs/markers.js';
import { withoutRequests } from './signs/purpose.js';
import { SEVERELY, SUDDENLY } from './signs/vocabulary.js';
import { TRAINING_SENTENCES } from './training/index.js';
import type { TriageCategory } from './triage-types.js';

/** These are told calmly and in everyday words even when they are emergencies. */
const TOLD_CALMLY = new Set<TriageCategory>(['suicide', 'poisoning', 'obstetric', 'chest-pain', 'arrest']);
/** Any complaint that is new, severe, one-sided, about breathing or a lost ability is worth the question. English is never cleared. */
const ACUTE = anywhere(
  SUDDENLY,
  SEVERELY,
  PLEA.source,
  '刚|现在|这会|今[天早晚夜]|分钟|小时|钟头|[半一][边侧]|喘|憋|躺不|不[会能].{1,2}了|不听[话使]|没精神|[a-z]{3}',
);
const CLAUSE = everywhere('[一-鿿]+');
const CUE_POINTS_MAX = 6;
/** The highest log odds of an emergency: for the whole text, for a clause with a cue, and for any stretch of characters. */
const LOG_ODDS_MAX = { text: -1, clause: 1.5, stretch: 4 };
/** Unfamiliar wording speaks slightly for an emergency. */
const UNSEEN_LOG_ODDS = 0.2;
const SMOOTHING = 0.5;

const sum = (values: readonly number[]): number => values.reduce((total, one) => total + one, 0);

/** Returns the character and the pair that begin at each position, as far as they are Chinese. */
function gramsOf(text: string): readonly (readonly string[])[] {
  return Array.from({ length: text.length }, (_, at) =>
    [...new Set([text.charAt(at), text.slice(at, at + 2)])].filter((gram) => /^[一-鿿]+$/.test(gram)),
  );
}

function countGrams(label: 'emergency' | 'plain'): ReadonlyMap<string, number> {
  const counts = new Map<string, number>();
  for (const { text } of TRAINING_SENTENCES.filter((sentence) => sentence.label === label))
    for (const gram of new Set(gramsOf(normalise(text)).flat()))
      counts.set(gram, (counts.get(gram) ?? 0) + 1);
  return counts;
}

/** The hard sentences are left out, because they would make alarming words look harmless. */
function train(): ReadonlyMap<string, number> {
  const [emergency, plain] = [countGrams('emergency'), countGrams('plain')];
  const balance = sum([...plain.values()]) / sum([...emergency.values()]);
  return new Map(
    [...emergency.keys(), ...plain.keys()].map((gram) => [
      gram,
      Math.log(((emergency.get(gram) ?? 0) * balance + SMOOTHING) / ((plain.get(gram) ?? 0) + SMOOTHING)),
    ]),
  );
}

let trained: ReadonlyMap<string, number> | undefined;

/** Everyday words beside an alarming part do not outweigh it, because each part must pass on its own. */
export function isEverydayComplaint({ text }: Clauses, { points, category, spans }: CueScore): boolean {
  if (points > CUE_POINTS_MAX || TOLD_CALMLY.has(category) || ACUTE.test(text)) return false;
  trained ??= train();
  const logOdds = gramsOf(withoutRequests(text)).map((grams) =>
    sum(grams.map((gram) => trained?.get(gram) ?? UNSEEN_LOG_ODDS)),
  );
  let stretch = 0;
  for (const one of logOdds) {
    stretch = Math.max(0, stretch + one);
    if (stretch >= LOG_ODDS_MAX.stretch) return false;
  }
  return (
    sum(logOdds) < LOG_ODDS_MAX.text &&
    findSpans(CLAUSE, text)
      .filter(({ start, end }) => spans.some((cue) => cue.start < end && start < cue.end))
      .every(({ start, end }) => sum(logOdds.slice(start, end)) < LOG_ODDS_MAX.clause)
  );
}
