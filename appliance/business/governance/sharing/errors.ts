/** Error catalogue of data sharing. The partner API returns the `PARTNER_` errors as an OperationOutcome. */
import { defineErrors } from '#cluster/base/errors.js';

export const sharingErrors = defineErrors({
  SHARING_AGREEMENT_ENDED: {
    message: 'the agreement is {state}',
    action: 'Create a new agreement.',
    retryable: false,
    status: 409,
    page: {
      en: 'The agreement has expired, is revoked or is invalid. Create a new one.',
      zh: '协议已到期、已撤销或校验失败，请新建协议。',
    },
  },
  SHARING_PARTNER_IN_USE: {
    message: "the partner's keys are named in an agreement that has not ended",
    action: "Revoke the partner's agreements first.",
    retryable: false,
    status: 409,
    page: {
      en: "An open agreement names the partner's keys. Revoke it first.",
      zh: '仍有存续的协议使用该机构的密钥，请先撤销协议。',
    },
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
    note: 'The agreement does not allow the request.',
  },
  PARTNER_BAD_REQUEST: {
    message: '{field} is missing or invalid',
    action: '{fix}',
    retryable: false,
    note: 'A parameter or the body is missing, invalid or too large.',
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
    note: "The node is on standby, or its store, audit log, patient index or vault has failed. Try another address. The panel's log has the cause.",
  },
});
