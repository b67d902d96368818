/** Error catalogue for the cryptography profile. */
import { defineErrors } from '#cluster/base/errors.js';

export const profileErrors = defineErrors({
  PROFILE_SITE_NOT_READY: {
    message: 'the site cannot switch to the SM profile: {obstacles}',
    action: 'Start and upgrade every node, unseal every key vault, and try again. Nothing was changed.',
    retryable: false,
  },
});
