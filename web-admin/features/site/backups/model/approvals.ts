import { inCategory, settingRule, type ApprovalRules } from '#web-admin/auth/model/approval-actions.js';
import { OPERATOR_ROLES } from '#appliance/business/base/model/roles.js';
import { KIT_ROLES } from './roles.js';

export const BACKUP_APPROVALS = {
  restore: {
    requesters: OPERATOR_ROLES,
    ...inCategory('continuity'),
    about: 'backup',
    summary: (backupId) => `restore backup ${backupId}`,
  },
  rebuild: {
    requesters: OPERATOR_ROLES,
    ...inCategory('continuity'),
    about: 'backup',
    summary: (backupId) => `rebuild the site from backup ${backupId} on the backup target`,
  },
  backupTarget: settingRule('backups', (destination) => `send all backups and recordings to ${destination}`),
  removeBackupTarget: settingRule('backups', (destination) => `stop sending backups to ${destination}`),
  keepFewerBackups: settingRule(
    'backups',
    (counts) => `keep only ${counts} daily/monthly backups, and delete the older ones`,
  ),
  stopBackups: settingRule(
    'backups',
    (counts) => `switch off the daily backup, and keep ${counts} daily/monthly backups`,
  ),
  downloadBackup: {
    requesters: OPERATOR_ROLES,
    ...inCategory('backups'),
    about: 'backup',
    summary: (backupId) => `download backup ${backupId}`,
    isRepeated: true,
  },
  saveKit: {
    requesters: KIT_ROLES,
    ...inCategory('backups'),
    summary: (siteId) => `save the recovery kit of site ${siteId}`,
    isRepeated: true,
  },
} satisfies ApprovalRules;
