/** Error catalogue of the SIP engine: configuration, admin commands, sockets, certificates and keys. */
import { defineErrors } from '#cluster/base/errors.js';

export const sipErrors = defineErrors({
  SIP_CONFIG_INVALID: {
    message: 'the SIP engine did not start: {count} configuration problem(s):\n{list}',
    action: 'Correct the listed options. Each line gives the fix, and --help lists all options.',
    retryable: false,
  },
  SIP_BAD_COMMAND: {
    message: 'invalid field "{field}" in a request to the SIP engine: {problem}',
    action: 'Correct the field and try again. Nothing was changed.',
    retryable: false,
  },
  SIP_STALE_GENERATION: {
    message:
      'stale takeover command for {addressId}: it has generation {generation}, but the SIP engine is at generation {known}',
    action:
      'Check the current owner of the address with the node service. The sender of the command has outdated ownership data.',
    retryable: false,
  },
  SIP_NO_CONTINUITY: {
    message:
      "the SIP engine cannot take over {addressId}: it was started without a replica of the partner's live state",
    action: 'Set `continuity.own` and `continuity.partner` in the engine configuration.',
    retryable: false,
  },
  SIP_CANNOT_LISTEN: {
    message: 'cannot listen for SIP on {protocol} {address} port {port}: {reason}',
    action:
      'Stop the process that uses the port, or correct the address. Binding to a service address that the node does not own requires net.ipv4.ip_nonlocal_bind and net.ipv6.ip_nonlocal_bind.',
    retryable: true,
  },
  SIP_BAD_CERTIFICATE: {
    message: 'cannot load the certificate for SIP over TLS: {reason}',
    action: 'Install a PEM certificate with its chain and the matching private key, then reload.',
    retryable: false,
    note: 'The certificate, private key or ticket keys for SIP over TLS cannot be used. The previous ones stay in use.',
  },
  SIP_BAD_KEY: {
    message: 'cannot load the key for {field}: {file}: {reason}',
    action: 'Write the required number of random bytes to the file. Use the same key on both nodes.',
    retryable: false,
  },
  SIP_BAD_CREDENTIALS: {
    message: 'cannot load the credentials file for digest authentication: {file}: {reason}',
    action: 'Use the JSON format {"user": {"sha256": hex, "md5": hex}}, then send SIGHUP to the engine.',
    retryable: false,
    note: 'The credentials file for digest authentication is missing, is not JSON, or contains values other than hashes. The previous credentials stay in use.',
  },
});
