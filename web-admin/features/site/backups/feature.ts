import type { Feature } from '#web-admin/feature.js';
import { BACKUPS_API } from './api.js';
import { messages } from './messages.js';
import { BACKUP_APPROVALS } from './model/approvals.js';
import { addBackupRoutes, hasBackup, hasTargetBackup, startApproved } from './routes.js';

export const backups: Feature = {
  api: BACKUPS_API,
  setUp: addBackupRoutes,
  messages,
  approvals: {
    restore: { ...BACKUP_APPROVALS.restore, isKnown: hasBackup, execute: startApproved('restore') },
    rebuild: { ...BACKUP_APPROVALS.rebuild, isKnown: hasTargetBackup, execute: startApproved('rebuild') },
    backupTarget: BACKUP_APPROVALS.backupTarget,
    removeBackupTarget: BACKUP_APPROVALS.removeBackupTarget,
    keepFewerBackups: BACKUP_APPROVALS.keepFewerBackups,
    stopBackups: BACKUP_APPROVALS.stopBackups,
    downloadBackup: { ...BACKUP_APPROVALS.downloadBackup, isKnown: hasBackup },
    saveKit: BACKUP_APPROVALS.saveKit,
  },
};
