import { REPORT_RELEASERS } from '#appliance/business/patients/access/model/roles.js';
import { settingRule, type ApprovalRules } from '#web-admin/auth/model/approval-actions.js';

export const ACCESS_APPROVALS = {
  // The server at this address sees each patient's date of birth, SMS code and reports.
  reportAddress: {
    ...settingRule('dataFlow', (address) => `send patients to ${address} for their reports`),
    requesters: REPORT_RELEASERS,
  },
} satisfies ApprovalRules;
