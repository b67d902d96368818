import type { Feature } from '#web-admin/feature.js';
import { ACCESS_REPORT_API } from './api.js';
import { messages } from './messages.js';
import { addAccessReportRoutes } from './routes.js';

export const accessReport: Feature = { api: ACCESS_REPORT_API, setUp: addAccessReportRoutes, messages };
