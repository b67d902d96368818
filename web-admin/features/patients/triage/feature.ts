import type { Feature } from '#web-admin/feature.js';
import { TRIAGE_API } from './api.js';
import { messages } from './messages.js';
import { addTriageRoutes } from './routes.js';

export const triage: Feature = { api: TRIAGE_API, setUp: addTriageRoutes, messages };
