import type { ApprovalRules } from '#web-admin/auth/model/approval-actions.js';
import { CONFIRMER_ROLES } from '#appliance/business/base/model/roles.js';

export const ACCOUNT_APPROVALS = {
  /** Filed after root has acted alone. Either decision closes the alarm, and neither undoes the act. */
  consoleOverride: { requesters: [], approvers: CONFIRMER_ROLES, summary: (command) => command },
} satisfies ApprovalRules;
