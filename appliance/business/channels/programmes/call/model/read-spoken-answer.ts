/** Reads a callee's words or keys as the answer to a question of a questionnaire. Pure. */
import { withArabicDigits } from '#cluster/base/birth-date.js';
import { matchBySound } from '#cluster/rules/assistant/model/match-by-sound.js';
import { findByLabel, findPosition } from '#cluster/rules/assistant/model/read-choice.js';
import { cleanText } from '#cluster/rules/assistant/model/respell.js';
import { NO_KEY, readYesOrNo, YES_KEY } from '#cluster/rules/callees/model/read-callee.js';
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
  /^(?:(?:比较|挺|还|蛮|基本|还算|都){0,2}(?:满意|不错)|[挺蛮]好)$/,
  /^都?(?:非常|很|特别|十分|太|相当)(?:满意|好|棒)$/,
];
const NEGATION = /[不没无未别]/;
const UNDECIDED = /不(?:太|大)?(?:知道|清楚|记得|确定)|记不[清得]|说不[好准清]|[吗?]/;

const essenceOf = (text: string): string =>
  cleanText(text)
    .replaceAll(/[\p{P}\s]/gu, '')
    .replaceAll(FILLERS, '');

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

/** Returns the only number in a text, such as 135 for 一百三十五 and 37.5 for 三十七度五. */
function findNumber(text: string): string | undefined {
  const plain = withArabicDigits(text.replaceAll(/一(?=点[\d零一二三四五六七八九])/g, '1'))
    .replaceAll(/(\d)百(\d{0,2})/g, (_all, hundreds: string, rest: string) => hundreds + rest.padEnd(2, '0'))
    .replaceAll(
      /(\d)千(\d{0,3})/g,
      (_all, thousands: string, rest: string) => thousands + rest.padEnd(3, '0'),
    )
    .replaceAll(/(?<=\d)[点度](?=\d)/g, '.');
  const numbers = new Set(plain.match(/\d+(?:\.\d+)?/g));
  // 一百多 and 不到一百三 name no value.
  return numbers.size === 1 && !/\d[多几]|[不没]/.test(plain) ? [...numbers][0] : undefined;
}

/** @returns The index of a choice that the words name in another way than by its label. */
function findLoosely(
  question: Question,
  text: string,
  labels: readonly string[],
  readings: Readings,
): number {
  const [kind, essence] = [kindOf(question), essenceOf(text)];
  const key = findSpokenKey(text.replace(/分/, ''));
  if (key !== undefined) return Number(key) - 1;
  if (UNDECIDED.test(cleanText(text))) return -1;
  if (kind === 'yesNo') {
    if (readYesOrNo(text, false) === NO_KEY || /^(?:应该|可能|基本|从来?)?[没不](?!问题|错)/.test(essence))
      return 1;
    return readYesOrNo(text, false) === YES_KEY || /^[有会对是][^不没]{0,8}$/.test(essence) ? 0 : -1;
  }
  const rating = kind === 'rating' ? RATINGS.findIndex((words) => words.test(essence)) : -1;
  if (rating >= 0) return rating;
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
  return (
    findPosition(corrected, labels.length) ?? findByLabel(selection, labels, '2000-01-01', readings) ?? -1
  );
}

function readWords(question: Question, text: string, readings: Readings): HeardAnswer | undefined {
  if (kindOf(question) === 'number') {
    const value = findValue(question, findNumber(text) ?? '');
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
