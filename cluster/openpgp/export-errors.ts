/** Error catalogue for encrypted exports. */
import { defineErrors } from '../base/errors.js';

export const exportErrors = defineErrors({
  EXPORT_KEY_INVALID: {
    message: 'the recipient key is not an armoured OpenPGP public key',
    action: 'Paste the whole output of "gpg --armor --export NAME", including its BEGIN and END lines.',
    retryable: false,
  },
  EXPORT_KEY_PRIVATE: {
    message: 'the recipient key is a private key',
    action: 'Ask the recipient for the public key, and tell them that their private key has been disclosed.',
    retryable: false,
  },
  EXPORT_KEY_EXPIRED: {
    message: 'the recipient key {fingerprint} has expired',
    action: 'Ask the recipient for a current public key.',
    retryable: false,
  },
  EXPORT_KEY_UNUSABLE: {
    message: 'the recipient key {fingerprint} cannot encrypt: {problem}',
    action:
      'Ask the recipient for a key that is not revoked and has an ECC or RSA (2,048 bits or more) encryption subkey.',
    retryable: false,
  },
});
