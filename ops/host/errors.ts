/** Error catalogue of the host service. */
import { defineErrors } from '../../cluster/base/errors.js';

export const hostErrors = defineErrors({
  HOST_BAD_COMMAND: {
    message: '{field}: {problem}',
    action: 'Correct the field and try again. Nothing was changed.',
    retryable: false,
  },
});
