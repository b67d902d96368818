/** Error catalogue of operation reports. */
import { defineErrors } from '#cluster/base/errors.js';

export const reportErrors = defineErrors({
  REPORT_NOT_READY: {
    message: 'the operation has not finished, or its result is not in the audit log yet',
    action:
      'Try again shortly after it has finished. If that fails, check the alarms of the node that ran it.',
    retryable: true,
  },
  REPORT_RECORD_CHANGED: {
    message: 'the record of the operation does not match its audit entry',
    action: 'Tell the security administrator: the store may have been tampered with.',
    retryable: false,
  },
  REPORT_UNREADABLE: {
    message: 'cannot read {path}: {problem}',
    action: "Give the downloaded report, and with --ca the cluster CA's certificate (ca.pem).",
    retryable: false,
  },
});
