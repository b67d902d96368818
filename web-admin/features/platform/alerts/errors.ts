/** Error catalogue for alerts. */
import { defineErrors } from '#cluster/base/errors.js';

export const alertErrors = defineErrors({
  ALERT_ACKNOWLEDGED: {
    message: 'the alert has already been acknowledged by {by}',
    action: 'Read their note in the alert history.',
    retryable: false,
  },
});
