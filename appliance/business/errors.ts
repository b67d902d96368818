/** Error catalogue of the business process. */
import { defineErrors } from '../../cluster/base/errors.js';

export const businessErrors = defineErrors({
  BUSINESS_BAD_PARAM: {
    message: 'the parameter "{field}" is invalid: expected {expected}',
    action: 'Correct the parameter and send the request again.',
    retryable: false,
  },
  HIS_CONFIG_CHANGED: {
    message: 'the interfaces were changed by another user',
    action: 'Reload them and make your change again.',
    retryable: false,
  },
  HIS_NO_SUCH_INTERFACE: {
    message: 'the interface "{id}" does not exist',
    action: 'Choose one from the list; another user may have removed it.',
    retryable: false,
  },
  HIS_NO_INTERFACE: {
    message: 'no enabled interface is used for {use}',
    action: 'Add an interface with that use in the panel.',
    retryable: false,
  },
  HIS_NOT_FOUND: {
    message: 'the {what} was not found',
    action: 'Reload the page; it may have changed or expired.',
    retryable: false,
  },
  HIS_OVERLOADED: {
    message: '{count} messages are already waiting for the store',
    action: 'Check the store on the Nodes page. The sender repeats the message.',
    retryable: true,
  },
});
