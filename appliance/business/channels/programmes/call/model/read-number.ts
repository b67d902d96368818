/**
 * Finds the value of a numeric question in a callee's words. Every number that the question allows is a candidate, whatever
 * else the reply says. The other words only decide among several, and the read-back corrects a wrong choice. Pure.
 */
import { withArabicDigits } from '#cluster/base/birth-date.js';
import { spokenWords } from '#cluster/rules/callees/model/read-callee.js';
import { findNamedPart, findPressurePart } from '#cluster/rules/questionnaires/model/blood-pressure.js';
import { effectOf, findValue } from '#cluster/rules/questionnaires/model/questionnaire.js';
import type { Question } from '#cluster/schema/questionnaire.js';

const DIGIT = '[\\d零〇幺一二两三四五六七八九]';
const UNIT = '公斤|千克|斤|度';
/** Such as 一百三十五, 6.8, 三十七度二 and 七个半. In 七点二十, the digit after 点 begins a time of day. */
const NUMBER = new RegExp(
  `(?<whole>(?:${DIGIT}|十)(?:${DIGIT}|[十百]|千(?!克))*)` +
    `(?:(?:[.点]|(?<unit>${UNIT}))(?<decimals>${DIGIT}{1,2})(?![十百\\d]|${DIGIT})|(?<halved>${UNIT}|个)半(?!小时|月)|(?<lastUnit>${UNIT}))?`,
  'g',
);
/** What follows a number that counts something else: a time, a date, a dose or a place. */
const COUNTS_OTHER =
  /^(?:[点:](?!几|多$)|[多来个半]{0,2}(?:[天次回遍片粒颗针顿口周月年号日岁楼床块位]|小时|钟头|分钟|星期|礼拜|毫克|单位))/;
/** 一 and 十分 begin many words, such as 一般 and 十分疼, so they are numbers only before a pause or a particle. */
const STANDS_ALONE = /^[分级颗星]{0,2}(?:[,吧啊呀了]|左右|$)/;
const NOT_A_VALUE = /(?:第|周|星期|礼拜|不是|没有|满分是?|[轻重瘦胖涨降高低多少]了)$/;
const BOUND = /(?:不到|没到|[不没]?超过|[低高]于)$/;
const EARLIER =
  /[昨前][天晚儿]|上个?(?:[次回周月]|礼拜|星期)|[以之]前|前[两几]天|本来|原来|平时|那会|当时|出院时/;
const CORRECTION = /不对|不是|[说看记]错|应该是/;
const NO_PAIN = /^[^疼痛]*(?:不|没有?)(?:觉得)?[疼痛]+[^疼痛]*$/;
/** An estimate whose range is a larger share of its value than this names no value. */
const SPREAD_MAX = 0.125;

interface Said {
  readonly amount: number;
  /** The width of an estimate, such as 100 for 一百多 and 10 for 一百三十多. That of a range is infinite. */
  readonly spread: number;
  readonly unit: string | undefined;
  /** The words since the previous number. */
  readonly lead: string;
}

/** 一百三 is 130, and 一百零三 is 103. */
function amountOf(numerals: string): number {
  return Number(
    withArabicDigits(numerals)
      .replace(/(\d)百(\d{0,2})$/, (_all, hundreds: string, rest: string) => hundreds + rest.padEnd(2, '0'))
      .replace(
        /(\d)千(\d{0,3})$/,
        (_all, thousands: string, rest: string) => thousands + rest.padEnd(3, '0'),
      ),
  );
}

/** Two neighbouring digits give a range, as in 三四分, 八九十 and 一百七八. */
function findRange(numerals: string): readonly [low: number, high: number] | undefined {
  const [pair] = /一两|[二两]三|三四|四五|五六|六七|七八|八九/.exec(numerals) ?? [];
  // 一三四 is a number that is dictated digit by digit.
  if (pair === undefined || /^[^十百]{3}$/.test(numerals)) return undefined;
  const endOf = (at: number): number => amountOf(numerals.replace(pair, pair.charAt(at)));
  return [endOf(0), endOf(1)];
}

