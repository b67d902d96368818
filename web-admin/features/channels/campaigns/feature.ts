import { defineFeature, type PartsOf } from '#web-admin/feature.js';
import { messages } from './messages.js';
import { CAMPAIGN_APPROVALS } from './model/approvals.js';
import {
  broadcastNameOf,
  isDraftBroadcast,
  listBroadcastAuthors,
  routes,
  startApprovedBroadcast,
} from './routes.js';

const NEEDS = [
  'clock',
  'commands',
  'context',
  'hooks',
  'identity',
  'live',
  'peers',
  'records',
  'settings',
  'workers',
] as const;
export type Parts = PartsOf<typeof NEEDS>;

export const campaigns = defineFeature(NEEDS, {
  routes,
  messages,
  hooks: () => ({
    inUse: {
      outcomes: 'SELECT 1 FROM attendance_days',
    },
  }),
  approvals: {
    broadcast: {
      ...CAMPAIGN_APPROVALS.broadcast,
      isKnown: isDraftBroadcast,
      nameOf: broadcastNameOf,
      listAuthors: listBroadcastAuthors,
      execute: startApprovedBroadcast,
    },
    campaign: CAMPAIGN_APPROVALS.campaign,
  },
});
