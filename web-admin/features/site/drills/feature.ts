import { defineFeature, type PartsOf } from '#web-admin/feature.js';
import { messages } from './messages.js';
import { drillErrors } from './errors.js';
import { routes, setUp } from './routes.js';

const NEEDS = [
  'archives',
  'clock',
  'commands',
  'credentials',
  'identity',
  'isTaskRunner',
  'live',
  'log',
  'messages',
  'operations',
  'peers',
  'schedule',
  'seals',
  'settings',
  'store',
  'vaults',
] as const;
export type Parts = PartsOf<typeof NEEDS>;

export const drills = defineFeature(NEEDS, {
  routes,
  setUp,
  messages,
  errors: [drillErrors],
});
