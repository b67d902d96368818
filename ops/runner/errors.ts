/** Error catalogue of the operation runner. */
import { defineErrors } from '#cluster/base/errors.js';

export const runnerErrors = defineErrors({
  OPERATION_UNKNOWN: {
    message: 'this node has no {what} "{name}"',
    action: 'Check the name, and run the command on the node that the operation belongs to.',
    retryable: false,
  },
  OPERATION_IN_PROGRESS: {
    message: 'the operation "{kind}" is still running on node {node}',
    action: 'Wait until it has finished, or abort it. Nothing was changed.',
    retryable: true,
  },
  OPERATION_NOT_ABORTABLE: {
    message: 'the operation has passed the step "{step}", which cannot be undone',
    action: 'Wait until it has finished.',
    retryable: false,
  },
  OPERATION_STEP_TIMEOUT: {
    message: 'the step "{step}" did not finish within {seconds} s',
    action: 'Check the alarms and the Nodes page for the cause, then start the operation again.',
    retryable: true,
  },
  OPERATION_ABORTED: {
    message: 'aborted by {by}',
    action: 'Start the operation again when you are ready.',
    retryable: true,
  },
});
