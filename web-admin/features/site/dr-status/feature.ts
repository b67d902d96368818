import { defineFeature, type PartsOf } from '#web-admin/feature.js';
import { replicaErrors } from './errors.js';
import { messages } from './messages.js';
import { routes, setUp } from './routes.js';

const NEEDS = [
  'archives',
  'clock',
  'commands',
  'live',
  'log',
  'operations',
  'peers',
  'replicaOf',
  'schedule',
  'settings',
  'status',
  'store',
  'vaults',
] as const;
export type Parts = PartsOf<typeof NEEDS>;

export const drStatus = defineFeature(NEEDS, { routes, setUp, messages, errors: [replicaErrors] });
