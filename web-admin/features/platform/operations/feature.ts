import { defineFeature, type PartsOf } from '#web-admin/feature.js';
import { messages } from './messages.js';
import { routes, setUp } from './routes.js';

const NEEDS = ['credentials', 'messages', 'operations', 'settings', 'store', 'workers'] as const;
export type Parts = PartsOf<typeof NEEDS>;

export const operations = defineFeature(NEEDS, {
  routes,
  setUp,
  messages,
});
