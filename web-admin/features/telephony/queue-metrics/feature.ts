import type { Feature } from '#web-admin/feature.js';
import { QUEUE_METRICS_API } from './api.js';
import { messages } from './messages.js';
import { addQueueMetricsRoutes } from './routes.js';

export const queueMetrics: Feature = { api: QUEUE_METRICS_API, setUp: addQueueMetricsRoutes, messages };
