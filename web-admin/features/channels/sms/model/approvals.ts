import { destinationRule, type ApprovalRules } from '#web-admin/auth/model/approval-actions.js';

export const SMS_APPROVALS = {
  smsDestination: destinationRule((destination) => `send SMS through ${destination}`),
  smsWording: destinationRule((wording) => `send many recipients SMS with ${wording}`),
} satisfies ApprovalRules;
