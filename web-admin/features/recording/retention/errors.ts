/** Error catalogue for retention periods, legal holds and expiry. */
import { defineErrors } from '#cluster/base/errors.js';

export const retentionErrors = defineErrors({
  RETENTION_EXPIRED: {
    message: 'the recording of call {callId} has expired, and has been or is being destroyed',
    action: 'It cannot be kept any more. Its destruction certificate is on the Retention page.',
    retryable: false,
    page: {
      en: 'This recording has expired, and has been or is being destroyed. Nothing was changed.',
      zh: '该录音已到期，已销毁或正在销毁，本次操作未生效。',
    },
  },
  RETENTION_RANGE_EXPIRING: {
    message: 'expired recordings in this time range are being destroyed, so the hold was not placed',
    action: 'Start the range after {until}, or place the hold once the destruction has finished.',
    retryable: false,
    page: { zh: '该时间范围内有到期录音正在销毁，保全未生效。请推后起始日期，或待销毁完成后重新设置。' },
  },
  RETENTION_NOT_LONGER: {
    message: 'the class {retentionClass} would not keep this recording longer',
    action: 'Choose a class with a longer period. A class cannot be lowered.',
    retryable: false,
    page: {
      en: 'Choose a class with a longer period. A class cannot be lowered.',
      zh: '请选择期限更长的类别，类别不能降低。',
    },
  },
  RETENTION_DATE_CHANGED: {
    message: 'the clock no longer shows the date {day}, so it was not confirmed',
    action: 'Check the clocks of the nodes. If the alarm remains, request a new confirmation.',
    retryable: false,
    page: {
      en: 'The clock shows another date now. Check it, and request a new confirmation.',
      zh: '时钟显示的日期已改变，请检查时钟后重新申请确认。',
    },
  },
  RETENTION_BLOCKED: {
    message: 'expiry is suspended: {problem}',
    action: 'Remove the cause. The job tries again every hour.',
    retryable: true,
  },
});
