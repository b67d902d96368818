import { defineFeature, type PartsOf } from '#web-admin/feature.js';
import { messages } from './messages.js';
import { routes } from './routes.js';

const NEEDS = ['clock', 'context', 'identity'] as const;
export type Parts = PartsOf<typeof NEEDS>;

export const quality = defineFeature(NEEDS, {
  routes,
  messages,
  hooks: () => ({
    inUse: {
      quality: `SELECT 1 FROM quality_reviews
        UNION ALL SELECT 1 FROM department_settings WHERE name = 'reviewForm'`,
    },
  }),
});
