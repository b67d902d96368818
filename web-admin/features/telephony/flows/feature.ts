import type { Feature } from '#web-admin/feature.js';
import { FLOWS_API } from './api.js';
import { messages } from './messages.js';
import { addFlowRoutes } from './routes.js';

export const flows: Feature = { api: FLOWS_API, setUp: addFlowRoutes, messages };
