/** The validation hints of the Insights page. */
import { defineHints } from '#cluster/base/text-table.js';

export const insightHints = defineHints('insight', {
  anonymousText: {
    en: 'Enter a question of at most 100 characters, without names, numbers, dates or addresses.',
    zh: '请填写不超过 100 个字的问题，不要包含姓名、数字、日期或地址。',
  },
  sentence: { en: 'Enter a sentence of at most 300 characters.', zh: '请输入一句话，不超过 300 个字。' },
});
