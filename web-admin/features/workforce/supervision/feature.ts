import { defineFeature, type PartsOf } from '#web-admin/feature.js';
import { messages } from './messages.js';
import { routes } from './routes.js';

const NEEDS = ['commands', 'live', 'peers', 'settings'] as const;
export type Parts = PartsOf<typeof NEEDS>;

export const supervision = defineFeature(NEEDS, { routes, messages });
