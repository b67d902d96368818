import type { Feature } from '#web-admin/feature.js';
import { UPGRADE_API } from './api.js';
import { messages } from './messages.js';
import { UPGRADE_APPROVALS } from './model/approvals.js';
import { addUpgradeRoutes, startApprovedUpgrade } from './routes.js';

export const upgrade: Feature = {
  api: UPGRADE_API,
  setUp: addUpgradeRoutes,
  messages,
  approvals: {
    upgradeOverride: { ...UPGRADE_APPROVALS.upgradeOverride, execute: startApprovedUpgrade },
  },
};
