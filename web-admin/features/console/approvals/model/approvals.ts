import { DECIDERS, type ApprovalRules } from '#web-admin/auth/model/approval-actions.js';

export const GENERAL_APPROVALS = {
  general: { requesters: DECIDERS, approvers: DECIDERS, summary: (subject) => subject },
} satisfies ApprovalRules;
