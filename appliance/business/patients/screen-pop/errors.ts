/** Error catalogue of the screen pop. */
import { defineErrors } from '#cluster/base/errors.js';

export const screenPopErrors = defineErrors({
  PATIENT_NOT_SERVED: {
    message: 'you are not serving this call or patient',
    action: 'Patient data is shown only while the call rings at your seat, is connected, or is in wrap-up.',
    retryable: false,
  },
  PATIENT_NO_GRANT: {
    message: "you have no valid grant for this patient's reports and medical record",
    action: 'Request access on the patient card, or break glass in an emergency.',
    retryable: false,
  },
  PATIENT_SEARCH_LIMIT: {
    message: 'the limit of {perCall} patient searches per call or {perHour} per hour has been reached',
    action: 'Continue the call without the patient card, or look the patient up in the HIS.',
    retryable: false,
  },
});
