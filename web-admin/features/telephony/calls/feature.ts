import type { Feature } from '#web-admin/feature.js';
import { CALLS_API } from './api.js';
import { messages } from './messages.js';
import { addCallRoutes } from './routes.js';

export const calls: Feature = {
  api: CALLS_API,
  setUp: addCallRoutes,
  messages,
};
