import type { Feature } from '#web-admin/feature.js';
import { RECORDING_STORAGE_API } from './api.js';
import { messages } from './messages.js';
import { addRecordingStorageRoutes } from './routes.js';

export const recordingStorage: Feature = {
  api: RECORDING_STORAGE_API,
  setUp: addRecordingStorageRoutes,
  messages,
};
