import { DECIDERS, type ApprovalRules } from '#web-admin/auth/model/approval-actions.js';
import { OPERATOR_ROLES } from '#appliance/business/base/model/roles.js';
import { KIT_ROLES } from './roles.js';

export const BACKUP_APPROVALS = {
  restore: {
    requesters: OPERATOR_ROLES,
    approvers: OPERATOR_ROLES,
    about: 'backup',
    summary: (backupId) => `restore backup ${backupId}`,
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
