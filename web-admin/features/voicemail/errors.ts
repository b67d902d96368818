/** Error catalogue of voicemail. */
import { defineErrors } from '../../../cluster/base/errors.js';

export const voicemailErrors = defineErrors({
  VOICEMAIL_NO_GRANT: {
    message: "no standing grant lets you play this department's voicemail",
    action: 'Ask a duty manager or compliance officer to sign one, or request the message as a recording.',
    retryable: false,
  },
  VOICEMAIL_NO_AUDIO: {
    message: 'no audio is stored as a message of this department',
    action: 'Try again in a few seconds. Request a message from before the last upgrade as a recording.',
    retryable: false,
  },
});
