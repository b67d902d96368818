/** The validation hints of the contact service. */
import { defineHints } from '#cluster/base/text-table.js';

export const contactHints = defineHints('contact', {
  oneYear: { en: 'Choose a period of at most one year.', zh: '请选择不超过一年的时间范围。' },
});
