/** Error catalogue of the appointment desk. */
import { defineErrors } from '#cluster/base/errors.js';

export const deskErrors = defineErrors({
  DESK_NOT_CONFIRMED: {
    message: 'this is not the patient whose identity you have confirmed in this contact',
    action: 'Ask for the date of birth again.',
    retryable: false,
  },
  DESK_ATTEMPTS_USED: {
    message: 'the identity check has failed {count} times in this contact',
    action: 'Ask the patient to come to the registration counter with an ID card.',
    retryable: false,
  },
});
