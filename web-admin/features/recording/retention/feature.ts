import { defineFeature, type PartsOf } from '#web-admin/feature.js';
import { CONFIRM_DATE } from './clock-watch.js';
import { Holds } from './holds.js';
import { messages } from './messages.js';
import { RETENTION_APPROVALS } from './model/approvals.js';
import { retentionErrors } from './errors.js';
import { routes, setUp } from './routes.js';

const NEEDS = [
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
  'operations',
  'peers',
  'promptFiles',
  'replicaOf',
  'schedule',
  'seals',
  'settings',
  'store',
  'vaults',
] as const;
export type Parts = PartsOf<typeof NEEDS>;

export const retention = defineFeature(NEEDS, {
  routes,
  setUp,
  messages,
  errors: [retentionErrors],
  approvals: {
    confirmDate: CONFIRM_DATE,
    releaseHold: {
      ...RETENTION_APPROVALS.releaseHold,
      isKnown: (parts, holdId) => new Holds(parts).isActive(holdId),
      execute: (parts, holdId, _requesterId, approverId) => new Holds(parts).release(holdId, approverId),
    },
  },
});
