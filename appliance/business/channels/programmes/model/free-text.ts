/** Tells a free-text answer that reports nothing from one that a nurse must read. Pure. */
import { foldKeyword, foldText } from '#cluster/base/written-text.js';
import { DISCLAIMED } from '#cluster/rules/assistant/model/intent-features.js';

/** In Chinese a space separates clauses too. */
const CLAUSE_END = /[,.;!。、~]|(?<=\p{Script=Han}) | (?=\p{Script=Han})/u;
const NONE =
  '(?:没有?|暂?无)(?:其[他它]|别的|什么|任何)*(?:不舒服|不适|问题|异常|事)?|no(?:ne|pe|problems?)?|nothing(?:else)?|na';
const FINE = '[很挺还]?(?:好|不错|正常)|良好|好多|(?:ia?m|ifeel|all|everythingis)?(?:fine|good|well|ok|okay)';
const THANKS = '[谢多感]谢[你您]?们?(?:医生|护士|关心)*|thankyou|thanks';
const REASSURING = new RegExp(
  `^(?:(?:我|目前|现在|暂时|感觉|恢复得?|一切|都)*(?:${NONE}|${FINE})[了的]?)?(?:${THANKS})?$`,
);

/** Whether a remark announces a complaint, which becomes a task whatever the ratings are. */
export function isComplaint(remark: string): boolean {
  return /投诉|举报|维权|曝光|12345|\bcomplain/.test(foldText(remark).replaceAll(DISCLAIMED, ','));
}

/** Each clause must fit as a whole, so that 没有好 and "no good" are complaints. */
export function reportsNothing(text: string): boolean {
  return foldText(text)
    .split(CLAUSE_END)
    .every((clause) => REASSURING.test(foldKeyword(clause)));
}
