import type { Feature } from '#web-admin/feature.js';
import { OPERATIONS_API } from './api.js';
import { messages } from './messages.js';
import { addOperationRoutes } from './routes.js';

export const operations: Feature = {
  api: OPERATIONS_API,
  setUp: addOperationRoutes,
  messages,
};
