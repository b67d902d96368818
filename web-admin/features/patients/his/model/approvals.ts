import { settingRule, type ApprovalRules } from '#web-admin/auth/model/approval-actions.js';

export const HIS_APPROVALS = {
  hisDestination: settingRule(
    'dataFlow',
    (destination) => `send patient data to the HIS interface ${destination}`,
  ),
} satisfies ApprovalRules;
