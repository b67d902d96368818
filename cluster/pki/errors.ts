/** Error catalogue for the cluster's certificates. */
import { defineErrors } from '../base/errors.js';

export const pkiErrors = defineErrors({
  PKI_UNREADABLE: {
    message: 'cannot load the cluster certificate or key {path}: {problem}',
    action:
      'Choose Maintenance → Apply the configuration again at its console. If the site was installed by hand, use "wardline ca issue".',
    retryable: false,
  },
  PKI_FORBIDDEN: {
    message: '{peer} may not call "{method}"',
    action:
      "Check that each service uses its own certificate, and that the host is in this node's site config.",
    retryable: false,
  },
  PKI_REVOKED: {
    message: 'the certificate of {peer} is revoked, because the host was replaced or removed',
    action: 'Reset this machine or install it again. It can then join with a new token.',
    retryable: false,
  },
  PKI_PEER_UNREACHABLE: {
    message: 'cannot reach {peer} at {address}: {problem}',
    action: 'Check that the service is running, the network is up and both certificates are valid.',
    retryable: true,
  },
});
