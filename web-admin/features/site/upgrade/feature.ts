import { defineFeature, type PartsOf } from '#web-admin/feature.js';
import { messages } from './messages.js';
import { UPGRADE_APPROVALS } from './model/approvals.js';
import { routes, setUp, startApprovedUpgrade } from './routes.js';

const NEEDS = [
  'archives',
  'clock',
  'commands',
  'hooks',
  'identity',
  'live',
  'operations',
  'peers',
  'settings',
  'store',
  'vaults',
] as const;
export type Parts = PartsOf<typeof NEEDS>;

export const upgrade = defineFeature(NEEDS, {
  routes,
  setUp,
  messages,
  approvals: {
    upgradeOverride: { ...UPGRADE_APPROVALS.upgradeOverride, execute: startApprovedUpgrade },
  },
});
