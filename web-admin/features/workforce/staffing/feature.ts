import { staffingErrors } from '#appliance/business/workforce/staffing/errors.js';
import { defineFeature, type PartsOf } from '#web-admin/feature.js';
import { messages } from './messages.js';
import { routes, setUp } from './routes.js';

const NEEDS = ['commands', 'context', 'live', 'workers'] as const;
export type Parts = PartsOf<typeof NEEDS>;

export const staffing = defineFeature(NEEDS, {
  routes,
  setUp,
  messages,
  errors: [staffingErrors],
});
