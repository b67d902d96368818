import type { Feature } from '#web-admin/feature.js';
import { RECORDINGS_API } from './api.js';
import { messages } from './messages.js';
import { addRecordingRoutes } from './routes.js';

export const recordings: Feature = {
  api: RECORDINGS_API,
  setUp: addRecordingRoutes,
  messages,
};
