/** The validation hints of the contact limit service. */
import type { TextTable } from '#cluster/base/text-table.js';

export const contactLimitHints = {
  weeklyLimit: { en: 'Enter at least the limit for 24 hours.', zh: '不能低于 24 小时内的上限。' },
} as const satisfies TextTable;
