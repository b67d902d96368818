/** Operating errors that call control returns to clients of its admin socket. */
import { defineErrors } from '../../cluster/base/errors.js';

export const applianceErrors = defineErrors({
  CALLS_BAD_COMMAND: {
    message: 'field "{field}": {problem}',
    action: '{fix}',
    retryable: false,
  },
  CALLS_TEST_IN_PROGRESS: {
    message: 'another test call is in progress',
    action: 'Try again in ten seconds.',
    retryable: true,
  },
  CALLS_NO_SUCH_CALL: {
    message: 'there is no call {callId} on this node',
    action: 'Refresh the call list: the call has ended or is on the other node.',
    retryable: false,
  },
});
