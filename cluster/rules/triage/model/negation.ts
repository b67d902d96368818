/**
 * Decides whether a phrase is denied. Only a negation directly before the phrase counts, because one further away may
 * refer to something else (没有力气，胸痛) and one after it usually does (胸痛没有缓解). A missed emergency costs more than a
 * false alarm, so questions and double negations are not denials.
 */
import { joinTokens, type Token } from './read-tokens.js';

/** How many tokens on each side of a phrase are examined. */
const WINDOW = 12;

const NEGATION_ZH =
  /(?:没有?|无|不是?|未见?|否认)(?:(?:出现|发生)过?|(?<=有)过|感觉到?|感到|觉得|明显的?|任何|什么|怎么|再|太){0,3}$/u;
/** Tokens have no apostrophe and no final "s", so "denies" is `denie`. */
const NEGATION_EN =
  / (?:no|not|without|denie|denied|never|dont|doesnt|didnt|isnt|wasnt|hasnt|havent) (?:(?:have|has|had|having|feel|feeling|any|an?|more|longer|sign|of) ){0,3}$/;

/** What turns the negation that follows into a question, a suggestion or a double negation. */
const CANCELS_ZH = /(?:不是|并非|不能说|不会|难道|再|怎么|为什么)$/u;
const QUESTION_ZH = /(?:有没有|有无|是不是|是否|要不要?|用不用|需不需要|会不会)$/u;
/** A question particle that ends the clause, as in 不是昏迷了吗. */
const ASKS_ZH = /^[^\p{P}]{0,2}[吗吧]/u;
/** The answer to a question. It must not match 无法判断 ("cannot tell"). */
const ANSWERS_NO = /^[:?,]*(?:没有|没|无|否)(?=\p{P}|$)/u;
/** A field of a form, as in 胸痛：无. */
const FIELD_IS_NO = /^:(?:没有|无|否| no | none )(?=\p{P}|\n|$)/u;
const LIST_SEPARATOR = /^(?:、|和|或者?|以?及|与|跟| n?or )$/u;

/** Whether the phrase that occupies the tokens from `from` up to `to` is denied. */
export function isNegated(tokens: readonly Token[], from: number, to: number): boolean {
  const before = joinTokens(tokens.slice(Math.max(0, from - WINDOW), from));
  const after = joinTokens(tokens.slice(to, to + WINDOW));
  if (FIELD_IS_NO.test(after)) return true;
  if (QUESTION_ZH.test(before)) return ANSWERS_NO.test(after);
  const negation = NEGATION_ZH.exec(before);
  if (negation === null) return NEGATION_EN.test(before);
  const lead = before.slice(0, negation.index);
  // In 有没有出现胸痛 the question is not directly before the phrase.
  const isQuestion = [1, 2].some((length) => QUESTION_ZH.test(lead + negation[0].slice(0, length)));
  // The phrase's first character before the negation makes a question (抽不抽搐) or a stammer (喘不喘不过气).
  const isRepeated = lead.endsWith(tokens[from]?.text ?? '');
  return !isQuestion && !isRepeated && !CANCELS_ZH.test(lead) && !ASKS_ZH.test(after);
}

/** Whether the tokens between two phrases make them items of one list, so that 没有胸痛和呼吸困难 denies both. */
export function continuesList(tokens: readonly Token[], from: number, to: number): boolean {
  return to - from <= 2 && LIST_SEPARATOR.test(joinTokens(tokens.slice(from, to)));
}
