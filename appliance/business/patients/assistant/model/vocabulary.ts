/** The words that callers say to the assistant, for the speech recogniser to favour. Pure. */
import type { Clinic } from '#cluster/contracts/desk.js';

const REQUEST_WORDS = ['挂号', '预约'];
/** No word of agreement belongs here, because a favoured yes could confirm a write. Days keep 周五 level with a doctor 周武. */
const DIALOGUE_WORDS =
  '改约 取消 报告 人工 医生 第一个 第二个 第三个 今天 明天 后天 上午 下午 周一 周二 周三 周四 周五 周六 周日'.split(
    ' ',
  );
/** With the 200 routing phrases, this stays within what FunASR recommends: 1,000 hotwords of up to 10 characters. */
const WORDS_MAX = 750;
const WORD = /\p{Script=Han}{2,10}/gu;

/** Returns the most important words first. A clinic with more doctors is taken to have more callers. */
export function listVocabulary(clinics: readonly Clinic[]): readonly string[] {
  const sizes = new Map<string, number>();
  for (const { department } of clinics) sizes.set(department.name, (sizes.get(department.name) ?? 0) + 1);
  const departments = [...sizes].sort(([, one], [, other]) => other - one).map(([name]) => name);
  const words = [
    ...REQUEST_WORDS,
    ...departments,
    ...DIALOGUE_WORDS,
    ...clinics.map(({ doctor }) => doctor ?? ''),
  ];
  return [...new Set(words.join().match(WORD))].slice(0, WORDS_MAX);
}
