import { OPERATOR_ROLES } from '#appliance/business/base/model/roles.js';
import { inCategory, settingRule, type ApprovalRules } from '#web-admin/auth/model/approval-actions.js';

export const SMS_APPROVALS = {
  smsDestination: settingRule('dataFlow', (destination) => `send SMS through ${destination}`),
  // Even during set-up it needs a second person, who gets half of the token on the SMS page.
  smsToken: {
    requesters: OPERATOR_ROLES,
    ...inCategory('massMessage'),
    summary: (gateway) => `create a token with which ${gateway} reports patients' SMS replies`,
    isRepeated: true,
  },
  smsWording: settingRule('dataFlow', (wording) => `send many recipients SMS with ${wording}`),
} satisfies ApprovalRules;
