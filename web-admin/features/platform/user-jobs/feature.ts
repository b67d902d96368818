import type { Feature } from '#web-admin/feature.js';
import { USER_JOBS_API } from './api.js';
import { messages } from './messages.js';
import { addUserJobRoutes } from './routes.js';

export const userJobs: Feature = {
  api: USER_JOBS_API,
  setUp: addUserJobRoutes,
  messages,
};
