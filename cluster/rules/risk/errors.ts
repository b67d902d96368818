/** Error catalogue of rule pack files. */
import { defineErrors } from '../../base/errors.js';

export const packErrors = defineErrors({
  RISK_PACK_UNSIGNED: {
    message: 'the file is not a signed rule pack',
    action: 'Use the file that "wardline risk sign" writes. The active pack has not changed.',
    retryable: false,
  },
  RISK_PACK_UNTRUSTED: {
    message: 'the rule pack is signed with a key that is not trusted',
    action: "Confirm the publisher's public key, and have the security administrator add it.",
    retryable: false,
  },
  RISK_PACK_ALTERED: {
    message: 'the rule pack was changed after it was signed',
    action: 'Get the pack from its publisher again. The active pack has not changed.',
    retryable: false,
  },
  RISK_PACK_EXPIRED: {
    message: 'the rule pack expired on {date}',
    action: 'Ask the publisher for a current pack.',
    retryable: false,
  },
  RISK_PACK_INVALID: {
    message: 'the rule pack is not valid: {summary}',
    action: 'Correct the listed fields and sign the pack again.',
    retryable: false,
  },
  RISK_BAD_FILE: {
    message: 'cannot use {file}: {problem}',
    action:
      'Check the path. A key comes from "wardline risk new-key", and a pack from "wardline risk template".',
    retryable: false,
  },
});
