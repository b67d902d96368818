/** Error catalogue for approval keys and the key vaults, as the panel uses them. */
import { defineErrors } from '#cluster/base/errors.js';

export const keyErrors = defineErrors({
  APPROVAL_KEY_INVALID: {
    message: 'the approval key cannot be enrolled: {problem}',
    action: 'Enrol a new key under Settings > My account.',
    retryable: false,
  },
  APPROVAL_KEY_REQUIRED: {
    message: 'the signature was not made with an active approval key of this account',
    action: 'Enrol an approval key under Settings > My account, and have two people endorse it.',
    retryable: false,
  },
  APPROVAL_KEY_OWN: {
    message: 'users cannot endorse their own approval keys',
    action: 'Ask two other people who have an active approval key.',
    retryable: false,
  },
  KEYS_NO_VAULT: {
    message: 'no key vault is responding',
    action: 'Check the vaults on the Keys page, and try again. Nothing was changed.',
    retryable: true,
  },
});
