import { defineFeature, type PartsOf } from '#web-admin/feature.js';
import { messages } from './messages.js';
import { alertErrors } from './errors.js';
import { ALERT_APPROVALS } from './model/approvals.js';
import { routes, setUp } from './routes.js';

const NEEDS = ['alerts', 'clock', 'connector', 'identity', 'operations', 'settings'] as const;
export type Parts = PartsOf<typeof NEEDS>;

export const alerts = defineFeature(NEEDS, {
  routes,
  setUp,
  messages,
  approvals: ALERT_APPROVALS,
  errors: [alertErrors],
});
