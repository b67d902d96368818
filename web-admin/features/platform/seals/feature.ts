import type { Feature } from '#web-admin/feature.js';
import { SEALS_API } from './api.js';
import { messages } from './messages.js';
import { addSealRoutes } from './routes.js';

export const seals: Feature = {
  api: SEALS_API,
  setUp: addSealRoutes,
  messages,
};
