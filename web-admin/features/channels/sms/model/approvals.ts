import { destinationRule, type ApprovalRules } from '#web-admin/auth/model/approval-actions.js';

export const SMS_APPROVALS = {
  smsDestination: destinationRule((destination) => `send SMS through ${destination}`),
} satisfies ApprovalRules;
