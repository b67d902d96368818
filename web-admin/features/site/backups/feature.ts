import { defineFeature, type PartsOf } from '#web-admin/feature.js';
import { messages } from './messages.js';
import { BACKUP_APPROVALS } from './model/approvals.js';
import { hasBackup, hasTargetBackup, routes, setUp, startApproved } from './routes.js';

const NEEDS = [
  'archives',
  'auditLog',
  'backupHost',
  'clock',
  'commands',
  'connector',
  'context',
  'dataKey',
  'hooks',
  'identity',
  'isTaskRunner',
  'live',
  'log',
  'operations',
  'peers',
  'promptFiles',
  'replicaOf',
  'schedule',
  'seals',
  'settings',
  'store',
  'vaults',
] as const;
export type Parts = PartsOf<typeof NEEDS>;

export const backups = defineFeature(NEEDS, {
  routes,
  setUp,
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
});
