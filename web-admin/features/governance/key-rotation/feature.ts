import { defineFeature, type PartsOf } from '#web-admin/feature.js';
import { messages } from './messages.js';
import { ROTATION_APPROVALS } from './model/approvals.js';
import { routes, setUp, startRotation } from './routes.js';

const NEEDS = [
  'backupHost',
  'clock',
  'commands',
  'credentials',
  'dataKey',
  'identity',
  'live',
  'operations',
  'replicaOf',
  'schedule',
  'seals',
  'settings',
  'store',
] as const;
export type Parts = PartsOf<typeof NEEDS>;

export const keyRotation = defineFeature(NEEDS, {
  routes,
  setUp,
  messages,
  approvals: {
    keyRotation: { ...ROTATION_APPROVALS.keyRotation, execute: startRotation },
  },
});
