import { defineFeature, type PartsOf } from '#web-admin/feature.js';
import { messages } from './messages.js';
import { routes, setUp } from './routes.js';

const NEEDS = ['clock', 'live', 'settings', 'store'] as const;
export type Parts = PartsOf<typeof NEEDS>;

export const queueMetrics = defineFeature(NEEDS, { routes, setUp, messages });
