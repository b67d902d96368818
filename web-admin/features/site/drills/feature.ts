import type { Feature } from '#web-admin/feature.js';
import { DRILLS_API } from './api.js';
import { messages } from './messages.js';
import { addDrillRoutes } from './routes.js';
import { drillErrors } from './errors.js';

export const drills: Feature = {
  api: DRILLS_API,
  setUp: addDrillRoutes,
  messages,
  errors: [drillErrors],
};
