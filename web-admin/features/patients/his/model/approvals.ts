import { destinationRule, type ApprovalRules } from '#web-admin/auth/model/approval-actions.js';

export const HIS_APPROVALS = {
  hisDestination: destinationRule((destination) => `send patient data to the HIS interface ${destination}`),
} satisfies ApprovalRules;
