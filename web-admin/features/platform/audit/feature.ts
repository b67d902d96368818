import { defineFeature, type PartsOf } from '#web-admin/feature.js';
import { messages } from './messages.js';
import { routes, setUp } from './routes.js';

const NEEDS = [
  'auditLog',
  'clock',
  'context',
  'identity',
  'operations',
  'records',
  'schedule',
  'settings',
] as const;
export type Parts = PartsOf<typeof NEEDS>;

export const audit = defineFeature(NEEDS, { routes, setUp, messages });
