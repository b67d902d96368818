import type { Feature } from '#web-admin/feature.js';
import { CAMPAIGNS_API } from './api.js';
import { messages } from './messages.js';
import { CAMPAIGN_APPROVALS } from './model/approvals.js';
import { addCampaignRoutes, isDraftBroadcast, startApprovedBroadcast } from './routes.js';

export const campaigns: Feature = {
  api: CAMPAIGNS_API,
  setUp: addCampaignRoutes,
  messages,
  approvals: {
    broadcast: {
      ...CAMPAIGN_APPROVALS.broadcast,
      isKnown: isDraftBroadcast,
      execute: startApprovedBroadcast,
    },
    campaign: CAMPAIGN_APPROVALS.campaign,
  },
};
