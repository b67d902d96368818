import type { Feature } from '#web-admin/feature.js';
import { REPORTS_API } from './api.js';
import { messages } from './messages.js';
import { addReportRoutes } from './routes.js';

export const reports: Feature = { api: REPORTS_API, setUp: addReportRoutes, messages };
