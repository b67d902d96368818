import { DECIDERS, destinationRule, type ApprovalRules } from '#web-admin/auth/model/approval-actions.js';
import { OPERATOR_ROLES } from '#appliance/business/base/model/roles.js';
import { KIT_ROLES } from './roles.js';

export const BACKUP_APPROVALS = {
  restore: {
    requesters: OPERATOR_ROLES,
    approvers: OPERATOR_ROLES,
    about: 'backup',
    summary: (backupId) => `restore backup ${backupId}`,
  },
  rebuild: {
    requesters: OPERATOR_ROLES,
    approvers: OPERATOR_ROLES,
    about: 'backup',
    summary: (backupId) => `rebuild the site from backup ${backupId} on the backup target`,
  },
  backupTarget: destinationRule((destination) => `send all backups and recordings to ${destination}`),
  removeBackupTarget: destinationRule((destination) => `stop sending backups to ${destination}`),
  keepFewerBackups: {
    requesters: OPERATOR_ROLES,
    approvers: DECIDERS,
    summary: (counts) => `keep only ${counts} daily/monthly backups, and delete the older ones`,
    isRepeated: true,
    isAllowedInSetUp: true,
  },
  stopBackups: {
    requesters: OPERATOR_ROLES,
    approvers: DECIDERS,
    summary: (counts) => `switch off the daily backup, and keep ${counts} daily/monthly backups`,
    isRepeated: true,
    isAllowedInSetUp: true,
  },
  downloadBackup: {
    requesters: OPERATOR_ROLES,
    approvers: DECIDERS,
    about: 'backup',
    summary: (backupId) => `download backup ${backupId}`,
    isRepeated: true,
  },
  saveKit: {
    requesters: KIT_ROLES,
    approvers: DECIDERS,
    summary: (siteId) => `save the recovery kit of site ${siteId}`,
    isRepeated: true,
  },
} satisfies ApprovalRules;
