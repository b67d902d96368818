import type { Feature } from '#web-admin/feature.js';
import { RETENTION_API } from './api.js';
import { CONFIRM_DATE } from './clock-watch.js';
import { Holds } from './holds.js';
import { messages } from './messages.js';
import { RETENTION_APPROVALS } from './model/approvals.js';
import { addRetentionRoutes } from './routes.js';
import { retentionErrors } from './errors.js';

export const retention: Feature = {
  api: RETENTION_API,
  setUp: addRetentionRoutes,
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
};
