/** What carries over from one version of a programme to the next: the series of its results, and the limits. Pure. */
import { sha256Of } from '#cluster/base/sha256.js';
import {
  choicesOf,
  effectOf,
  kindOf,
  type Answer,
  type Effect,
} from '#cluster/rules/questionnaires/model/questionnaire.js';
import type { Question, Questionnaire } from '#cluster/schema/questionnaire.js';

export interface Version extends Questionnaire {
  /** The series that a question continues after a spelling correction, keyed by the question's ID. */
  readonly series?: Readonly<Record<string, string>>;
}

function wordingKeyOf(question: Question): string {
  const texts = [question, ...choicesOf(question)].map(({ texts: { zh, en = '' } }) => [zh, en]);
  return `${question.id}.${sha256Of(JSON.stringify([kindOf(question), question.unit, texts])).slice(0, 12)}`;
}

/** Names the series in which the answers to a question are counted. Any other wording has another series. */
export function seriesOf({ series = {} }: Version, question: Question): string {
  return new Map(Object.entries(series)).get(question.id) ?? wordingKeyOf(question);
}

const findIn = ({ questions }: Questionnaire, id: string): Question | undefined =>
  questions.find((one) => one.id === id);

/** A spelling correction cannot change the kind of a question, its unit or the number of its options. */
const hasSameValues = (a: Question, b: Question): boolean =>
  kindOf(a) === kindOf(b) && a.unit === b.unit && choicesOf(a).length === choicesOf(b).length;

/**
 * Returns the series that a draft continues, and those of the claimed corrections that are possible and change a text.
 * @param corrections The IDs of the questions whose new wording the editor calls a spelling correction.
 */
export function continueSeries(inForce: Version, draft: Questionnaire, corrections: readonly string[]) {
  const continued = draft.questions.flatMap((question) => {
    const before = findIn(inForce, question.id);
    if (before === undefined || !hasSameValues(before, question)) return [];
    const isReworded = wordingKeyOf(before) !== wordingKeyOf(question);
    if (isReworded && !corrections.includes(question.id)) return [];
    const key = seriesOf(inForce, before);
    return { id: question.id, key, isReworded, isInherited: key !== wordingKeyOf(question) };
  });
  return {
    series: Object.fromEntries(continued.filter((one) => one.isInherited).map(({ id, key }) => [id, key])),
    corrections: continued.filter((one) => one.isReworded).map(({ id }) => id),
  };
}

/** Returns the index of the first question whose Chinese text is reworded while its English one still asks the old thing, or -1. */
export function findStaleTranslation(
  inForce: Version,
  draft: Questionnaire,
  corrections: readonly string[],
): number {
  return draft.questions.findIndex(({ id, texts: { zh, en = '' } }) => {
    const before = findIn(inForce, id)?.texts;
    return en !== '' && before?.en === en && before.zh !== zh && !corrections.includes(id);
  });
}

const judge = ({ next }: Effect, { score, level }: Effect): Effect => ({
  score,
  level,
  ...(next !== undefined && { next }),
});

/** Cuts the scale wherever a range of either question begins or ends. A value has at most one decimal. */
function mergeRanges(asked: Question, current: Question): NonNullable<Question['ranges']> {
  const ends = [asked, current]
    .flatMap(({ ranges = [] }) => ranges)
    .flatMap(({ from, to }) => [Math.ceil(from * 10 - 1e-6), Math.floor(to * 10 + 1e-6) + 1]);
  const tenths = [...new Set(ends)].toSorted((a, b) => a - b);
  return tenths.slice(1).map((end, at) => {
    const from = (tenths[at] ?? 0) / 10;
    const effectIn = (question: Question): Effect => effectOf({ ...question, kind: 'number' }, String(from));
    return { from, to: (end - 1) / 10, ...judge(effectIn(asked), effectIn(current)) };
  });
}

/** A reworded choice may have the opposite meaning, so its flags say nothing about the old one. A unit fixes that of a number. */
function withLimitsOf(asked: Question, current: Question, isSameSeries: boolean): Question {
  const kind = kindOf(asked);
  const isSameText = asked.texts.zh === current.texts.zh;
  if (kind !== kindOf(current) || asked.unit !== current.unit) return asked;
  if (kind === 'number') {
    const { min = 0, max = 0 } = current;
    return { ...asked, min, max, ranges: mergeRanges(asked, current) };
  }
  if (!isSameSeries && !isSameText) return asked;
  if (kind === 'rating') return { ...asked, ranges: mergeRanges(asked, current) };
  const options = asked.options?.map((option, at) => {
    const same = current.options?.find(({ texts }, index) =>
      isSameSeries ? index === at : texts.zh === option.texts.zh,
    );
    return { texts: option.texts, ...judge(option, same ?? option) };
  });
  return options === undefined ? asked : { ...asked, options };
}

/** Returns a questionnaire that has been started, with its own wording and branches, and the limits of the version in force. */
export function withCurrentLimits<Asked extends Version>(asked: Asked, inForce: Version): Asked {
  const questions = asked.questions.map((question) => {
    const current = findIn(inForce, question.id);
    if (current === undefined) return question;
    return withLimitsOf(question, current, seriesOf(asked, question) === seriesOf(inForce, current));
  });
  const isSameSum =
    questions.length === inForce.questions.length && questions.every(({ id }) => findIn(inForce, id));
  // The totals of two sets of questions cannot be compared, so the lower threshold applies.
  const thresholds = isSameSum ? [inForce] : [inForce, asked];
  const worryingScore = Math.min(...thresholds.map((one) => one.worryingScore ?? Infinity));
  return { ...asked, questions, worryingScore: worryingScore === Infinity ? undefined : worryingScore };
}

/** Records in an answer what the questionnaire's limits make of it. An emergency and triage's verdict on a remark stay. */
export function judgeAnswer(questionnaire: Questionnaire, answer: Answer): Answer {
  const question = findIn(questionnaire, answer.questionId);
  if (question === undefined || kindOf(question) === 'comment') return answer;
  const { score, level } = effectOf(question, answer.value);
  return { ...answer, score, level: answer.level === 'emergency' ? answer.level : level };
}
