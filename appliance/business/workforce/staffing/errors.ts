/** Error catalogue of forecasts and rosters. */
import { defineErrors } from '#cluster/base/errors.js';

export const staffingErrors = defineErrors({
  ROSTER_NO_FORECAST: {
    message: 'a roster cannot be proposed, because there are fewer than 14 days of call history',
    action: 'Enter the shifts by hand, or copy the previous week, until there is enough history.',
    retryable: false,
    page: {
      en: 'A proposal needs 14 days of call history. Until then, enter the shifts or copy the previous week.',
      zh: '自动排班至少需要 14 天的话务数据。在此之前请手动填写班次或复制上周。',
    },
  },
  ROSTER_BREAKS_RULES: {
    message: '{count} shifts break a rest rule or fall outside the availability of their agent',
    action: 'Correct the marked shifts, or publish with acceptViolations.',
    retryable: false,
    page: {
      en: 'Some shifts break a rule. Review the marked shifts and publish again.',
      zh: '部分班次违反排班规则，请检查标记的班次后重新发布。',
    },
  },
});
