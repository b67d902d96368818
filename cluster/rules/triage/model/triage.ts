/** Decides how urgent a text is, on every channel. It orders the queue and gives no diagnosis. Pure. */
import {
  classify,
  pairsOf,
  TEXT_CHARACTERS_MAX,
  type Classification,
  type IntentRule,
  type PhraseHit,
} from './classify.js';
import { isEverydayComplaint } from './everyday-complaints.js';
import { normalise, readTokens, type Token } from './read-tokens.js';
import { scoreAlarm } from './signs/alarm.js';
import { Clauses, type Standing } from './signs/clauses.js';
import { ASKING_POINTS, scoreCues, scoreReport, type CueScore } from './signs/cues.js';
import { findSigns, findSignsBySound, respell } from './signs/find-signs.js';
import type { Span } from './signs/markers.js';
import type { Purpose } from './signs/purpose.js';
import { Words } from './signs/words.js';
import type { ModelOpinion, Triage, TriageCategory, TriageExample, TriagePolicy } from './triage-types.js';

/** The model's scores from which the caller is asked, by the caller's purpose, and from which an unsure sign escalates. */
const SCORE_MIN = { asks: { none: 0.5, question: 0.7, advice: 0.9 }, confirms: 0.9 };
/** The cue points from which the caller is asked, an unsure sign escalates, and the cues escalate alone. */
const POINTS_MIN = { asks: ASKING_POINTS, confirms: 9, escalates: 12 };
/** The similarities to a hospital's example from which a text resembles it, and says the same. */
const SIMILARITY_MIN = { resembles: 0.55, same: 0.8 };

const TELLS_CHANGE = /[突忽]然|刚|现在|今[天早晚]|[不没][^,.]{1,3}了|[a-z]{4}/;

interface Finding extends Span {
  readonly standing: Standing;
  readonly isSure: boolean;
  readonly category?: TriageCategory;
  readonly setting?: readonly Span[];
  /** Set if a configured phrase has matched. */
  readonly hit?: PhraseHit;
}

interface Decision extends Pick<Triage, 'verdict' | 'category' | 'words' | 'source'> {
  readonly hit?: PhraseHit | undefined;
}

const ROUTINE: Decision = { verdict: 'routine', category: undefined, words: [], source: 'none' };

function findMentions(
  { rules, readings }: TriagePolicy,
  text: string,
  tokens: readonly Token[],
  hits: readonly PhraseHit[],
): { readonly findings: readonly Finding[]; readonly cues: CueScore; readonly purpose: Purpose } {
  const plain = normalise(text);
  const clauses = new Clauses(plain, tokens);
  const exceptions = rules
    .flatMap(({ action, exceptions: phrases = [] }) => (action.kind === 'emergency' ? phrases : []))
    .filter((phrase) => text.includes(phrase));
  const isExcepted = ({ start, end }: Span): boolean =>
    exceptions.some((phrase) =>
      text.slice(Math.max(0, end - phrase.length), start + phrase.length).includes(phrase),
    );
  const denied = hits.filter((hit) => hit.isNegated && !clauses.isUnprecedented(hit));
  const respelt = respell(plain, tokens, readings);
  const written = [...new Set([plain, respelt])].flatMap((spelling) =>
    findSigns(spelling, (span) => !clauses.isDenied(span)),
  );
  const isMisheard = written.length === 0 && hits.length === 0 && clauses.purpose === 'none';
  const signs = (isMisheard ? findSignsBySound(plain, readings) : written)
    .filter(
      (sign) => !isExcepted(sign) && !denied.some(({ start, end }) => start < sign.end && sign.end <= end),
    )
    .map((sign) => ({ ...sign, standing: clauses.judge(sign) }));
  const words = new Words(plain);
  const phrases = hits
    .filter(({ isEmergency }) => isEmergency)
    .map((hit): Finding => {
      const { start, end } = hit;
      const category = signs.find((sign) => sign.start < end && start < sign.end)?.category;
      // The segmenter does not know a hospital's own terms, so it has no say about them.
      const fit = words.fit([hit]);
      const isWhole = fit === 'whole' || (fit === 'unclear' && category === undefined);
      const isSure = hit.isNear !== true;
      const standing = denied.includes(hit)
        ? clauses.judgeDenied(hit, isSure)
        : clauses.judge({ start, end, isSure, isWhole, category });
      return { start, end, hit, standing, isSure };
    });
  const findings: readonly Finding[] = [...phrases, ...signs];
  const dismissed = findings.filter(({ standing, isSure }) => standing === 'dismissed' && isSure);
  const cues = scoreCues(respelt, clauses, dismissed);
  const { purpose } = clauses;
  const isWeak = cues.points < POINTS_MIN.asks;
  const score = (isWeak && dismissed.length === 0 ? scoreReport(clauses) : undefined) ?? cues;
  // A request for advice that only names a topic or a patient, such as 孕妇吃什么, tells of no event.
  const isTopic =
    purpose === 'advice' &&
    !score.isEvent &&
    score.category !== 'suicide' &&
    findings.length === 0 &&
    !TELLS_CHANGE.test(plain);
  if (score.points >= POINTS_MIN.asks && !isTopic && !isEverydayComplaint(clauses, score))
    return { findings, cues: score, purpose };
  return { findings, cues: scoreAlarm(clauses) ?? { ...cues, points: 0 }, purpose };
}

