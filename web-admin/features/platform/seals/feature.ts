import { defineFeature, type PartsOf } from '#web-admin/feature.js';
import { messages } from './messages.js';
import { routes, setUp } from './routes.js';

const NEEDS = [
  'backupHost',
  'clock',
  'commands',
  'context',
  'identity',
  'isTaskRunner',
  'live',
  'log',
  'operations',
  'peers',
  'schedule',
  'seals',
  'store',
] as const;
export type Parts = PartsOf<typeof NEEDS>;

export const seals = defineFeature(NEEDS, {
  routes,
  setUp,
  messages,
});
