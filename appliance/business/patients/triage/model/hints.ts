/** The validation hints of the triage service. */
import { defineHints } from '#cluster/base/text-table.js';

export const triageHints = defineHints('triage', {
  sentence: { en: 'Enter a sentence of 2 to 200 characters.', zh: '请填写 2 到 200 个字符的句子。' },
  tooManyExamples: {
    en: 'Remove an example first: there can be at most 500.',
    zh: '例句最多 500 条，请先删除一条。',
  },
  draftChanged: { en: 'Reload the draft and review it again.', zh: '请刷新草稿并重新审核。' },
});
