import type { Feature } from '#web-admin/feature.js';
import { SCREEN_POP_API } from './api.js';
import { messages } from './messages.js';
import { RECORD_APPROVALS } from './model/approvals.js';
import { addScreenPopRoutes } from './routes.js';

export const screenPop: Feature = {
  api: SCREEN_POP_API,
  setUp: addScreenPopRoutes,
  messages,
  approvals: RECORD_APPROVALS,
};
