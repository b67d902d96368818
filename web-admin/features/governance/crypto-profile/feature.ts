import { defineFeature, type PartsOf } from '#web-admin/feature.js';
import { messages } from './messages.js';
import { profileErrors } from './errors.js';
import { routes, setUp } from './routes.js';

const NEEDS = [
  'archives',
  'attachmentFolder',
  'clock',
  'context',
  'dataKey',
  'isTaskRunner',
  'live',
  'operations',
  'peers',
  'schedule',
  'seals',
  'settings',
  'store',
  'vaults',
] as const;
export type Parts = PartsOf<typeof NEEDS>;

export const cryptoProfile = defineFeature(NEEDS, {
  routes,
  setUp,
  messages,
  errors: [profileErrors],
});
