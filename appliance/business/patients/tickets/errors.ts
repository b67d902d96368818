/** Error catalogue of tickets. */
import { defineErrors } from '#cluster/base/errors.js';

export const ticketErrors = defineErrors({
  TICKET_NOT_FOUND: {
    message: 'the ticket does not exist or belongs to another department',
    action: 'Check the link, or ask the department that has the ticket.',
    retryable: false,
  },
  TICKET_CHANGED: {
    message: 'another user has changed the ticket; your change was not saved',
    action: 'Compare your text with the current ticket, then save it again with the current revision.',
    retryable: false,
  },
  TICKET_NO_NUMBER: {
    message: "the caller's phone number is unknown",
    action: 'Enter a number in the ticket, or reach the patient in another way.',
    retryable: false,
  },
  TICKET_ATTACHMENT_UNAVAILABLE: {
    message: 'no reachable node has an intact copy of the attachment',
    action: 'Try again when all nodes are online.',
    retryable: true,
  },
});
