import { defineFeature, type PartsOf } from '#web-admin/feature.js';
import { messages } from './messages.js';
import { routes } from './routes.js';

const NEEDS = ['connector', 'context', 'identity'] as const;
export type Parts = PartsOf<typeof NEEDS>;

export const surveys = defineFeature(NEEDS, {
  routes,
  messages,
  hooks: () => ({
    inUse: {
      surveys: `SELECT 1 FROM config_versions WHERE kind = 'surveys'
        UNION ALL SELECT 1 FROM survey_responses`,
    },
  }),
});
