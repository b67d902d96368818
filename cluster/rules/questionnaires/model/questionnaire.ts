/** Reads answers, follows a questionnaire's branches and adds up its scores. Every channel uses this. Pure. */
import type { AnswerLevel, QuestionKind } from '../../../schema/questionnaire-codes.js';
import type { Question, Questionnaire } from '../../../schema/questionnaire.js';

/** The `next` of an answer that ends the questionnaire. */
export const END = 'end';
export const TEXT_LENGTH_MAX = 500;

type Language = 'zh' | 'en';

export interface Effect {
  readonly score: number;
  readonly level: AnswerLevel;
  readonly next?: string;
}

export interface Choice extends Effect {
  readonly value: string;
  readonly texts: Question['texts'];
}

export interface Answer {
  readonly questionId: string;
  /** The value of a choice, a number, or free text. Empty if the question was skipped. */
  readonly value: string;
  /** As triage or the limits have judged it. Default: what the question makes of the value. */
  readonly level?: AnswerLevel;
  readonly score?: number;
}

export interface AnswerLine {
  readonly id: string;
  readonly question: string;
  readonly answer: string;
  readonly level: AnswerLevel;
}

export interface Progress {
  /** Undefined when the questionnaire is over. An emergency ends it. */
  readonly next: Question | undefined;
  /** The questions that were answered and not skipped. */
  readonly lines: readonly AnswerLine[];
  readonly score: number;
  /** The highest level of any answer, and at least `worrying` if the score has reached the threshold. */
  readonly level: AnswerLevel;
}

export const NO_EFFECT: Effect = { score: 0, level: 'normal' };

const SCALES: Partial<Record<QuestionKind, readonly Omit<Choice, keyof Effect>[]>> = {
  rating: [
    { value: '1', texts: { zh: '很不满意', en: 'Very poor' } },
    { value: '2', texts: { zh: '不满意', en: 'Poor' } },
    { value: '3', texts: { zh: '一般', en: 'Fair' } },
    { value: '4', texts: { zh: '满意', en: 'Good' } },
    { value: '5', texts: { zh: '非常满意', en: 'Very good' } },
  ],
  yesNo: [
    { value: '0', texts: { zh: '否', en: 'No' } },
    { value: '1', texts: { zh: '是', en: 'Yes' } },
  ],
};

export function textIn(texts: Question['texts'], language: Language): string {
  return language === 'en' && texts.en !== undefined && texts.en !== '' ? texts.en : texts.zh;
}

export function kindOf({ kind, options = [] }: Pick<Question, 'kind' | 'options'>): QuestionKind {
  return kind ?? (options.length > 0 ? 'choice' : 'comment');
}

function effectInRanges({ ranges = [] }: Question, amount: number): Effect {
  return ranges.find(({ from, to }) => amount >= from && amount <= to) ?? NO_EFFECT;
}

/** Lists the possible answers, lowest value first. A number and a comment have none. */
export function choicesOf(question: Question): readonly Choice[] {
  const scale = SCALES[kindOf(question)];
  return scale === undefined
    ? (question.options ?? []).map((option, at) => ({ ...option, value: String(at + 1) }))
    : scale.map((point) => ({ ...effectInRanges(question, Number(point.value)), ...point }));
}

const findChoice = (question: Question, value: string): Choice | undefined =>
  choicesOf(question).find((choice) => choice.value === value);

/** Returns the value to store, or undefined if `given` does not answer the question. Only a comment may be empty. */
export function findValue(question: Question, given: string): string | undefined {
  const kind = kindOf(question);
  if (kind === 'comment')
    return given
      .replaceAll(/[\p{Cc}\p{Cf}]+/gu, ' ')
      .trim()
      .slice(0, 2 * TEXT_LENGTH_MAX)
      .replaceAll(/\p{Cs}/gu, '');
  if (kind !== 'number') return findChoice(question, given)?.value;
  const written = given.normalize('NFKC').trim();
  const amount = /^\d{1,4}(?:\.\d)?$/.test(written) ? Number(written) : NaN;
  const { min = 0, max = Infinity } = question;
  return amount >= min && amount <= max ? String(amount) : undefined;
}

/** Returns the flag, the score and the branch of a value. Those of a comment are judged when it is stored. */
export function effectOf(question: Question, value: string): Effect {
  if (value === '') return NO_EFFECT;
  if (kindOf(question) === 'number') return effectInRanges(question, Number(value));
  return findChoice(question, value) ?? NO_EFFECT;
}

/** Returns a value in words. */
export function answerText(question: Question, value: string, language: Language): string {
  const choice = findChoice(question, value);
  return choice === undefined ? `${value} ${question.unit ?? ''}`.trim() : textIn(choice.texts, language);
}

/** @param answers In the order in which they were given. */
export function progressOf(
  { questions, worryingScore = Infinity }: Questionnaire,
  answers: readonly Answer[],
  language: Language = 'zh',
): Progress {
  const lines: AnswerLine[] = [];
  let next = questions[0];
  let score = 0;
  for (const { value, level: judged, score: scored } of answers) {
    if (next === undefined) break;
    const effect = effectOf(next, value);
    const level = judged ?? effect.level;
    const answer = answerText(next, value, language);
    if (value !== '') lines.push({ id: next.id, question: textIn(next.texts, language), answer, level });
    score += scored ?? effect.score;
    const target = effect.next;
    next =
      target === undefined
        ? questions[questions.indexOf(next) + 1]
        : questions.find(({ id }) => id === target);
  }
  const has = (wanted: AnswerLevel): boolean => lines.some(({ level }) => level === wanted);
  if (has('emergency')) return { next: undefined, lines, score, level: 'emergency' };
  return { next, lines, score, level: has('worrying') || score >= worryingScore ? 'worrying' : 'normal' };
}
