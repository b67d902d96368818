/** Error catalogue of forecasts and rosters. */
import { defineErrors } from '#cluster/base/errors.js';

export const staffingErrors = defineErrors({
  ROSTER_NO_FORECAST: {
    message: 'a roster cannot be proposed, because there are fewer than 14 days of call history',
    action: 'Enter the shifts by hand, or copy the previous week, until there is enough history.',
    retryable: false,
  },
  ROSTER_BREAKS_RULES: {
    message: '{count} shifts break a rest rule or fall outside the availability of their agent',
    action: 'Correct the marked shifts, or publish with acceptViolations.',
    retryable: false,
  },
});
