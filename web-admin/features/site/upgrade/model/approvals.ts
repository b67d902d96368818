import { inCategory, type ApprovalRules } from '#web-admin/auth/model/approval-actions.js';
import { OPERATOR_ROLES } from '#appliance/business/base/model/roles.js';

export const UPGRADE_APPROVALS = {
  upgradeOverride: {
    requesters: OPERATOR_ROLES,
    ...inCategory('continuity'),
    about: 'release',
    summary: (version) => `upgrade to ${version} although its checks have failed`,
  },
} satisfies ApprovalRules;
