import { defineFeature, type PartsOf } from '#web-admin/feature.js';
import { messages } from './messages.js';
import { SMS_APPROVALS } from './model/approvals.js';
import { routes, setUp } from './routes.js';

const NEEDS = [
  'commands',
  'connector',
  'context',
  'identity',
  'live',
  'operations',
  'peers',
  'schedule',
  'settings',
] as const;
export type Parts = PartsOf<typeof NEEDS>;

export const sms = defineFeature(NEEDS, {
  routes,
  setUp,
  messages,
  approvals: SMS_APPROVALS,
});
