import { defineFeature, type PartsOf } from '#web-admin/feature.js';
import { phoneCheckErrors } from './errors.js';
import { messages } from './messages.js';
import { routes, setUp } from './routes.js';

const NEEDS = ['clock', 'commands', 'identity', 'live', 'log', 'peers', 'settings', 'store'] as const;
export type Parts = PartsOf<typeof NEEDS>;

export const phoneCheck = defineFeature(NEEDS, { routes, setUp, messages, errors: [phoneCheckErrors] });
