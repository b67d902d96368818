/** Reads a callee's words or keys as the answer to a question of a questionnaire. Pure. */
import { matchBySound } from '#cluster/rules/assistant/model/match-by-sound.js';
import { findByLabel, findPosition } from '#cluster/rules/assistant/model/read-choice.js';
import { cleanText } from '#cluster/rules/assistant/model/respell.js';
import { readYesOrNo, YES_KEY } from '#cluster/rules/callees/model/read-callee.js';
import {
  choicesOf,
  findValue,
  kindOf,
  type Choice,
} from '#cluster/rules/questionnaires/model/questionnaire.js';
import type { Words } from '#cluster/rules/speech/model/heard.js';
import { findSpokenKey, isOneSyllable } from '#cluster/rules/speech/model/spoken-keys.js';
import type { Readings } from '#cluster/rules/triage/model/read-tokens.js';
import type { Question } from '#cluster/schema/questionnaire.js';
import { findSpokenNumber } from './read-number.js';
import { NEGATION, readStatement } from './read-statement.js';

export interface HeardAnswer {
  readonly value: string;
  /** A doubtful answer must be read back. */
  readonly certainty: 'sure' | 'doubtful';
}

const FILLERS = /^(?:[嗯啊呃哦]|那个|就是(?=.)|我(?:觉得|感觉)?)+|(?:[的了吧啊呀呢]|谢谢)+$/g;
/** Other words for the points of a rating, the lowest first. */
const RATINGS = [
  /^(?:(?:很|非常|特别|十分|太)不(?:满意|好)|(?:很|非常|特别|太)差劲?)$/,
  /^(?:不太?(?:满意|好|行)|不怎么样|差)$/,
  /^(?:一般般?|还[行好]|还可以|凑合|马马虎虎)$/,
  /^(?:(?:比较|挺|还|蛮|基本|还算|都){0,2}(?:满意|不错)|都?[挺蛮]好)$/,
  /^都?(?:非常|很|特别|十分|太|相当)(?:满意|好|棒)$|^我?[给打]?个?满分$/,
];
const UNDECIDED = /不(?:太|大)?(?:知道|清楚|记得|确定)|记不[清得]|说不[好准清]|[吗?]/;

const essenceOf = (text: string): string =>
  cleanText(text)
    .replaceAll(/[\p{P}\s]/gu, '')
    .replaceAll(FILLERS, '')
    .replaceAll('有一点', '有点')
    .replaceAll('疼', '痛');

/** Returns the choices in the order of their keys, from 1. As at every question of the call, 1 is yes. */
export function keyedChoices(question: Question): readonly Choice[] {
  const choices = choicesOf(question);
  return kindOf(question) === 'yesNo' ? choices.toReversed() : choices;
}

/** Returns the replies for the recogniser to favour. A favoured yes would be heard in any word (ADR 111). */
export function listExpected(question: Question): readonly string[] {
  const labels = kindOf(question) === 'yesNo' ? [] : choicesOf(question).map(({ texts }) => texts.zh);
  return labels
    .flatMap((label) => label.match(/\p{Script=Han}{2,10}/gu) ?? [])
    .filter((words) => readYesOrNo(words, false) !== YES_KEY);
}

/** @returns The index of the option that the words name, with or without its whole label. */
function findOption(text: string, labels: readonly string[], readings: Readings): number {
  const corrected = essenceOf(matchBySound(text, labels, readings) ?? text);
  const [longest] = labels
    .map(essenceOf)
    .filter(
      (label) => label !== '' && corrected.includes(label) && !NEGATION.test(corrected.replace(label, '')),
    )
    .toSorted((one, other) => other.length - one.length);
  if (longest !== undefined) return labels.map(essenceOf).indexOf(longest);
  // A negation can only begin a label, as 没有 begins 没有发烧.
  if (NEGATION.test(corrected)) {
    const begun = labels.filter((label) => essenceOf(label).startsWith(corrected));
    return begun.length === 1 ? labels.findIndex((label) => begun.includes(label)) : -1;
  }
  const selection = {
    text: corrected,
    when: undefined,
    doctors: undefined,
    code: undefined,
    codeOf: () => undefined,
  };
  const position = findPosition(corrected, labels.length);
  const labelled = position ?? findByLabel(selection, labels, '2000-01-01', readings);
  if (labelled !== undefined) return labelled;
  // 我还是去门诊吧 has a word that only 到院门诊 has.
  const sharing = labels.filter(
    (label) =>
      !NEGATION.test(label.charAt(0)) &&
      Array.from(essenceOf(label).matchAll(/(?=(\p{Script=Han}{2}))/gu)).some(
        ([, word = '']) => !/^有|现在|一点/.test(word) && corrected.includes(word),
      ),
  );
  return sharing.length === 1 ? labels.findIndex((label) => sharing.includes(label)) : -1;
}

