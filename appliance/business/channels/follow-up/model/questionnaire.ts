/** Follows a questionnaire's branches and adds up its scores. Every channel uses this. Pure. */
import type { Plan, Question } from '../schemas.js';
import { ANSWER_LEVELS, type AnswerLevel } from './codes.js';
import { followUpHints } from './hints.js';

/** The `next` of an option that ends the questionnaire. */
export const END = 'end';
export const TEXT_LENGTH_MAX = 500;

export interface Answer {
  readonly questionId: string;
  /** The position of the option from 1, or free text. Empty if the question was skipped. */
  readonly value: string;
  /** Only for free text. */
  readonly level?: AnswerLevel;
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
  /** The highest level of any answer, and at least `worrying` if the score has reached the plan's threshold. */
  readonly level: AnswerLevel;
}

type Questionnaire = Pick<Plan, 'questions' | 'worryingScore'>;

export function textIn(texts: Question['texts'], language: 'zh' | 'en'): string {
  return language === 'en' && texts.en !== undefined && texts.en !== '' ? texts.en : texts.zh;
}

export function findOption({ options }: Question, value: string): Question['options'][number] | undefined {
  return /^[1-9]$/.test(value) ? options[Number(value) - 1] : undefined;
}

/** @param answers In the order in which they were given. */
export function progressOf(
  { questions, worryingScore = Infinity }: Questionnaire,
  answers: readonly Answer[],
  language: 'zh' | 'en' = 'zh',
): Progress {
  const lines: AnswerLine[] = [];
  let next = questions[0];
  let score = 0;
  for (const { value, level: judged = 'normal' } of answers) {
    if (next === undefined) break;
    const option = findOption(next, value);
    const level = option?.level ?? judged;
    const answer = option === undefined ? value : textIn(option.texts, language);
    if (value !== '') lines.push({ id: next.id, question: textIn(next.texts, language), answer, level });
    score += option?.score ?? 0;
    const target = level === 'emergency' ? END : option?.next;
    next =
      target === undefined
        ? questions[questions.indexOf(next) + 1]
        : questions.find(({ id }) => id === target);
  }
  const levels = [...lines.map(({ level }) => level), score >= worryingScore ? 'worrying' : 'normal'];
  return { next, lines, score, level: ANSWER_LEVELS.findLast((one) => levels.includes(one)) ?? 'normal' };
}

/** Finds the first breach of the rules that involve several fields. */
export function findPlanProblem(plan: Plan): { readonly path: string; readonly fix: string } | undefined {
  const { hisDepartments, diagnoses, questions, worryingScore = 0 } = plan;
  if (hisDepartments.length + diagnoses.length === 0)
    return { path: 'hisDepartments', fix: followUpHints.criteria.en };
  const ids = questions.map(({ id }) => id);
  // The highest score from each question to the end. Branches lead forward, so it is computed backward.
  const reachable = new Map([[END, 0]]);
  for (const [at, { id, options }] of [...questions.entries()].toReversed()) {
    const path = `questions.${String(at)}`;
    if (reachable.has(id) || id === 'score') return { path: `${path}.id`, fix: followUpHints.questionId.en };
    if (options.length === 1) return { path: `${path}.options`, fix: followUpHints.twoOptions.en };
    const wrong = options.findIndex(({ next = END }) => !reachable.has(next));
    if (wrong >= 0)
      return { path: `${path}.options.${String(wrong)}.next`, fix: followUpHints.laterQuestion.en };
    const from = (next = ids[at + 1] ?? END): number => reachable.get(next) ?? 0;
    const scores = options.map(({ score, next }) => score + from(next));
    reachable.set(id, options.length === 0 ? from() : Math.max(...scores));
  }
  if (worryingScore > (reachable.get(ids[0] ?? END) ?? 0))
    return { path: 'worryingScore', fix: followUpHints.reachableScore.en };
  return undefined;
}
