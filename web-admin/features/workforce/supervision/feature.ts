import type { Feature } from '#web-admin/feature.js';
import { SUPERVISION_API } from './api.js';
import { messages } from './messages.js';
import { addSupervisionRoutes } from './routes.js';

export const supervision: Feature = { api: SUPERVISION_API, setUp: addSupervisionRoutes, messages };
