import type { Feature } from '#web-admin/feature.js';
import { FOLLOW_UP_API } from './api.js';
import { messages } from './messages.js';
import { addFollowUpRoutes } from './routes.js';

export const followUp: Feature = {
  api: FOLLOW_UP_API,
  setUp: addFollowUpRoutes,
  messages,
  errorStatus: { FOLLOW_UP_OWN_PLAN: 403, FOLLOW_UP_NO_CALL: 403 },
};
