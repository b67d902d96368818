import type { ApprovalRules } from '#web-admin/auth/model/approval-actions.js';
import { BROADCAST_APPROVERS, BROADCAST_MANAGERS } from './roles.js';

export const CAMPAIGN_APPROVALS = {
  /** A broadcast cannot be edited, so its ID stands for its recipients and its message. */
  broadcast: {
    requesters: BROADCAST_MANAGERS,
    approvers: BROADCAST_APPROVERS,
    about: 'broadcast',
    summary: (campaignId) => `send broadcast ${campaignId}`,
    review: { route: 'broadcasts', text: 'campaign.review' },
  },
} satisfies ApprovalRules;
