/** The errors of a user's request that routes and services have in common. */
import { defineErrors } from './errors.js';

export const requestErrors = defineErrors({
  PANEL_BAD_REQUEST: {
    message: 'invalid request: {problem}',
    action: 'Correct the request. Nothing was changed.',
    retryable: false,
  },
  PANEL_NOT_FOUND: {
    message: '{what} "{id}" does not exist or is not visible to this account',
    action: 'Choose another one from the list.',
    retryable: false,
  },
  PANEL_CONFLICT: {
    message: '{what} was changed by another user',
    action: 'Reload it and make your change again.',
    retryable: false,
  },
});

/** Returns the error for one invalid request field. */
export function badField(path: string, problem: string, fix: string): Error {
  return requestErrors.PANEL_BAD_REQUEST({ problem, problems: [{ path, problem, fix }] });
}
