import { articleErrors } from '#appliance/business/patients/knowledge/errors.js';
import { defineFeature, type PartsOf } from '#web-admin/feature.js';
import { messages } from './messages.js';
import { routes, setUp } from './routes.js';

const NEEDS = ['clock', 'identity', 'settings', 'store', 'workers'] as const;
export type Parts = PartsOf<typeof NEEDS>;

export const knowledge = defineFeature(NEEDS, {
  routes,
  setUp,
  messages,
  hooks: () => ({ inUse: { knowledge: 'SELECT 1 FROM article_versions' } }),
  errors: [articleErrors],
});
