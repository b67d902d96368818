/** Error catalogue of the mixer. */
import { defineErrors } from '#cluster/base/errors.js';

export const mixerErrors = defineErrors({
  MIXER_BAD_COMMAND: {
    message: 'field "{field}": expected {expected}',
    action: 'Check that call control and the mixer are of the same release.',
    retryable: false,
  },
});
