import { defineFeature, type PartsOf } from '#web-admin/feature.js';
import { messages } from './messages.js';
import { goLiveErrors } from './errors.js';
import { routes, setUp } from './routes.js';

const NEEDS = [
  'alerts',
  'archives',
  'auditLog',
  'backupHost',
  'clock',
  'commands',
  'connector',
  'context',
  'dataKey',
  'hooks',
  'identity',
  'isTaskRunner',
  'live',
  'log',
  'messages',
  'operations',
  'peers',
  'promptFiles',
  'prompts',
  'replicaOf',
  'seals',
  'settings',
  'store',
  'vaults',
] as const;
export type Parts = PartsOf<typeof NEEDS>;

export const goLive = defineFeature(NEEDS, { routes, setUp, messages, errors: [goLiveErrors] });
