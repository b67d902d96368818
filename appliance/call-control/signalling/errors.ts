/** Operating errors of call control's SIP signalling. */
import { defineErrors } from '#cluster/base/errors.js';

export const signallingErrors = defineErrors({
  SIGNALLING_GONE: {
    message: 'the remote party on leg {leg} has hung up',
    action: 'No action is needed: the call has ended.',
    retryable: false,
  },
  SIGNALLING_REFUSED: {
    message: 'the phone on leg {leg} rejected the media update with status {status}',
    action:
      "Check the phone's codec and encryption settings. After a 491 or 503 the request is retried automatically.",
    retryable: true,
  },
});
