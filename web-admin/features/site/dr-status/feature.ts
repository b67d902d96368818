import { defineFeature, type PartsOf } from '#web-admin/feature.js';
import { messages } from './messages.js';
import { routes, setUp } from './routes.js';

const NEEDS = [
  'archives',
  'clock',
  'live',
  'log',
  'peers',
  'replicaOf',
  'schedule',
  'settings',
  'status',
  'store',
] as const;
export type Parts = PartsOf<typeof NEEDS>;

export const drStatus = defineFeature(NEEDS, { routes, setUp, messages });
