/** Error catalogue of the speech process. */
import { defineErrors } from '#cluster/base/errors.js';

export const speechErrors = defineErrors({
  SPEECH_BAD_PARAM: {
    message: 'the parameter "{field}" is invalid: expected {expected}',
    action: 'Correct the parameter and send the request again.',
    retryable: false,
  },
});
