import { defineFeature, type PartsOf } from '#web-admin/feature.js';
import { messages } from './messages.js';
import { routes } from './routes.js';

const NEEDS = ['archives', 'connector', 'identity'] as const;
export type Parts = PartsOf<typeof NEEDS>;

export const recordingStorage = defineFeature(NEEDS, {
  routes,
  messages,
});
