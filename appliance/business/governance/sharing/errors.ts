/** Error catalogue of data sharing. The partner API returns the `PARTNER_` errors as an OperationOutcome. */
import { defineErrors } from '#cluster/base/errors.js';

export const sharingErrors = defineErrors({
  SHARING_AGREEMENT_ENDED: {
    message: 'the agreement is {state}',
    action: 'Create a new agreement.',
    retryable: false,
  },
  SHARING_PARTNER_IN_USE: {
    message: "the partner's keys are named in an agreement that has not ended",
    action: "Revoke the partner's agreements first.",
    retryable: false,
  },
  PARTNER_UNKNOWN: {
    message: 'the client certificate is missing, expired or not registered',
    action: 'Connect with the certificate that the hospital has registered for you.',
    retryable: false,
  },
  PARTNER_DENIED: {
    message: 'the request was denied ({reason})',
    action: '{advice}',
    retryable: false,
  },
  PARTNER_BAD_REQUEST: {
    message: '{field} is missing or invalid',
    action: '{fix}',
    retryable: false,
  },
  PARTNER_NOT_FOUND: {
    message: 'there is no such operation',
    action: 'Compare the method and the path with the partner API guide.',
    retryable: false,
  },
  PARTNER_TOO_MANY_REQUESTS: {
    message: 'too many requests',
    action: 'Send at most two requests per second, and download one recording at a time.',
    retryable: true,
  },
  PARTNER_UNAVAILABLE: {
    message: 'this node cannot serve the request at present',
    action: "Try again later, or use the hospital's other address.",
    retryable: true,
  },
});
