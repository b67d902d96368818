/** The validation hints of a questionnaire. */
import { defineHints } from '../base/text-table.js';

export const questionHints = defineHints('question', {
  id: {
    en: 'Use up to 32 lower-case letters, digits and hyphens.',
    zh: '请使用小写字母、数字和连字符，最多 32 个字符。',
  },
  text: { en: 'Enter a text of at most 200 characters.', zh: '请填写不超过 200 个字符的内容。' },
  unit: { en: 'Enter a unit of at most 12 characters.', zh: '请填写不超过 12 个字符的单位。' },
  number: { en: 'Enter a number from 0 to 9999.', zh: '请填写 0 至 9999 的数字。' },
  atMostSix: { en: 'List at most 6.', zh: '最多 6 项。' },
  questions: { en: 'List 1 to 20 questions.', zh: '请设置 1 至 20 道题。' },
  repeatedId: {
    en: 'Give each question its own ID, other than "end" and "score".',
    zh: '每道题的编号须唯一，且不能是 end 或 score。',
  },
  twoOptions: { en: 'Give a choice at least two options.', zh: '单选题请至少设置两个选项。' },
  notOfKind: { en: 'Remove these: this type of question has none.', zh: '此题型没有这些内容，请删除。' },
  limits: {
    en: 'Enter the lowest and the highest possible answer.',
    zh: '请填写答案的最小值和最大值，最大值须大于最小值。',
  },
  deadRange: {
    en: 'Enter a range of possible answers that overlaps no other range.',
    zh: '区间须在可能的答案范围内，且不与其他区间重叠。',
  },
  laterQuestion: { en: 'Choose a later question, or the end.', zh: '请选择后面的题目，或结束问卷。' },
  deadBranch: {
    en: 'No answer leads to this question. Change a branch before it, or delete it.',
    zh: '任何答案都不会进入此题。请修改前面题目的跳转，或删除此题。',
  },
  pressure: {
    en: 'The lower reading must be below the upper. Ask for both again.',
    zh: '低压应低于高压，请重新询问这两项。',
  },
  reachableScore: { en: 'Enter a score that the answers can reach.', zh: '请填写问卷可能达到的分数。' },
});
