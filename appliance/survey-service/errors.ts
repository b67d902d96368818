/** Error catalogue of the outside survey service. */
import { defineErrors } from '#cluster/base/errors.js';

export const surveyServiceErrors = defineErrors({
  SURVEY_SERVICE_BAD_REQUEST: {
    message: 'the field "{field}" is invalid: expected {expected}',
    action: 'Correct it and try again.',
    retryable: false,
  },
  SURVEY_SERVICE_DENIED: {
    message: 'the hospital or its access key is wrong',
    action: 'Enter the address and the key that `add-hospital` printed.',
    retryable: false,
  },
  SURVEY_SERVICE_FULL: {
    message: 'the hospital already has {count} links',
    action: 'Lower the sampling rate, or shorten the validity of links.',
    retryable: true,
  },
});
