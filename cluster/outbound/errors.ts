/** Error catalogue of the outbound connector. */
import { defineErrors } from '../base/errors.js';

export const outboundErrors = defineErrors({
  OUTBOUND_REFUSED: {
    // Alarms and connection tests show only the message, so it also says who can help.
    message:
      'the outbound address rule refuses {destination}, which is {reason}; only root can add an exception in site.json',
    action:
      'Enter the address of another machine: Wardline does not connect to its own hosts. The administrator with root access can allow a local service with "outboundExceptions" in site.json.',
    retryable: false,
  },
});
