import { inCategory, type ApprovalRule, type ApprovalRules } from '#web-admin/auth/model/approval-actions.js';
import { OPERATOR_ROLES } from '#appliance/business/base/model/roles.js';

function drRule(summary: ApprovalRule['summary']): ApprovalRule {
  return { requesters: OPERATOR_ROLES, ...inCategory('continuity'), about: 'node', summary };
}

export const PROMOTION_APPROVALS = {
  promote: drRule((node) => `promote the DR node ${node}: the primary site is down`),
  promoteOverride: drRule((node) => `promote the DR node ${node} although the primary site responds`),
  failback: drRule((node) => `fail back from the DR node ${node} to the primary site`),
  fullSite: drRule((node) => `run a full-site drill: promote the DR node ${node} and fail back`),
  /** Recordings then expire again, without the legal holds that only this node knew. */
  declareLost: {
    requesters: OPERATOR_ROLES,
    ...inCategory('legalHolds'),
    about: 'node',
    summary: (node) => `declare the unmerged records of node ${node} lost`,
  },
} satisfies ApprovalRules;
