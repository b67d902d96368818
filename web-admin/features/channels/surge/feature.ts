import type { Feature } from '#web-admin/feature.js';
import { SURGE_API } from './api.js';
import { messages } from './messages.js';
import { addSurgeRoutes } from './routes.js';

export const surge: Feature = {
  api: SURGE_API,
  setUp: addSurgeRoutes,
  messages,
};
