/** Error catalogue of consent forms. */
import { defineErrors } from '#cluster/base/errors.js';

export const consentErrors = defineErrors({
  CONSENT_BUSY: {
    message: 'this node is already checking two files',
    action: 'Try again in a few seconds.',
    retryable: true,
  },
  CONSENT_CHECK_FAILED: {
    message: 'the file could not be checked: {problem}',
    action: 'Try again. If that fails too, check the file with a PDF reader.',
    retryable: true,
  },
  CONSENT_DECEASED: {
    message: 'the HIS has recorded the death of this patient',
    action: 'If a relative must sign, use a paper form. If the record is wrong, correct the HIS.',
    retryable: false,
  },
  CONSENT_NOT_FOUND: {
    message: 'the consent form or its signed PDF does not exist',
    action: 'Reload the page. A PDF exists only once it has been time-stamped.',
    retryable: false,
  },
  CONSENT_NOT_SERVING: {
    message: 'this node is on standby or isolated, so it cannot change consent forms',
    action: 'Open the panel of the site that serves the hospital.',
    retryable: false,
  },
  CONSENT_NOT_SET_UP: {
    message: 'electronic signatures have not been set up',
    action: 'Have an operator save the settings on the Consent forms page.',
    retryable: false,
  },
  CONSENT_NOT_YOURS: {
    message: 'this consent form is the responsibility of another user',
    action: 'Ask its clinician or a compliance officer. Only the named clinician can countersign.',
    retryable: false,
  },
  CONSENT_NO_CLINICIAN: {
    message: 'the account is not an enabled clinician',
    action: 'Choose another clinician.',
    retryable: false,
  },
  CONSENT_NO_MOBILE: {
    message: 'the HIS has no mobile number for this patient',
    action: 'Register a mobile number in the HIS, or have the form signed on paper.',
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
  CONSENT_SETTINGS_CHANGED: {
    message: 'the signing settings were changed by another user',
    action: 'Reload them and make your change again.',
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
  CONSENT_WRONG_STATE: {
    message: 'the consent form is in the state "{state}", which does not allow this',
    action: 'Reload the page; the patient or another user may have changed it.',
    retryable: false,
  },
});
