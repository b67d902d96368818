import { defineFeature, type PartsOf } from '#web-admin/feature.js';
import { messages } from './messages.js';
import { routes } from './routes.js';

const NEEDS = ['context', 'dataKey', 'identity'] as const;
export type Parts = PartsOf<typeof NEEDS>;

export const surge = defineFeature(NEEDS, {
  routes,
  messages,
});
