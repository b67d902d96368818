import type { Feature } from '#web-admin/feature.js';
import { CONFERENCE_API } from './api.js';
import { messages } from './messages.js';
import { addConferenceRoutes } from './routes.js';
import { monitorErrors } from './errors.js';

export const conference: Feature = {
  api: CONFERENCE_API,
  setUp: addConferenceRoutes,
  messages,
  errors: [monitorErrors],
};
