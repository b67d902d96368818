import type { Feature, ApprovalAction } from '#web-admin/feature.js';
import type { DrAction } from '#ops/dr/contract.js';
import { PROMOTION_API } from './api.js';
import { declareLost, isUnmerged } from './held-routes.js';
import { messages } from './messages.js';
import { PROMOTION_APPROVALS } from './model/approvals.js';
import { addPromotionRoutes, startDrOperation } from './routes.js';

function drAction(action: DrAction): ApprovalAction {
  return {
    ...PROMOTION_APPROVALS[action],
    isKnown: ({ live }, id) =>
      live.siteSnapshot().nodes.some(({ nodeId, location }) => nodeId === id && location === 'dr'),
    execute: (parts, _node, requesterId, approverId) =>
      startDrOperation(parts, action, requesterId, approverId),
  };
}

export const promotion: Feature = {
  api: PROMOTION_API,
  setUp: addPromotionRoutes,
  messages,
  approvals: {
    promote: drAction('promote'),
    promoteOverride: drAction('promoteOverride'),
    failback: drAction('failback'),
    fullSite: drAction('fullSite'),
    declareLost: { ...PROMOTION_APPROVALS.declareLost, isKnown: isUnmerged, execute: declareLost },
  },
};
