import { OPERATOR_ROLES } from '#appliance/business/base/model/roles.js';
import { settingRule, type ApprovalRules } from '#web-admin/auth/model/approval-actions.js';

export const ACCESS_APPROVALS = {
  /** Every feature requests it through `withWeakeningApproval`. The route decides who may change which settings. */
  weakerCheck: {
    ...settingRule(
      'dataFlow',
      (changes) => `change what patients' identity checks rely on or open: ${changes}`,
    ),
    requesters: [...OPERATOR_ROLES, 'complianceOfficer'],
  },
} satisfies ApprovalRules;
