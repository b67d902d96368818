import { defineFeature, type PartsOf } from '#web-admin/feature.js';
import { messages } from './messages.js';
import { routes, setUp } from './routes.js';

const NEEDS = [
  'alerts',
  'clock',
  'connector',
  'context',
  'live',
  'messages',
  'schedule',
  'settings',
  'workers',
] as const;
export type Parts = PartsOf<typeof NEEDS>;

export const reports = defineFeature(NEEDS, { routes, setUp, messages });
