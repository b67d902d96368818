import { defineFeature, type PartsOf } from '#web-admin/feature.js';
import { messages } from './messages.js';
import { routes } from './routes.js';

const NEEDS = ['clock', 'identity'] as const;
export type Parts = PartsOf<typeof NEEDS>;

export const login = defineFeature(NEEDS, { routes, messages });
