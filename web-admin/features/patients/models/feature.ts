import { modelErrors } from '#appliance/business/patients/models/errors.js';
import { defineFeature, type PartsOf } from '#web-admin/feature.js';
import { messages } from './messages.js';
import { MODEL_APPROVALS } from './model/approvals.js';
import { routes, setUp } from './routes.js';

const NEEDS = [
  'clock',
  'commands',
  'connector',
  'context',
  'hooks',
  'identity',
  'live',
  'peers',
  'prompts',
  'records',
  'schedule',
  'settings',
] as const;
export type Parts = PartsOf<typeof NEEDS>;

export const models = defineFeature(NEEDS, {
  routes,
  setUp,
  messages,
  hooks: () => ({ inUse: { models: "SELECT 1 FROM config_versions WHERE kind = 'models'" } }),
  errors: [modelErrors],
  approvals: MODEL_APPROVALS,
});
