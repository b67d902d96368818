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
  hooks: () => ({
    inUse: {
      sms: `SELECT 1 FROM config_versions WHERE kind = 'sms'
        UNION ALL SELECT 1 FROM sms_messages
        UNION ALL SELECT 1 FROM sms_opt_outs`,
    },
  }),
  approvals: SMS_APPROVALS,
});
