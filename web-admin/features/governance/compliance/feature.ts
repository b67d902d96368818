import { defineFeature, type PartsOf } from '#web-admin/feature.js';
import { messages } from './messages.js';
import { routes } from './routes.js';

const NEEDS = [
  'archives',
  'auditLog',
  'clock',
  'commands',
  'context',
  'credentials',
  'dataKey',
  'identity',
  'live',
  'messages',
  'operations',
  'seals',
  'settings',
  'store',
  'vaults',
  'workers',
] as const;
export type Parts = PartsOf<typeof NEEDS>;

export const compliance = defineFeature(NEEDS, { routes, messages });
