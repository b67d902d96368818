import { defineFeature, type PartsOf } from '#web-admin/feature.js';
import { messages } from './messages.js';
import { routes } from './routes.js';

const NEEDS = ['context', 'dataKey', 'identity', 'live', 'records', 'store'] as const;
export type Parts = PartsOf<typeof NEEDS>;

export const contacts = defineFeature(NEEDS, { routes, messages });
