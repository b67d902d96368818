import { inCategory, type ApprovalRules } from '#web-admin/auth/model/approval-actions.js';
import { OPERATOR_ROLES } from '#appliance/business/base/model/roles.js';

export const NODE_APPROVALS = {
  /**
   * Two users confirm that the DR site is not serving the hospital, which ends a node's isolation (continuity rule 6).
   */
  endIsolation: {
    requesters: OPERATOR_ROLES,
    ...inCategory('continuity'),
    about: 'node',
    summary: (node) => `end the isolation of node ${node}: the DR site is not active`,
  },
} satisfies ApprovalRules;
