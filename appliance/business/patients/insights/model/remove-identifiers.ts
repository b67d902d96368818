/**
 * Removes from a question what could identify a person. It errs on the side of removing too much, and still cannot know
 * every name, so its result is treated as patient data until a member of staff has read it. Pure.
 */
import { plainText } from '#cluster/base/written-text.js';
import { PLAIN_SURNAMES } from '#cluster/rules/assistant/model/read-patient.js';
import { readTerms } from '#cluster/rules/knowledge/model/read-terms.js';
import { GAP } from './insights.js';

/** Surnames that also begin many words, such as 高 in 高血压. They count only where they are a word by themselves. */
const OTHER_SURNAMES =
  '黄周马高林田于余叶程任钟石金夏付方白江段龙史黎顾毛万钱严武向常温康施文牛樊邢安齐易乔庞颜庄章鲁岳耿申欧兰毕包左季童';

const PATTERNS: readonly RegExp[] = [
  /https?:[!-~]+|www\.[!-~]+|[\w.+-]+@[\w.-]+/gi,
  // A statement of who or where someone is goes to the end of its clause.
  /(?:(?<![么啥呼])叫(?![号车什啥救])|姓名?|名字|我是(?=\p{Script=Han}{2,3}(?:[,。 的]|$))|家住|住在|住址|地址是|单位是|微信号|车牌号?|生日|出生于)[^,.?!;。]*/gu,
  /\b(?:name is|name's|named|called|this is|i live|lives? (?:at|in)|address is|born|mrs?|ms|miss|dr)\b\.?[^,.?!;]*/gi,
  /\b(?:i am|i'm) (?!\w+ing\b|an? |not )[^,.?!;]*/gi,
  /\p{Script=Han}{2,6}?(?:小区|花园|公寓|街道|大道|[路街巷村镇县])(?=[\d一二三四五六七八九十]|的|[,。 ]|$)/gu,
  /\p{Script=Han}(?:先生|女士|小姐|阿姨|大爷|师傅|老师)/gu,
  /(?:欧阳|司马|上官|诸葛|东方|皇甫|尉迟|慕容|令狐|夏侯|司徒)\p{Script=Han}{1,2}/gu,
  // Any run with a digit, and numbers as a recogniser writes them.
  /[a-z]*\d[a-z\d]*(?:[ ./:-]+\d[a-z\d]*)*[岁年月日号床室]?/gi,
  /[零〇幺一二两三四五六七八九十百]{3,}[岁年月日号床室]?|[一二两三四五六七八九十]+[岁床]|[一二三四五六七八九十]+月[一二三四五六七八九十]+[日号]/g,
  /\b(?:(?:zero|oh|one|two|three|four|five|six|seven|eight|nine)\b[ -]*){3,}/gi,
];

const NO_NAME = /^(?:Why|Hey|Good|Sorry|Help|Any\w*|\w+day)$/;
/** The places where a name stands that has neither a capital nor a common surname: a pet name, or a transcribed one. */
const NAME_PLACES =
  /(?<=患者|病人|小孩|孩子|宝宝|儿子|女儿)(\p{Script=Han})\1|(?<=患者|病人)\p{Script=Han}{2,4}(?=的)|(?<=\b(?:patient|son|daughter|mother|father|wife|husband|can|does|will|visit) )[a-z]+(?: [a-z]+)?|\b[a-z]+(?: [a-z]+)?(?='s )/giu;

const segmenter = new Intl.Segmenter('zh', { granularity: 'word' });
const isKnown = (word: string): boolean => readTerms(word).terms.every(({ kind }) => kind !== 'word');

/** A capitalised word is a name, unless the vocabulary has it. */
function removeEnglishNames(text: string): string {
  return text.replaceAll(/\b[A-Z][a-z]+\b/g, (word) => (isKnown(word) || NO_NAME.test(word) ? word : GAP));
}

function removeUnknownInNamePlaces(text: string): string {
  return text.replaceAll(NAME_PLACES, (found) => {
    const words = found.split(' ');
    // "can i borrow" begins with a known word, so no name follows "can".
    if (isKnown(words[0] ?? '') && !text.includes(`${found}'s`)) return found;
    return words.map((word) => (isKnown(word) ? word : GAP)).join(' ');
  });
}

/** Removes each surname with the one or two characters after it, unless it is part of an ordinary word. */
function removeChineseNames(text: string): string {
  const { terms, text: folded } = readTerms(text);
  // The folded text finds surnames in traditional characters too. Its positions are the text's if the lengths are equal.
  const source = folded.length === text.length ? text : folded;
  const isVocabulary = (at: number): boolean =>
    terms.some(({ kind, start, end }) => kind !== 'word' && end - start > 1 && at >= start && at < end);
  const isGivenName = (at: number): boolean =>
    /\p{Script=Han}/u.test(folded.charAt(at)) &&
    !'的是在要能吗'.includes(folded.charAt(at)) &&
    !isVocabulary(at);
  const characters = source.split('');
  for (const { segment, index } of segmenter.segment(folded)) {
    const first = segment.charAt(0);
    const isSurname =
      PLAIN_SURNAMES.includes(first) || (segment.length === 1 && OTHER_SURNAMES.includes(first));
    if (!isSurname || isVocabulary(index)) continue;
    let end = index + 1;
    while (end < index + 3 && isGivenName(end)) end += 1;
    characters.fill(GAP, index, end);
  }
  return characters.join('');
}

/** Replaces names, numbers, dates, addresses and links with an ellipsis. The caller limits the length of the text. */
export function removeIdentifiers(written: string): string {
  const plain = plainText(written).replaceAll('\n', ' ').replaceAll('...', GAP);
  const withoutPatterns = PATTERNS.reduce((text, pattern) => text.replaceAll(pattern, GAP), plain);
  return removeChineseNames(
    removeUnknownInNamePlaces(removeEnglishNames(withoutPatterns)).replaceAll(GAP, '_'),
  )
    .replaceAll(/[_…](?:[ ,]*[_…])*/g, GAP)
    .replaceAll(/(?<=\p{Script=Han}…?)[,?!]|[,?!](?=\p{Script=Han})/gu, (mark) =>
      '，？！'.charAt(',?!'.indexOf(mark)),
    )
    .trim();
}

export function hasIdentifier(text: string): boolean {
  return removeIdentifiers(text).includes(GAP);
}
