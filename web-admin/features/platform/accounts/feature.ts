import { defineFeature, type PartsOf } from '#web-admin/feature.js';
import { setUpConfirmations } from './confirmation-routes.js';
import { messages } from './messages.js';
import { ACCOUNT_APPROVALS } from './model/approvals.js';
import { routes } from './routes.js';

const NEEDS = ['clock', 'hooks', 'identity', 'live', 'operations'] as const;
export type Parts = PartsOf<typeof NEEDS>;

export const accounts = defineFeature(NEEDS, {
  routes,
  setUp: setUpConfirmations,
  messages,
  approvals: ACCOUNT_APPROVALS,
});
