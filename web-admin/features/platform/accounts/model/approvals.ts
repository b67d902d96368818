import { inCategory, type ApprovalRules } from '#web-admin/auth/model/approval-actions.js';

export const ACCOUNT_APPROVALS = {
  /** Filed after root has acted alone. Either decision closes the alarm, and neither undoes the act. */
  consoleOverride: { requesters: [], ...inCategory('console'), summary: (command) => command },
} satisfies ApprovalRules;
