/** Corrects what a recogniser or a typist has made of the words that decide a request: 挂好 for 挂号, "apointment". */
import { foldText } from '../../../base/written-text.js';
import { COMMON, findWordStarts } from '../../triage/model/match-phrases.js';
import { readTokens, type Readings, type Token } from '../../triage/model/read-tokens.js';

const listOf = (...lines: readonly string[]): readonly string[] => lines.flatMap((line) => line.split(' '));

const CHINESE_WORDS = listOf(
  '挂号 预约 取消 退号 退掉 撤销 改期 改约 改到 改成 换到 换成 推迟 提前 时间 门诊 复诊 复查 专家 就诊 查询 记录',
  '报告 结果 化验 检查 检验 体检 核磁 彩超 病理 人工 客服 真人 转接 投诉 举报 态度 医保 报销 停车 住院 病历 发票',
  '副作用 剂量 药房 吃药 科室 医生 医院 大夫 主任 上班 下班 什么 哪个 服务 机器人 护士站',
  '内科 外科 骨科 儿科 眼科 妇科 产科 皮肤 口腔 消化 呼吸 神经 泌尿 内分泌 心内科 耳鼻喉',
  '今天 明天 后天 上午 下午 早上 晚上 礼拜 星期 下周 这周 本周 周一 周二 周三 周四 周五 周六 周日 周末',
  '礼拜一 礼拜二 礼拜三 礼拜四 礼拜五 礼拜六 星期一 星期二 星期三 星期四 星期五 星期六',
);
/** Ordinary words that sound like one of the above. */
const SOUND_ALIKES = new Set(
  listOf('挂好 就真 诊人 上五 下五 上无 事件 实践 一声 一生 改正 那个 夏天 命题 负责 尽量 体检 题前 主人'),
);

const ENGLISH_WORDS = listOf(
  'appointment appointments cancel reschedule schedule booking postpone results result report department doctor',
  'tomorrow monday tuesday wednesday thursday friday saturday sunday morning afternoon january february',
  'complaint complain operator representative medicine medication prescription tablets insurance parking transfer',
);
/** Ordinary words that are one letter away from one of the above. */
const LOOK_ALIKES = new Set(
  listOf(
    'scheduled doctors cancer looking cooking resort repost warning mourning barking marking packing parting tables sundry',
  ),
);
const TYPO_LETTERS_MIN = 5;

/** Abbreviations, and dialect words that have an exact counterpart. */
const REWRITES: readonly (readonly [RegExp, string])[] = [
  [/\bap+ts?\b/g, 'appointment'],
  [/\b(?:tmrw?|tmw|tomoz?|2morrow|tomm?or+ow?)\b/g, 'tomorrow'],
  [/\b(?:pls|plz)\b/g, 'please'],
  [/\bdept\b/g, 'department'],
  [/\bwanna\b/g, 'want to'],
  [/\bu\b/g, 'you'],
  [/\bnxt\b/g, 'next'],
  [/\bwk\b/g, 'week'],
  [/啥子?|乜嘢?|咩/g, '什么'],
  [/啷个|咋个|咋样?|点样/g, '怎么'],
  [/俺|阿拉/g, '我'],
  [/冇|木有|莫得/g, '没有'],
  [/唔该/g, '麻烦'],
  [/唔/g, '不'],
  [/睇/g, '看'],
  [/嘅/g, '的'],
  [/咗/g, '了'],
  [/边个/g, '哪个'],
  [/边度|哪儿|哪块|哪边/g, '哪里'],
  [/(?<![应不])该(?=[到成](?:[明后下这周礼星大]|[\d一二三十]+[号月]))/g, '改'],
  [/你哋/g, '你们'],
  [/搵/g, '找'],
  [/听日/g, '明天'],
  [/听朝/g, '明早'],
  [/[挂瓜刮卦](个|一个)[好浩耗豪毫]/g, '挂$1号'],
  [/(?<=[要想我])[挂瓜刮卦][好浩耗豪毫](?![了的没])/g, '挂号'],
  [/(?<=[科诊家午天]的)[好浩耗](?=$|[ ,吧啊吗退取改换还])/g, '号'],
];

/** A longer text loses its middle, which bounds the time of every later step. */
export const CHARACTERS_MAX = 300;

