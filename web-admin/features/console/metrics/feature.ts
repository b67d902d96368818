import type { Feature } from '#web-admin/feature.js';
import { METRICS_API } from './api.js';
import { addMetricsRoutes } from './routes.js';

export const metrics: Feature = { api: METRICS_API, setUp: addMetricsRoutes };
