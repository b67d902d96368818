/** The validation hints of the quality service. */
import { defineHints } from '#cluster/base/text-table.js';

export const qualityHints = defineHints('quality', {
  criteria: { en: 'List 1 to 30 criteria.', zh: '请填写 1 至 30 个评分项。' },
  rating: { en: 'Use met, partly, missed or notApplicable.', zh: '请选择达标、部分达标、未达标或不适用。' },
  allRated: {
    en: 'Rate every criterion; at least one must apply.',
    zh: '请评定每个评分项，且至少一项适用。',
  },
  comment: { en: 'Enter a comment of at most 2000 characters.', zh: '评语最多 2000 个字符。' },
  threeMonths: { en: 'Choose a period of at most three months.', zh: '时间范围最长三个月。' },
  tooManyPending: {
    en: 'Score or skip some calls first; at most 100 can be pending.',
    zh: '待质检的通话最多 100 通，请先评分或跳过一部分。',
  },
});
