/** Consent forms, as the panel uses them. Signing and the patient's page run only in the business process. */
export { readConsentSettings, saveConsentSettings } from './consent-settings.js';
export { consentErrors } from './errors.js';
export { buildEvidence } from './evidence-bundle.js';
export { listConsents } from './read-consents.js';
export { readSignedPdf } from './read-documents.js';
export { getConsent, isOfficer, listClinicians, sendConsent, staffOf } from './staff-actions.js';
export { listTemplates, listVersions, saveTemplate } from './templates.js';
