import { settingRule, type ApprovalRules } from '#web-admin/auth/model/approval-actions.js';

export const ALERT_APPROVALS = {
  lastAlertChannel: settingRule(
    'machines',
    (name) => `stop sending alarms to ${name}, the last alert channel`,
  ),
} satisfies ApprovalRules;
