import type { Feature } from '#web-admin/feature.js';
import { messages } from './messages.js';
import { addConfigRoutes } from './routes.js';

export const configVersions: Feature = { setUp: addConfigRoutes, messages };
