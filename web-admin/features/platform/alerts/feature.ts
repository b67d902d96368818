import type { Feature } from '#web-admin/feature.js';
import { ALERTS_API } from './api.js';
import { messages } from './messages.js';
import { addAlertRoutes } from './routes.js';

export const alerts: Feature = {
  api: ALERTS_API,
  setUp: addAlertRoutes,
  messages,
  errorStatus: { ALERT_ACKNOWLEDGED: 409 },
};
