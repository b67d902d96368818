/**
 * Reads the reply to a yes-or-no question. Mandarin answers with the question's own verb as often as with 是 or 不是, and
 * what follows a contrast outweighs the opening: 没啥大事，就是老头晕 is a yes. Pure.
 */
import { NO_KEY, readYesOrNo } from '#cluster/rules/callees/model/read-callee.js';

export const NEGATION = /[不没无未别]/;
const CONTRAST = /^(?:就是|但是?|不过|只是|可是)/;
const ENDED = /好了|没了|消了|退了/;
const MISSES_DOSE = /[漏忘落停断]|想起来|偶尔|有时|吃完/;
const TAKES_DOSE = /[吃服用]|按时/;

/** Gives a word with several spellings one. 不舒服 becomes a word without a negation. */
function unify(text: string): string {
  return text
    .replaceAll(/不太?舒服|不适|难受/g, '恙')
    .replaceAll('疼', '痛')
    .replaceAll(/没问题|不错|没错/g, '对')
    .replaceAll(/(.)[不没]\1/g, '$1');
}

/** Whether the clause affirms the words. Undefined if it does not have them. */
function affirms(clause: string, words: RegExp): boolean | undefined {
  const at = clause.replace(CONTRAST, '').search(words);
  if (at < 0) return undefined;
  return !NEGATION.test(clause.replace(CONTRAST, '').slice(0, at + 2)) && !ENDED.test(clause);
}

/** Returns the reader of a clause that is about the question's subject. */
function subjectReader(asked: string): (clause: string) => boolean | undefined {
  const asksLapse = /[漏忘停]/.test(asked);
  // A missed dose answers "Do you take it every day?", and 天天都吃 answers "Have you missed any?".
  if (/药|服/.test(asked) && (asksLapse || /按[时医量]|规律|坚持|每天|在[吃服]/.test(asked)))
    return (clause) => {
      const [misses, takes] = [affirms(clause, MISSES_DOSE), affirms(clause, TAKES_DOSE)];
      const hasLapsed = misses ?? (takes === undefined ? undefined : !takes);
      return hasLapsed === undefined ? undefined : hasLapsed === asksLapse;
    };
  // The predicate ends each alternative of the question: 晕 and 痛 in 有头晕或头痛吗.
  const ends = asked.match(
    /(?<![\d一二三四五六七八九十])[^\P{Script=Han}了过的吗](?=[了过的]?(?:[吗或、]|[?？]?$))/gu,
  );
  return (clause) => (ends === null ? undefined : affirms(clause, new RegExp(ends.join('|'))));
}

function readOpening(clause: string): boolean | undefined {
  const key = readYesOrNo(clause, false);
  if (key !== undefined) return key !== NO_KEY;
  if (/^[嗯啊哦那我]*(?:应该|可能|基本|从来?)?[没不]/.test(clause)) return false;
  return /^[嗯啊哦那我]*(?:[有会对是]|肯定|当然)[^不没]{0,8}$/.test(clause) ? true : undefined;
}

/**
 * @param asked The question in Chinese.
 * @param clauses The reply, split at its pauses.
 * @returns Undefined if the reply says neither, or both.
 */
export function readStatement(asked: string, clauses: readonly string[]): boolean | undefined {
  const readSubject = subjectReader(unify(asked));
  const said = clauses.map(unify);
  const contrast = said.findLastIndex((clause) => CONTRAST.test(clause));
  const stated = new Set(said.slice(Math.max(0, contrast)).flatMap((clause) => readSubject(clause) ?? []));
  // One of several symptoms is enough: 头不痛，有点晕.
  if (stated.size > 1) return /[或、]/.test(asked) ? true : undefined;
  return stated.size > 0 || contrast > 0
    ? [...stated][0]
    : said.map(readOpening).find((answer) => answer !== undefined);
}
