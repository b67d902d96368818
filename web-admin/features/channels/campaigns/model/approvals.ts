import { inCategory, type ApprovalRules } from '#web-admin/auth/model/approval-actions.js';
import { BROADCAST_MANAGERS, REMINDER_MANAGERS } from './roles.js';

export const CAMPAIGN_APPROVALS = {
  /** A broadcast cannot be edited, so its ID stands for its recipients and its message. */
  broadcast: {
    requesters: BROADCAST_MANAGERS,
    ...inCategory('massMessage'),
    about: 'broadcast',
    summary: (campaignId) => `send broadcast ${campaignId}`,
    review: { route: 'programmes', text: 'campaign.review' },
  },
  /** Any other campaign whose reach needs a second person. The subject has its audience and its texts. */
  campaign: {
    requesters: REMINDER_MANAGERS,
    ...inCategory('massMessage'),
    summary: (reach) => `send ${reach}`,
    isRepeated: true,
    isApplied: true,
  },
} satisfies ApprovalRules;
