import type { Feature } from '#web-admin/feature.js';
import { ALERTS_API } from './api.js';
import { messages } from './messages.js';
import { addAlertRoutes } from './routes.js';
import { alertErrors } from './errors.js';

export const alerts: Feature = {
  api: ALERTS_API,
  setUp: addAlertRoutes,
  messages,
  errors: [alertErrors],
};
