/** Errors of the panel's routes for consent forms. The business process has further ones. */
import { defineErrors } from '#cluster/base/errors.js';

export const consentRouteErrors = defineErrors({
  CONSENT_NO_CLINICIAN: {
    message: 'the account is not an enabled clinician',
    action: 'Choose another clinician.',
    retryable: false,
  },
  CONSENT_NO_PATIENT: {
    message: 'the patient index has no patient with this ID and name',
    action: 'Check both in the HIS.',
    retryable: false,
  },
  CONSENT_NO_TEMPLATE: {
    message: 'the template does not exist or is disabled',
    action: 'Choose another template.',
    retryable: false,
  },
  CONSENT_NOT_YOURS: {
    message: 'this consent form is the responsibility of another user',
    action: 'Ask its clinician or a compliance officer. Only the named clinician can countersign.',
    retryable: false,
  },
  CONSENT_TEMPLATE_CHANGED: {
    message: 'a later version of a template with this ID exists',
    action: 'Reload the page and make your change again, or choose another ID.',
    retryable: false,
  },
  CONSENT_WRONG_FACTOR: {
    message: 'the second factor is missing, wrong or already used',
    action: 'Enter the next code from your authenticator, or use a passkey.',
    retryable: false,
  },
});
