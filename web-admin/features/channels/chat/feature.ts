import { defineFeature, type PartsOf } from '#web-admin/feature.js';
import { messages } from './messages.js';
import { routes } from './routes.js';

const NEEDS = ['commands', 'context', 'identity', 'live', 'peers', 'settings'] as const;
export type Parts = PartsOf<typeof NEEDS>;

export const chat = defineFeature(NEEDS, {
  routes,
  messages,
});
