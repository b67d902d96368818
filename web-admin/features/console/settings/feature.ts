import { defineFeature, type PartsOf } from '#web-admin/feature.js';
import { messages } from './messages.js';
import { routes } from './routes.js';

const NEEDS = ['commands', 'hooks', 'identity', 'live', 'settings'] as const;
export type Parts = PartsOf<typeof NEEDS>;

export const settings = defineFeature(NEEDS, { routes, messages });
