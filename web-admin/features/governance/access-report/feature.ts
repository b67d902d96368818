import { defineFeature, type PartsOf } from '#web-admin/feature.js';
import { messages } from './messages.js';
import { routes } from './routes.js';

const NEEDS = ['auditLog', 'clock', 'context', 'messages', 'settings', 'workers'] as const;
export type Parts = PartsOf<typeof NEEDS>;

export const accessReport = defineFeature(NEEDS, { routes, messages });
