import type { Feature } from '#web-admin/feature.js';
import { DEVICES_API } from './api.js';
import { messages } from './messages.js';
import { addDeviceRoutes } from './routes.js';
import { deviceErrors } from './errors.js';

export const phones: Feature = {
  api: DEVICES_API,
  setUp: addDeviceRoutes,
  messages,
  errors: [deviceErrors],
};
