/** Error catalogue for the audit log. */
import { defineErrors } from '../base/errors.js';

export const auditErrors = defineErrors({
  AUDIT_UNWRITABLE: {
    message: "cannot write this node's audit log: {problem}",
    action: 'Free space on the data disk or repair it. Until then, use the panel of another node.',
    retryable: true,
    page: {
      en: 'This node cannot write its audit log. Use the panel of another node.',
      zh: '本节点无法写入审计日志，请改用其他节点的管理面板。',
    },
  },
  AUDIT_ROLLED_BACK: {
    message: 'the audit log {logId} does not extend what another node or a vault has seen of it',
    action: 'Find out who restored or changed the disk, then start a new log (docs/administrator/audit.md).',
    retryable: false,
    page: {
      en: 'This node’s audit log was rolled back. Inform the security administrator, and use the panel of another node.',
      zh: '本节点的审计日志已被回滚。请通知安全管理员，并改用其他节点的管理面板。',
    },
  },
  AUDIT_NOT_REPAIRABLE: {
    message: 'cannot restore the audit log {logId}: {problem}',
    action:
      'Bring its node and another node online, and try again. If the disk is gone, acknowledge the problem.',
    retryable: false,
    page: {
      en: 'The log cannot be restored: its node must still have it on disk, and another node must confirm that copy.',
      zh: '无法恢复该日志：所属节点的磁盘上必须仍有该日志，且须由另一节点确认该副本。',
    },
  },
  AUDIT_BAD_EXPORT: {
    message: 'cannot verify {path}: {problem}',
    action: "Check the file and the options. An export is made on the panel's audit page.",
    retryable: false,
  },
});
