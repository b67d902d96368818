/** Error catalogue for alerts. */
import { defineErrors } from '#cluster/base/errors.js';

export const alertErrors = defineErrors({
  ALERT_ACKNOWLEDGED: {
    message: 'the alert has already been acknowledged by {by}',
    action: 'Read their note in the alert history.',
    retryable: false,
    status: 409,
    page: {
      en: 'Another user has already acknowledged this alert. See their note in the history.',
      zh: '该告警已被他人确认，请在告警历史中查看备注。',
    },
  },
});
