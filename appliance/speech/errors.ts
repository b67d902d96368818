/** Error catalogue of the speech process. */
import { defineErrors } from '#cluster/base/errors.js';

export const speechErrors = defineErrors({
  SPEECH_TEST_SKIPPED: {
    message: 'the test was not recognised: {reason}',
    action: 'Try again when the Speech page shows a running recogniser without a backlog.',
    retryable: true,
  },
  SPEECH_BAD_PARAM: {
    message: 'the parameter "{field}" is invalid: expected {expected}',
    action: 'Correct the parameter and send the request again.',
    retryable: false,
  },
});
