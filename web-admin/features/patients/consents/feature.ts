import { consentErrors } from '#appliance/business/patients/consents/errors.js';
import type { Feature } from '#web-admin/feature.js';
import { CONSENTS_API } from './api.js';
import { messages } from './messages.js';
import { addConsentRoutes } from './routes.js';

export const consents: Feature = {
  api: CONSENTS_API,
  setUp: addConsentRoutes,
  messages,
  errors: [consentErrors],
};
