import { settingRule, type ApprovalRules } from '#web-admin/auth/model/approval-actions.js';
import { STORAGE_EDITORS } from './roles.js';

export const STORAGE_APPROVALS = {
  /** The nodes delete their copies of what they have moved, so the bucket's owner can destroy the recordings. */
  recordingBucket: {
    ...settingRule('backups', (bucket) => `move old recordings to ${bucket}`),
    requesters: STORAGE_EDITORS,
  },
} satisfies ApprovalRules;
