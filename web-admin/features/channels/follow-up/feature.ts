import type { Feature } from '#web-admin/feature.js';
import { FOLLOW_UP_API } from './api.js';
import { messages } from './messages.js';
import { addFollowUpRoutes } from './routes.js';
import { followUpErrors } from './errors.js';

export const followUp: Feature = {
  api: FOLLOW_UP_API,
  setUp: addFollowUpRoutes,
  messages,
  errors: [followUpErrors],
};
