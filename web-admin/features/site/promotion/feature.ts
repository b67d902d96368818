import { defineFeature, type ApprovalAction, type PartsOf } from '#web-admin/feature.js';
import type { DrAction } from '#ops/dr/contract.js';
import { declareLost, isUnmerged } from './held-routes.js';
import { messages } from './messages.js';
import { PROMOTION_APPROVALS } from './model/approvals.js';
import { routes, setUp, startDrOperation } from './routes.js';

const NEEDS = [
  'clock',
  'commands',
  'identity',
  'isTaskRunner',
  'live',
  'log',
  'operations',
  'peers',
  'schedule',
  'settings',
  'store',
] as const;
export type Parts = PartsOf<typeof NEEDS>;

function drAction(action: DrAction): ApprovalAction<Parts> {
  return {
    ...PROMOTION_APPROVALS[action],
    isKnown: ({ live }, id) =>
      live.siteSnapshot().nodes.some(({ nodeId, location }) => nodeId === id && location === 'dr'),
    execute: (parts, _node, requesterId, approverId) =>
      startDrOperation(parts, action, requesterId, approverId),
  };
}

export const promotion = defineFeature(NEEDS, {
  routes,
  setUp,
  messages,
  approvals: {
    promote: drAction('promote'),
    promoteOverride: drAction('promoteOverride'),
    failback: drAction('failback'),
    fullSite: drAction('fullSite'),
    declareLost: { ...PROMOTION_APPROVALS.declareLost, isKnown: isUnmerged, execute: declareLost },
  },
});