/** Returns the words at the spans in the order of the text, joining those that overlap. */
function wordsAt(text: string, spans: readonly Span[]): readonly string[] {
  const joined: { start: number; end: number }[] = [];
  for (const { start, end } of spans.toSorted((a, b) => a.start - b.start)) {
    const last = joined.at(-1);
    if (last !== undefined && start < last.end) last.end = Math.max(last.end, end);
    else joined.push({ start, end });
  }
  return [...new Set(joined.map(({ start, end }) => text.slice(start, end)))];
}

function decideByRules(text: string, findings: readonly Finding[], cues: CueScore): Decision {
  const present = findings.filter(({ standing }) => standing === 'present');
  const doubtful = findings.filter(({ standing }) => standing === 'doubtful');
  const deciding = present.length > 0 ? present : doubtful;
  if (deciding.length === 0) {
    if (cues.points < POINTS_MIN.asks) return ROUTINE;
    const verdict = cues.points < POINTS_MIN.escalates || findings.length > 0 ? 'unsure' : 'emergency';
    return { verdict, category: cues.category, words: wordsAt(text, cues.spans), source: 'sign' };
  }
  const hit = deciding[0]?.hit;
  return {
    verdict: present.length > 0 || cues.points >= POINTS_MIN.confirms ? 'emergency' : 'unsure',
    category:
      [...present, ...doubtful].find(({ category = 'other' }) => category !== 'other')?.category ?? 'other',
    words: wordsAt(
      text,
      deciding.flatMap((finding) => [finding, ...(finding.setting ?? [])]),
    ),
    source: hit === undefined ? 'sign' : 'phrase',
    hit,
  };
}

/** The model only raises a verdict. Alone it has the caller asked, and it confirms only a report without a question. */
function addOpinion(
  decision: Decision,
  text: string,
  { score, category }: ModelOpinion,
  purpose: Purpose,
): Decision {
  if (decision.verdict === 'routine' && score >= SCORE_MIN.asks[purpose])
    return { verdict: 'unsure', category, words: [text], source: 'model' };
  const isConfirmed = decision.verdict === 'unsure' && purpose === 'none' && score >= SCORE_MIN.confirms;
  return isConfirmed ? { ...decision, verdict: 'emergency', source: 'model' } : decision;
}

const examplePairs = new WeakMap<TriageExample, ReadonlySet<string>>();

/** Returns the most similar example, by the Dice coefficient of the sound pairs. */
function findExample({ examples = [], readings }: TriagePolicy, tokens: readonly Token[]) {
  const pairs = pairsOf(tokens);
  return examples
    .map((example) => {
      const own = examplePairs.get(example) ?? pairsOf(readTokens(example.text, readings));
      examplePairs.set(example, own);
      const shared = [...own].filter((pair) => pairs.has(pair)).length;
      // A caller may say an emergency example among other things.
      const isQuoted = example.verdict === 'emergency' && shared > 0 && shared === own.size;
      const dice = (2 * shared) / Math.max(1, own.size + pairs.size);
      return { ...example, similarity: Math.max(dice, isQuoted ? SIMILARITY_MIN.resembles : 0) };
    })
    .filter(({ similarity }) => similarity >= SIMILARITY_MIN.resembles)
    .sort((a, b) => b.similarity - a.similarity)[0];
}

