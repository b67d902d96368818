import type { Feature } from '#web-admin/feature.js';
import { DRILLS_API } from './api.js';
import { messages } from './messages.js';
import { addDrillRoutes } from './routes.js';

export const drills: Feature = {
  api: DRILLS_API,
  setUp: addDrillRoutes,
  messages,
  errorFields: { DRILL_BAD_DAY: 'day' },
};
