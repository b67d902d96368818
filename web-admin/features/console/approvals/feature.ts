import { defineFeature, type PartsOf } from '#web-admin/feature.js';
import { GENERAL_APPROVALS } from './model/approvals.js';
import { routes, setUp } from './routes.js';

const NEEDS = [
  'alerts',
  'approvalActions',
  'clock',
  'identity',
  'log',
  'pendingChanges',
  'schedule',
] as const;
export type Parts = PartsOf<typeof NEEDS>;

export const approvals = defineFeature(NEEDS, {
  routes,
  setUp,
  approvals: GENERAL_APPROVALS,
});
