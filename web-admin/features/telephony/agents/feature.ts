import type { Feature } from '#web-admin/feature.js';
import { STAFF_API } from './api.js';
import { messages } from './messages.js';
import { addAgentRoutes } from './routes.js';

export const agents: Feature = { api: STAFF_API, setUp: addAgentRoutes, messages };
