/** Error catalogue of `wardline witness`. */
import { defineErrors } from '#cluster/base/errors.js';

export const witnessErrors = defineErrors({
  WITNESS_BAD_FILE: {
    message: 'cannot use the file {path}: {problem}',
    action:
      'Check the path and the content. Never delete the state file to get past an error: it is your evidence.',
    retryable: false,
  },
  WITNESS_NO_ANSWER: {
    message: '{url} gave no usable answer: {problem}',
    action: 'Check the address and the certificates, and try again.',
    retryable: true,
  },
});
