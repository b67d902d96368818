import { defineFeature, type PartsOf } from '#web-admin/feature.js';
import { messages } from './messages.js';
import { routes, setUp } from './routes.js';

const NEEDS = ['clock', 'commands', 'context', 'hooks', 'live', 'peers', 'records', 'settings'] as const;
export type Parts = PartsOf<typeof NEEDS>;

export const desk = defineFeature(NEEDS, {
  routes,
  setUp,
  messages,
  hooks: () => ({ inUse: { outcomes: 'SELECT 1 FROM bookings' } }),
});
