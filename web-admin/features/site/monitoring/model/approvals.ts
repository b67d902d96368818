import { settingRule, type ApprovalRules } from '#web-admin/auth/model/approval-actions.js';

export const MONITORING_APPROVALS = {
  changeSyslogSnmp: settingRule('machines', (target) => `report to ${target}`),
  /** Otherwise one person could hide later actions from the hospital's log system. */
  stopSyslogSnmp: settingRule('machines', (protocol) => `turn off ${protocol}`),
} satisfies ApprovalRules;