/** Returns the text in lower case and simplified script, with `,` for every pause and without apostrophes. */
export function cleanText(written: string): string {
  const half = CHARACTERS_MAX / 2;
  const text =
    written.length > CHARACTERS_MAX ? `${written.slice(0, half)},${written.slice(-half)}` : written;
  // Recognisers sometimes write the numerals of cheques: 第壹个.
  return foldText(text)
    .replaceAll(/[壹贰叁]/g, (numeral) => '一二三'.charAt('壹贰叁'.indexOf(numeral)))
    .replaceAll(/['’`]/g, '')
    .replaceAll(/\b(dr|mr|mrs|prof)\./g, '$1 ')
    .replaceAll(/\b([ap])\.m\b\.?/g, '$1m')
    .replaceAll(/[。、;!\n~]+|\.+(?!\d)/g, ',')
    .replaceAll(/ +/g, ' ')
    .replaceAll(/(?<=[\p{Script=Han},]) (?![a-z])| (?=[\p{Script=Han},])/gu, '')
    .slice(0, CHARACTERS_MAX + 1);
}

/** Whether one letter is missing, surplus, wrong, or swapped with its neighbour. */
function isTypoOf(typed: string, word: string): boolean {
  let at = 0;
  while (at < typed.length && typed[at] === word[at]) at += 1;
  const [a, b] = [typed.slice(at), word.slice(at)];
  const isSwap = a[0] === b[1] && a[1] === b[0] && a.slice(2) === b.slice(2);
  return isSwap || a.slice(1) === b.slice(1) || a.slice(1) === b || a === b.slice(1);
}

interface Word {
  readonly text: string;
  readonly tokens: readonly Token[];
}

interface Vocabulary {
  readonly bySounds: ReadonlyMap<string, Word>;
  /** For a word that was typed without choosing its characters: "guahao". */
  readonly byPinyin: ReadonlyMap<string, string>;
}

const vocabularies = new WeakMap<Readings, Vocabulary>();

const soundsOf = (tokens: readonly Token[]): string => tokens.map(({ sound }) => sound).join('');
const pinyinOf = (tokens: readonly Token[]): string =>
  tokens.map(({ reading }) => reading.slice(0, -1)).join('');

function getVocabulary(readings: Readings): Vocabulary {
  let vocabulary = vocabularies.get(readings);
  if (vocabulary === undefined) {
    const words = CHINESE_WORDS.map((text) => ({ text, tokens: readTokens(text, readings) }));
    vocabulary = {
      bySounds: new Map(words.map((word) => [soundsOf(word.tokens), word])),
      byPinyin: new Map(words.map(({ text, tokens }) => [pinyinOf(tokens), text])),
    };
    vocabularies.set(readings, vocabulary);
  }
  return vocabulary;
}

/**
 * Whether characters that sound like a word were meant as that word. They were not if they are parts of other words (去消化科
 * for 取消), a dictionary word with other tones, or common characters with nothing of the word in them.
 */
function isMisheard(heard: readonly Token[], word: Word, isOneWord: boolean): boolean {
  if (SOUND_ALIKES.has(heard.map(({ text }) => text).join(''))) return false;
  if (heard.every(({ reading }, at) => reading === word.tokens[at]?.reading)) return true;
  const sharesCharacter = heard.some(({ text }, at) => text === word.tokens[at]?.text);
  if (isOneWord) return false;
  return (
    sharesCharacter ||
    (pinyinOf(heard) === pinyinOf(word.tokens) && !heard.some(({ text }) => COMMON.has(text)))
  );
}

function respellChinese(text: string, readings: Readings): string {
  const { bySounds } = getVocabulary(readings);
  const tokens = readTokens(text, readings);
  let wordStarts: ReadonlySet<number> | undefined;
  let respelt = text;
  for (const [from, { start }] of tokens.entries()) {
    for (const length of [3, 2]) {
      const heard = tokens.slice(from, from + length);
      const word = bySounds.get(soundsOf(heard));
      if (word === undefined || heard.at(-1)?.end !== start + length || respelt.startsWith(word.text, start))
        continue;
      wordStarts ??= findWordStarts(tokens);
      const isWhole = wordStarts.has(from) && wordStarts.has(from + length);
      const isOneWord = !wordStarts.has(from + 1) && !wordStarts.has(from + length - 1);
      if (isWhole && isMisheard(heard, word, isOneWord))
        respelt = respelt.slice(0, start) + word.text + respelt.slice(start + length);
    }
  }
  return respelt;
}

function respellLatin(typed: string, readings: Readings): string {
  if (typed.length < TYPO_LETTERS_MIN || LOOK_ALIKES.has(typed) || ENGLISH_WORDS.includes(typed))
    return typed;
  return (
    getVocabulary(readings).byPinyin.get(typed) ??
    ENGLISH_WORDS.find((word) => isTypoOf(typed, word)) ??
    typed
  );
}

/** @param text A result of `cleanText`. */
export function respell(text: string, readings: Readings): string {
  const rewritten = REWRITES.reduce((rest, [from, to]) => rest.replaceAll(from, to), text);
  return respellChinese(rewritten, readings).replaceAll(/[a-z]+/g, (typed) => respellLatin(typed, readings));
}
