import { defineFeature, type PartsOf } from '#web-admin/feature.js';
import { messages } from './messages.js';
import { routes, setUp } from './routes.js';

const NEEDS = [
  'archives',
  'auditLog',
  'clock',
  'credentials',
  'dataKey',
  'hooks',
  'identity',
  'live',
  'log',
  'schedule',
  'seals',
  'store',
  'vaults',
] as const;
export type Parts = PartsOf<typeof NEEDS>;

export const recordings = defineFeature(NEEDS, {
  routes,
  setUp,
  messages,
});
