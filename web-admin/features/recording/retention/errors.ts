/** Error catalogue for retention periods, legal holds and expiry. */
import { defineErrors } from '#cluster/base/errors.js';

export const retentionErrors = defineErrors({
  RETENTION_EXPIRED: {
    message: 'the recording of call {callId} has expired, and has been or is being destroyed',
    action: 'It cannot be kept any more. Its destruction certificate is on the Retention page.',
    retryable: false,
  },
  RETENTION_RANGE_EXPIRING: {
    message: 'expired recordings in this time range are being destroyed, so the hold was not placed',
    action: 'Start the range after {until}, or place the hold once the destruction has finished.',
    retryable: false,
  },
  RETENTION_NOT_LONGER: {
    message: 'the class {retentionClass} would not keep this recording longer',
    action: 'Choose a class with a longer period. A class cannot be lowered.',
    retryable: false,
  },
  RETENTION_OPUS_NOT_READY: {
    message: 'the site cannot record in Opus yet: {obstacles}',
    action:
      'Start and upgrade every node and key vault, finish the upgrade, and try again. Nothing was changed.',
    retryable: false,
  },
  RETENTION_DATE_CHANGED: {
    message: 'the clock no longer shows the date {day}, so it was not confirmed',
    action: 'Check the clocks of the nodes. If the alarm remains, request a new confirmation.',
    retryable: false,
  },
  RETENTION_BLOCKED: {
    message: 'expiry is suspended: {problem}',
    action: 'Remove the cause. The job tries again every hour.',
    retryable: true,
  },
});
