import type { Feature } from '#web-admin/feature.js';
import { KEY_ROTATION_API } from './api.js';
import { messages } from './messages.js';
import { ROTATION_APPROVALS } from './model/approvals.js';
import { addKeyRotationRoutes, startRotation } from './routes.js';

export const keyRotation: Feature = {
  api: KEY_ROTATION_API,
  setUp: addKeyRotationRoutes,
  messages,
  approvals: {
    keyRotation: { ...ROTATION_APPROVALS.keyRotation, execute: startRotation },
  },
};