function listNumbers(text: string): readonly Said[] {
  // A recogniser may write no pause between the two parts of 一百三十五八十五.
  const words = spokenWords(text).replaceAll(/(?<=百.十.?)(?=[五六七八九]十)/g, ',');
  const numbers: Said[] = [];
  let from = 0;
  for (const { 0: all, index, groups = {} } of words.matchAll(NUMBER)) {
    const { whole = '', decimals, halved, unit = halved ?? groups['lastUnit'] } = groups;
    const [lead, rest] = [words.slice(from, index), words.slice(index + all.length)];
    const isBare = all === whole;
    if (isBare && (COUNTS_OTHER.test(rest) || (/^[一十]$/.test(all) && !STANDS_ALONE.test(rest)))) continue;
    from = index + all.length;
    if (NOT_A_VALUE.test(lead)) continue;
    const [low, high] = findRange(whole) ?? [amountOf(whole), amountOf(whole)];
    const fraction = decimals === undefined ? (halved ? 0.5 : 0) : Number(`0.${withArabicDigits(decimals)}`);
    const lastPlace = 10 ** (/0*$/.exec(String(high))?.[0].length ?? 0);
    const isEstimate = /^(?:个?多|点?几|来)/.test(rest) || BOUND.test(lead);
    const spread = high > low ? Infinity : isEstimate ? lastPlace : 0;
    numbers.push({ amount: high + fraction, spread, unit, lead });
  }
  return numbers;
}

/** Patients give their weight in 斤, which is half a kilogram. */
function inAskedUnit({ amount, unit }: Said, question: Question): number {
  const asked = /公斤|千克|kg|斤/i.exec(`${question.unit ?? ''} ${question.texts.zh}`)?.[0];
  if (asked === undefined || !/[斤克]/.test(unit ?? '') || (asked === '斤') === (unit === '斤'))
    return amount;
  return unit === '斤' ? amount / 2 : amount * 2;
}

/** Names the two parts of 一百三十五的八十八, which is how a blood pressure is said without its words. */
function withParts(numbers: readonly Said[]) {
  const [first, second] = numbers.slice(-2);
  const isPair = first && second && second.lead.length <= 1 && first.amount > second.amount + 10;
  return numbers.map((said) => {
    const position = said === first ? 'upper' : said === second ? 'lower' : undefined;
    return { ...said, part: findNamedPart(said.lead.slice(-8)) ?? (isPair ? position : undefined) };
  });
}

export interface SpokenNumber {
  /** Undefined if no number of the reply is precise enough and within the question's limits. */
  readonly value: string | undefined;
  /** The reply says that this is the question's part of a blood pressure. */
  readonly isNamed: boolean;
}

/** @returns Undefined if the reply has no number that could be meant as the answer. */
export function findSpokenNumber(question: Question, text: string): SpokenNumber | undefined {
  const part = findPressurePart(question);
  const numbers = withParts(listNumbers(text)).filter((said) => !part || (said.part ?? part) === part);
  const candidates = numbers.flatMap((said) => {
    const value = findValue(question, String(Math.round(inAskedUnit(said, question) * 10) / 10));
    if (value === undefined) return [];
    // A rough value is asked for again, unless it is alarming.
    const isRough = said.spread > said.amount * SPREAD_MAX && effectOf(question, value).level === 'normal';
    const clause = said.lead.split(',').at(-1) ?? '';
    // 空腹七点二 repeats a word of the question.
    const label = clause.replace(/[是有为的]+$/, '').slice(-2);
    const rank =
      Number(label.length === 2 && question.texts.zh.includes(label)) +
      2 * Number(CORRECTION.test(said.lead)) -
      2 * Number(said.spread > 0) -
      4 * Number(EARLIER.test(clause));
    return { value: isRough ? undefined : value, isNamed: part !== undefined && said.part === part, rank };
  });
  // Among equals the last counts, because people correct themselves.
  const best = candidates.toSorted((one, other) => one.rank - other.rank).at(-1);
  // Zero on a scale of pain has its own words.
  if (
    best === undefined &&
    question.min === 0 &&
    /[疼痛]/.test(question.texts.zh) &&
    NO_PAIN.test(spokenWords(text))
  )
    return { value: '0', isNamed: false };
  return best ?? (numbers.length > 0 ? { value: undefined, isNamed: false } : undefined);
}
