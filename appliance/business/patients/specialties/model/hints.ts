/** The validation hints of the specialty table. */
import { defineHints } from '#cluster/base/text-table.js';

export const specialtyHints = defineHints('specialty', {
  rows: { en: 'List each specialty at most once.', zh: '每个专科只能填写一次。' },
  phrase: { en: 'Enter a phrase of 2 to 40 characters.', zh: '请填写 2 到 40 个字符的词语。' },
  example: { en: 'Enter a sentence of 2 to 100 characters.', zh: '请填写 2 到 100 个字符的句子。' },
  textOnce: {
    en: 'Keep each phrase and example under one specialty only.',
    zh: '同一词语或例句只能属于一个专科。',
  },
  tooManyTexts: {
    en: 'Remove a phrase or an example first: the table can have 2,000 in all.',
    zh: '词语和例句合计最多 2000 条，请先删除一条。',
  },
  patientWords: { en: 'Send at most 1,000 characters.', zh: '最多 1000 个字符。' },
  nothingMapped: {
    en: 'Give at least one specialty a clinic or a queue first.',
    zh: '请先为至少一个专科指定门诊或队列。',
  },
});
