import type { Feature } from '#web-admin/feature.js';
import { DESK_API } from './api.js';
import { messages } from './messages.js';
import { addDeskRoutes } from './routes.js';

export const desk: Feature = {
  api: DESK_API,
  setUp: addDeskRoutes,
  messages,
};
