import { settingRule, type ApprovalRules } from '#web-admin/auth/model/approval-actions.js';

export const NETWORK_APPROVALS = {
  // The requester repeats it, because the requester must be present to confirm the change.
  changeNetwork: {
    ...settingRule('machines', (change) => `change the network of machine ${change}`),
    isApplied: false,
  },
} satisfies ApprovalRules;
