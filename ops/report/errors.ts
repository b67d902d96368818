/** Error catalogue of operation reports. */
import { defineErrors } from '#cluster/base/errors.js';

export const reportErrors = defineErrors({
  REPORT_NOT_READY: {
    message: 'the operation has not finished, or its result is not in the audit log yet',
    action:
      'Try again shortly after it has finished. If that fails, check the alarms of the node that ran it.',
    retryable: true,
    page: {
      en: 'The report is available shortly after the operation has finished. Try again in a moment.',
      zh: '报告将在操作结束后稍后生成，请稍后重试。',
    },
  },
  REPORT_RECORD_CHANGED: {
    message: 'the record of the operation does not match its audit entry',
    action: 'Tell the security administrator: the store may have been tampered with.',
    retryable: false,
    page: {
      en: 'The record of the operation does not match its audit entry. Tell the security administrator.',
      zh: '操作记录与其审计记录不一致，请报告安全管理员。',
    },
  },
  REPORT_UNREADABLE: {
    message: 'cannot read {path}: {problem}',
    action: "Give the downloaded report, and with --ca the cluster CA's certificate (ca.pem).",
    retryable: false,
  },
});
