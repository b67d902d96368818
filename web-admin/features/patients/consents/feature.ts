import type { Feature } from '#web-admin/feature.js';
import { CONSENTS_API } from './api.js';
import { messages } from './messages.js';
import { addConsentRoutes } from './routes.js';

export const consents: Feature = {
  api: CONSENTS_API,
  setUp: addConsentRoutes,
  messages,
  errorStatus: {
    CONSENT_NOT_FOUND: 404,
    CONSENT_NOT_SERVING: 409,
    CONSENT_NOT_YOURS: 403,
    CONSENT_SETTINGS_CHANGED: 409,
    CONSENT_TEMPLATE_CHANGED: 409,
    CONSENT_WRONG_FACTOR: 403,
    CONSENT_WRONG_STATE: 409,
  },
  errorFields: {
    CONSENT_NO_CLINICIAN: 'clinicianId',
    CONSENT_NO_PATIENT: 'patientId',
    CONSENT_NO_TEMPLATE: 'templateId',
  },
};
