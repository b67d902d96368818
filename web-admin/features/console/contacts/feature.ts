import { defineFeature, type PartsOf } from '#web-admin/feature.js';
import { messages } from './messages.js';
import { routes } from './routes.js';

const NEEDS = ['context', 'identity', 'live', 'records'] as const;
export type Parts = PartsOf<typeof NEEDS>;

export const contacts = defineFeature(NEEDS, { routes, messages });
