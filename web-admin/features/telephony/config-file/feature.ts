import type { Feature } from '#web-admin/feature.js';
import { CONFIG_FILE_API } from './api.js';
import { messages } from './messages.js';
import { addConfigFileRoutes } from './routes.js';

export const configFile: Feature = {
  api: CONFIG_FILE_API,
  setUp: addConfigFileRoutes,
  messages,
};
