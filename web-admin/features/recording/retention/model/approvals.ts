import { DECIDERS, type ApprovalRules } from '#web-admin/auth/model/approval-actions.js';
import { RETENTION_APPROVER_ROLES } from '#web-admin/auth/model/key-roles.js';

export const RETENTION_APPROVALS = {
  releaseHold: {
    requesters: ['complianceOfficer'],
    approvers: RETENTION_APPROVER_ROLES,
    about: 'hold',
    summary: (holdId) => `release legal hold ${holdId}`,
  },
  confirmDate: {
    requesters: ['complianceOfficer', 'dutyManager'],
    approvers: DECIDERS,
    summary: (day) => `confirm that the date is ${day}, and resume expiry`,
  },
} satisfies ApprovalRules;
