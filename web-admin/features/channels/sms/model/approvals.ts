import { settingRule, type ApprovalRules } from '#web-admin/auth/model/approval-actions.js';

export const SMS_APPROVALS = {
  smsDestination: settingRule('dataFlow', (destination) => `send SMS through ${destination}`),
  smsWording: settingRule('dataFlow', (wording) => `send many recipients SMS with ${wording}`),
} satisfies ApprovalRules;
