import { defineFeature, type PartsOf } from '#web-admin/feature.js';
import { messages } from './messages.js';
import { routes, setUp } from './routes.js';

const NEEDS = [
  'archives',
  'backupHost',
  'clock',
  'commands',
  'connector',
  'dataKey',
  'hooks',
  'live',
  'log',
  'operations',
  'peers',
  'schedule',
  'seals',
  'settings',
  'store',
  'vaults',
] as const;
export type Parts = PartsOf<typeof NEEDS>;

export const membership = defineFeature(NEEDS, { routes, setUp, messages });
