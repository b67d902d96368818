/** Error catalogue of the host service. */
import { defineErrors } from '#cluster/base/errors.js';

export const hostErrors = defineErrors({
  HOST_BAD_COMMAND: {
    message: '{field}: {problem}',
    action: 'Correct the field and try again. Nothing was changed.',
    retryable: false,
  },
  HOST_CAPACITY_FAILED: {
    message: 'the call capacity could not be measured: {problem}',
    action: 'Check that the media relay is up and the machine is idle, then measure again.',
    retryable: true,
  },
});
