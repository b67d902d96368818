import { defineFeature, type PartsOf } from '#web-admin/feature.js';
import { messages } from './messages.js';
import { monitorErrors } from './errors.js';
import { routes } from './routes.js';

const NEEDS = ['auditLog', 'commands', 'identity', 'live', 'peers'] as const;
export type Parts = PartsOf<typeof NEEDS>;

export const conference = defineFeature(NEEDS, {
  routes,
  messages,
  errors: [monitorErrors],
});
