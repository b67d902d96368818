import type { ApprovalRules } from '#web-admin/auth/model/approval-actions.js';
import { BROADCAST_APPROVERS, BROADCAST_MANAGERS, REMINDER_MANAGERS } from './roles.js';

export const CAMPAIGN_APPROVALS = {
  /** A broadcast cannot be edited, so its ID stands for its recipients and its message. */
  broadcast: {
    requesters: BROADCAST_MANAGERS,
    approvers: BROADCAST_APPROVERS,
    about: 'broadcast',
    summary: (campaignId) => `send broadcast ${campaignId}`,
    review: { route: 'broadcasts', text: 'campaign.review' },
  },
  /** Any other campaign whose reach needs a second person. The subject has its audience and its texts. */
  campaign: {
    requesters: REMINDER_MANAGERS,
    approvers: BROADCAST_APPROVERS,
    summary: (reach) => `send ${reach}`,
    isRepeated: true,
  },
} satisfies ApprovalRules;
