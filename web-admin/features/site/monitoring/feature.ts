import { defineFeature, type PartsOf } from '#web-admin/feature.js';
import { setUp } from './jobs.js';
import { messages } from './messages.js';
import { MONITORING_APPROVALS } from './model/approvals.js';
import { routes } from './routes.js';

const NEEDS = [
  'alerts',
  'auditLog',
  'clock',
  'commands',
  'connector',
  'identity',
  'live',
  'messages',
  'schedule',
  'settings',
  'storageFolders',
] as const;
export type Parts = PartsOf<typeof NEEDS>;

export const monitoring = defineFeature(NEEDS, { routes, setUp, messages, approvals: MONITORING_APPROVALS });
