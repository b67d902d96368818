import { qualificationErrors } from '#appliance/business/workforce/qualifications/errors.js';
import { retireQualifications } from '#appliance/business/workforce/qualifications/index.js';
import { defineFeature, type PartsOf } from '#web-admin/feature.js';
import { messages } from './messages.js';
import { routes, setUp } from './routes.js';

const NEEDS = [
  'attachmentFolder',
  'clock',
  'connector',
  'context',
  'identity',
  'isTaskRunner',
  'live',
  'peers',
  'schedule',
  'settings',
] as const;
export type Parts = PartsOf<typeof NEEDS>;

export const qualifications = defineFeature(NEEDS, {
  routes,
  setUp,
  messages,
  errors: [qualificationErrors],
  hooks: ({ context }) => ({ onAgentRemoved: (agentId) => retireQualifications(context, agentId) }),
});
