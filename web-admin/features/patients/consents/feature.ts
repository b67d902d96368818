import { consentErrors } from '#appliance/business/patients/consents/errors.js';
import { defineFeature, type PartsOf } from '#web-admin/feature.js';
import { messages } from './messages.js';
import { routes, setUp } from './routes.js';

const NEEDS = [
  'auditLog',
  'clock',
  'commands',
  'connector',
  'context',
  'hooks',
  'identity',
  'live',
  'records',
  'settings',
] as const;
export type Parts = PartsOf<typeof NEEDS>;

export const consents = defineFeature(NEEDS, {
  routes,
  setUp,
  messages,
  hooks: () => ({
    inUse: {
      consents: `SELECT 1 FROM config_versions WHERE kind = 'consents'
        UNION ALL SELECT 1 FROM consent_templates
        UNION ALL SELECT 1 FROM consents`,
    },
  }),
  errors: [consentErrors],
});
