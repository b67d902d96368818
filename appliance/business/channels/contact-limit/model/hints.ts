/** The validation hints of the contact limit service. */
import { defineHints } from '#cluster/base/text-table.js';

export const contactLimitHints = defineHints('contactLimit', {
  weeklyLimit: { en: 'Enter at least the limit for 24 hours.', zh: '不能低于 24 小时内的上限。' },
});
