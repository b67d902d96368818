import { defineFeature, type PartsOf } from '#web-admin/feature.js';
import { messages } from './messages.js';
import { routes } from './routes.js';

const NEEDS = ['context'] as const;
export type Parts = PartsOf<typeof NEEDS>;

export const insights = defineFeature(NEEDS, {
  routes,
  messages,
  hooks: () => ({
    inUse: {
      insights: `SELECT 1 FROM assistant_contacts
        UNION ALL SELECT 1 FROM assistant_counts
        UNION ALL SELECT 1 FROM unanswered_questions`,
    },
  }),
});
