/** Error catalogue of conversations. */
import { defineErrors } from '#cluster/base/errors.js';

export const inboxErrors = defineErrors({
  CONVERSATION_NOT_FOUND: {
    message: 'the conversation does not exist, or is neither yours nor of a department that you supervise',
    action: 'Choose one from your list. It may have been passed to another agent.',
    retryable: false,
  },
  CONVERSATION_CHANGED: {
    message: 'the conversation has ended or has been passed to another agent',
    action: 'Nothing was sent or changed. Check its current state.',
    retryable: false,
  },
  CONVERSATION_NO_AGENT: {
    message: 'no other agent can take the conversation there',
    action: 'Choose another department or agent, or create a ticket.',
    retryable: false,
  },
  CONVERSATION_NO_NUMBER: {
    message: "the patient's phone number is unknown",
    action: 'Ask the patient for a number, and dial it.',
    retryable: false,
  },
});
