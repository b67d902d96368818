/** Error catalogue of voicemail. */
import { defineErrors } from '#cluster/base/errors.js';

export const voicemailErrors = defineErrors({
  VOICEMAIL_NO_GRANT: {
    message:
      "no standing grant for this department's voicemail names you, or your account has been reset since",
    action: 'Ask a duty manager or compliance officer to renew the grant with you as a listener.',
    retryable: false,
  },
  VOICEMAIL_NO_AUDIO: {
    message: 'no audio is stored as a message of this department',
    action: 'Try again in a few seconds. Request a message from before the last upgrade as a recording.',
    retryable: false,
  },
});
