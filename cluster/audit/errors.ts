/** Error catalogue for the audit log. */
import { defineErrors } from '../base/errors.js';

export const auditErrors = defineErrors({
  AUDIT_UNWRITABLE: {
    message: "cannot write this node's audit log: {problem}",
    action: 'Free space on the data disk or repair it. Until then, use the panel of another node.',
    retryable: true,
  },
  AUDIT_ROLLED_BACK: {
    message: 'the audit log {logId} does not extend what another node or a vault has seen of it',
    action: 'Find out who restored or changed the disk, then start a new log (docs/administrator/audit.md).',
    retryable: false,
  },
  AUDIT_NOT_REPAIRABLE: {
    message: 'cannot restore the audit log {logId}: {problem}',
    action:
      'Bring its node and another node online, and try again. If the disk is gone, acknowledge the problem.',
    retryable: false,
  },
  AUDIT_BAD_EXPORT: {
    message: 'cannot verify {path}: {problem}',
    action: "Check the file and the options. An export is made on the panel's audit page.",
    retryable: false,
  },
});
