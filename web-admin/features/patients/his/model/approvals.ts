import { settingRule, type ApprovalRules } from '#web-admin/auth/model/approval-actions.js';

export const HIS_APPROVALS = {
  hisDestination: settingRule(
    'dataFlow',
    (destination) => `send patient data to the HIS interface ${destination}`,
  ),
  hisSample: {
    ...settingRule('dataFlow', (query) => `take one masked sample from the HIS interface ${query}`),
    isApplied: false,
  },
} satisfies ApprovalRules;
