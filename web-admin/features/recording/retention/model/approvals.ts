import { inCategory, type ApprovalRules } from '#web-admin/auth/model/approval-actions.js';

export const RETENTION_APPROVALS = {
  releaseHold: {
    requesters: ['complianceOfficer'],
    ...inCategory('legalHolds'),
    about: 'hold',
    summary: (holdId) => `release legal hold ${holdId}`,
  },
  confirmDate: {
    requesters: ['complianceOfficer', 'dutyManager'],
    ...inCategory('backups'),
    summary: (day) => `confirm that the date is ${day}, and resume expiry`,
  },
} satisfies ApprovalRules;
