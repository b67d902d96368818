import type { Feature } from '#web-admin/feature.js';
import { DR_STATUS_API } from './api.js';
import { messages } from './messages.js';
import { addDrStatusRoutes } from './routes.js';

export const drStatus: Feature = { api: DR_STATUS_API, setUp: addDrStatusRoutes, messages };
