/** The validation hints of the survey service. */
import { defineHints } from '#cluster/base/text-table.js';

export const surveyHints = defineHints('survey', {
  firstIsRating: {
    en: 'Make the first question a rating. Its answer is the score.',
    zh: '第一题须为评分题，其答案即满意度得分。',
  },
  formKinds: {
    en: 'After a call or chat, use ratings, yes or no, and remarks, without branches.',
    zh: '通话或咨询后的问卷只能使用评分题、是/否题和留言，且不能跳转。',
  },
  keypadPrompt: {
    en: 'A keypad survey uses this questionnaire. Choose a prompt for its first question.',
    zh: '此问卷用于按键评价，请为第一题选择提示音。',
  },
  oneRule: { en: 'Keep one rule for each channel and department.', zh: '同一调查方式和科室只能有一条规则。' },
  publicAddress: {
    en: 'SMS links need an address. Save one under Settings → Public address, or use an outside service.',
    zh: '短信链接需要网址。请在“设置 → 公网地址”中保存地址，或使用院外问卷服务。',
  },
  httpsOutside: { en: 'Use an https address for an outside service.', zh: '院外服务须使用 https 地址。' },
});
