import type { Feature } from '#web-admin/feature.js';
import { SURVEYS_API } from './api.js';
import { messages } from './messages.js';
import { addSurveyRoutes } from './routes.js';

export const surveys: Feature = {
  api: SURVEYS_API,
  setUp: addSurveyRoutes,
  messages,
};
