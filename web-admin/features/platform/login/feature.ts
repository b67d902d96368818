import type { Feature } from '#web-admin/feature.js';
import { SESSION_API } from './api.js';
import { messages } from './messages.js';
import { addSessionRoutes } from './routes.js';

export const login: Feature = { api: SESSION_API, setUp: addSessionRoutes, messages };
