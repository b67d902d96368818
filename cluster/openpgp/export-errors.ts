/** Error catalogue for encrypted exports. */
import { defineErrors } from '../base/errors.js';

export const exportErrors = defineErrors({
  EXPORT_KEY_INVALID: {
    message: 'the recipient key is not an armoured OpenPGP public key',
    action: 'Paste the whole output of "gpg --armor --export NAME", including its BEGIN and END lines.',
    retryable: false,
    field: 'recipientKey',
    page: { zh: '这不是 OpenPGP 公钥。请粘贴“gpg --armor --export”的完整输出。' },
  },
  EXPORT_KEY_PRIVATE: {
    message: 'the recipient key is a private key',
    action: 'Ask the recipient for the public key, and tell them that their private key has been disclosed.',
    retryable: false,
    field: 'recipientKey',
    page: { zh: '这是私钥。请向接收方索取公钥，并告知其私钥已泄露。' },
  },
  EXPORT_KEY_EXPIRED: {
    message: 'the recipient key {fingerprint} has expired',
    action: 'Ask the recipient for a current public key.',
    retryable: false,
    field: 'recipientKey',
    page: { zh: '该公钥已过期，请向接收方索取有效的公钥。' },
  },
  EXPORT_KEY_UNUSABLE: {
    message: 'the recipient key {fingerprint} cannot encrypt: {problem}',
    action:
      'Ask the recipient for a key that is not revoked and has an ECC or RSA (2,048 bits or more) encryption subkey.',
    retryable: false,
    field: 'recipientKey',
    page: { zh: '该公钥不能用于加密，请向接收方索取未吊销且带加密子密钥的公钥。' },
  },
});