function findRating(question: Question, text: string, clauses: readonly string[]): number {
  const points = findSpokenNumber({ ...question, kind: 'number', min: 1, max: RATINGS.length }, text)?.value;
  // In 就一个护士, a number is no score.
  if (points !== undefined && /[\d一二两三四五](?:分(?!钟)|颗?星)/.test(text)) return Number(points) - 1;
  const named = clauses.map((clause) => RATINGS.findIndex((words) => words.test(essenceOf(clause))));
  return named.find((at) => at >= 0) ?? -1;
}

/** @returns The index of a choice that the words name in another way than by its label. */
function findLoosely(
  question: Question,
  text: string,
  labels: readonly string[],
  readings: Readings,
): number {
  const key = findSpokenKey(text.replace(/分/, ''));
  if (key !== undefined) return Number(key) - 1;
  if (UNDECIDED.test(cleanText(text))) return -1;
  const clauses = cleanText(text).split(',').filter(Boolean);
  const rating = kindOf(question) === 'rating' ? findRating(question, text, clauses) : -1;
  if (rating >= 0) return rating;
  const denials = labels.flatMap((label, at) => (/^[不没无否]/.test(label) ? at : []));
  const [denial = -1] = denials.length === 1 ? denials : [];
  const isYes = denial < 0 ? undefined : readStatement(question.texts.zh, clauses);
  if (labels.length === 2 && isYes !== undefined) return isYes ? 1 - denial : denial;
  if (kindOf(question) === 'yesNo') return -1;
  // The last option that is named outweighs a denial: 没啥大事，就是老头晕.
  const named = [text, ...clauses.toReversed()].map((words) => findOption(words, labels, readings));
  const option = named.find((at) => at >= 0 && at !== denial);
  return option ?? (isYes === false || (clauses.length === 1 && named[0] === denial) ? denial : -1);
}

function readWords(question: Question, text: string, readings: Readings): HeardAnswer | undefined {
  if (kindOf(question) === 'number') {
    const value = findSpokenNumber(question, text)?.value;
    return value === undefined ? undefined : { value, certainty: 'doubtful' };
  }
  const choices = keyedChoices(question);
  const labels = choices.map(({ texts }) => texts.zh);
  const essence = /[?？]/.test(text) ? '' : essenceOf(text);
  const spoken = kindOf(question) === 'yesNo' ? [/^[是有]$/, /^(?:不是|没有|否)$/] : [];
  const named = choices.find(
    ({ texts }, at) => essence !== '' && (spoken[at]?.test(essence) ?? essenceOf(texts.zh) === essence),
  );
  const choice = named ?? choices[findLoosely(question, text, labels, readings)];
  return choice && { value: choice.value, certainty: named && !isOneSyllable(text) ? 'sure' : 'doubtful' };
}

/** Only the label itself, recognised without a bias and in more than one syllable, is sure. A spoken number never is. */
export function readSpokenAnswer(
  question: Question,
  { text, asExpected = text }: Words,
  readings: Readings,
): HeardAnswer | undefined {
  const [plain, biased] = [text, asExpected].map((one) => readWords(question, one, readings));
  if (biased === undefined || biased.value === plain?.value) return plain;
  return { value: (plain?.certainty === 'sure' ? plain : biased).value, certainty: 'doubtful' };
}

/** The star key means an emergency, so a number that is too large for its question may have one decimal. */
export function readKeyedAnswer(question: Question, digits: string): HeardAnswer | undefined {
  const isNumber = kindOf(question) === 'number';
  const value = isNumber ? findValue(question, digits) : keyedChoices(question)[Number(digits) - 1]?.value;
  if (value !== undefined) return { value, certainty: 'sure' };
  const decimal = isNumber ? findValue(question, digits.replace(/(?<=\d)(?=\d$)/, '.')) : undefined;
  return decimal === undefined ? undefined : { value: decimal, certainty: 'doubtful' };
}
