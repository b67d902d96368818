import type { Feature } from '#web-admin/feature.js';
import { DEVICES_API } from './api.js';
import { messages } from './messages.js';
import { addDeviceRoutes } from './routes.js';

export const phones: Feature = {
  api: DEVICES_API,
  setUp: addDeviceRoutes,
  messages,
  errorStatus: {
    DEVICE_NOT_FOUND: 404,
    DEVICE_NOT_PROVISIONED: 409,
    DEVICE_AUDIO_NOT_BLOCKED: 409,
    PROVISIONING_NO_FILE: 404,
  },
};
