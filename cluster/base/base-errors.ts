/** Error catalogue for cluster/base. */
import { defineErrors } from './errors.js';

export const baseErrors = defineErrors({
  RETRY_DEADLINE_EXCEEDED: {
    message: '{what} did not succeed within {deadlineMs} ms ({attempts} attempts)',
    action: 'Check the cause: the component it names is unavailable or too slow.',
    retryable: true,
  },
  RETRY_ATTEMPTS_EXHAUSTED: {
    message: '{what} failed {attempts} times',
    action: 'Check the cause: the component it names is unavailable or is rejecting requests.',
    retryable: true,
  },
  COMMAND_FAILED: {
    message: 'the command "{command}" ended with {status}: {output}',
    action:
      'Run the command manually for details. Check that you are root and that the program is installed.',
    retryable: false,
  },
  RPC_BAD_REQUEST: {
    message: 'invalid request: {problem}',
    action: 'Send one JSON object per line: {example}',
    retryable: false,
  },
  RPC_UNKNOWN_METHOD: {
    message: 'unknown method "{method}"; available methods: {known}',
    action: 'Use one of the listed methods. The client may be newer than the running process.',
    retryable: false,
  },
  RPC_UNREACHABLE: {
    message: 'cannot connect to {path}',
    action: 'Start the process that listens on this socket, or check its log to see why it exited.',
    retryable: true,
  },
  RPC_TIMEOUT: {
    message: 'no answer to "{method}" from {path} within {deadlineMs} ms',
    action: 'The process is hung or overloaded. Check it with the status command, then try again.',
    retryable: true,
  },
});
