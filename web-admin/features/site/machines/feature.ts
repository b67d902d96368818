import { defineFeature, type PartsOf } from '#web-admin/feature.js';
import { messages } from './messages.js';
import { machineErrors } from './errors.js';
import { routes, setUp } from './routes.js';

const NEEDS = [
  'archives',
  'clock',
  'commands',
  'identity',
  'live',
  'log',
  'operations',
  'peers',
  'schedule',
  'settings',
  'store',
  'vaults',
] as const;
export type Parts = PartsOf<typeof NEEDS>;

export const machines = defineFeature(NEEDS, {
  routes,
  setUp,
  messages,
  errors: [machineErrors],
});
