import { defineFeature, type PartsOf } from '#web-admin/feature.js';
import { messages } from './messages.js';
import { routes } from './routes.js';

const NEEDS = ['userJobs'] as const;
export type Parts = PartsOf<typeof NEEDS>;

export const userJobs = defineFeature(NEEDS, {
  routes,
  messages,
});