/** One word can make a routine sentence an emergency, so a routine example cancels an emergency only if it is identical. */
function addExample(decision: Decision, text: string, example: ReturnType<typeof findExample>): Decision {
  if (example === undefined) return decision;
  const { verdict, similarity, category = 'other' } = example;
  const isEmergency = decision.verdict === 'emergency';
  if (verdict === 'routine')
    return similarity >= (isEmergency ? 1 : SIMILARITY_MIN.same)
      ? { ...ROUTINE, source: 'example' }
      : decision;
  if (isEmergency) return decision;
  return {
    verdict: similarity >= SIMILARITY_MIN.same ? 'emergency' : 'unsure',
    category,
    words: [text],
    source: 'example',
  };
}

/** Makes the intents agree with the verdict. */
function decideIntents<Rule extends IntentRule>(
  rules: readonly Rule[],
  { intents: matched }: Pick<Classification<Rule>, 'intents'>,
  { verdict, hit }: Decision,
  phrase: string,
): Omit<Classification<Rule>, 'hits'> {
  const isEmergency = verdict === 'emergency';
  const rule = rules.find(({ id, action }) => action.kind === 'emergency' && id === (hit?.ruleId ?? id));
  const intents = [
    ...(isEmergency && rule !== undefined ? [{ rule, phrase }] : []),
    ...matched.filter((intent) => intent.rule.action.kind !== 'emergency'),
  ];
  const first: IntentRule | undefined = intents[0]?.rule;
  return {
    intents,
    intent: first?.id,
    isEmergency,
    departmentId: !isEmergency && first?.action.kind === 'department' ? first.action.departmentId : undefined,
    disposition: first?.disposition,
  };
}

function triagePart<Rule extends IntentRule>(
  policy: TriagePolicy<Rule>,
  text: string,
  opinion?: ModelOpinion,
): Triage<Rule> {
  const tokens = readTokens(text, policy.readings);
  const classification = classify(policy.rules, text, policy.readings);
  const { findings, cues, purpose } = findMentions(policy, text, tokens, classification.hits);
  const byRules = decideByRules(text, findings, cues);
  const withModel = opinion === undefined ? byRules : addOpinion(byRules, text, opinion, purpose);
  const decision = addExample(withModel, text, findExample(policy, tokens));
  const { verdict, category, words, source } = decision;
  const phrase = decision.hit?.phrase ?? category ?? '';
  const dismissed = new Set(
    findings.filter(({ standing }) => standing === 'dismissed').map(({ hit }) => hit),
  );
  return {
    ...decideIntents(policy.rules, classification, decision, phrase),
    hits: classification.hits.map((hit) => (dismissed.has(hit) ? { ...hit, isNegated: true } : hit)),
    verdict,
    category,
    words,
    phrase,
    source,
  };
}

/**
 * Reads the start and the end of a long text, which bounds the time. The hits are those of the start.
 * @param opinion The learned layer's opinion of the same text, if it has answered.
 */
export function triage<Rule extends IntentRule>(
  policy: TriagePolicy<Rule>,
  text: string,
  opinion?: ModelOpinion,
): Triage<Rule> {
  const start = triagePart(policy, text.slice(0, TEXT_CHARACTERS_MAX), opinion);
  if (start.isEmergency || text.length <= TEXT_CHARACTERS_MAX) return start;
  const end = triagePart(policy, text.slice(-TEXT_CHARACTERS_MAX));
  return end.verdict === 'routine' ? start : { ...end, hits: start.hits };
}

/** The result for a text that could not be read. Only an emergency reaches a person at once, on every channel. */
export function triageUnread<Rule extends IntentRule>({ rules }: TriagePolicy<Rule>): Triage<Rule> {
  const decision = { verdict: 'emergency', category: 'other', words: [], source: 'none' } as const;
  const phrase = decision.category;
  return { ...decideIntents(rules, { intents: [] }, decision, phrase), ...decision, phrase, hits: [] };
}
