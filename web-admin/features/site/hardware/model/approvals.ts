import { settingRule, type ApprovalRules } from '#web-admin/auth/model/approval-actions.js';

export const HARDWARE_APPROVALS = {
  /** The address that is entered can shut a node down. */
  changeUps: settingRule('machines', (settings) => `change the UPS settings of ${settings}`),
} satisfies ApprovalRules;
