import { settingRule, type ApprovalRules } from '#web-admin/auth/model/approval-actions.js';

export const MODEL_APPROVALS = {
  modelDestination: settingRule(
    'dataFlow',
    (destination) => `send patients' words to the models at ${destination}`,
  ),
} satisfies ApprovalRules;
