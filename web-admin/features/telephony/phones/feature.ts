import { defineFeature, type PartsOf } from '#web-admin/feature.js';
import { messages } from './messages.js';
import { deviceErrors } from './errors.js';
import { routes, setUp } from './routes.js';

const NEEDS = [
  'clock',
  'commands',
  'connector',
  'identity',
  'isTaskRunner',
  'live',
  'log',
  'peers',
  'schedule',
  'seals',
  'settings',
  'store',
  'workers',
] as const;
export type Parts = PartsOf<typeof NEEDS>;

export const phones = defineFeature(NEEDS, {
  routes,
  setUp,
  messages,
  errors: [deviceErrors],
});
