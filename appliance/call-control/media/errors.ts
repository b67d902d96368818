/** Operating errors from rtpengine, as seen by call control. */
import { defineErrors } from '#cluster/base/errors.js';

export const mediaErrors = defineErrors({
  MEDIA_UNREACHABLE: {
    message: 'rtpengine cannot be reached for "{command}"',
    action: 'Check rtpengine on this node. New calls go to the partner until it recovers.',
    retryable: true,
  },
  MEDIA_TIMEOUT: {
    message: 'rtpengine did not answer "{command}" within {deadlineMs} ms',
    action:
      'Check rtpengine and its Redis; one of them is hung. New calls go to the partner until it recovers.',
    retryable: true,
  },
  MEDIA_REFUSED: {
    message: 'rtpengine rejected "{command}": {reason}',
    action: 'Check the rtpengine log at the time of this error.',
    retryable: false,
  },
  MEDIA_NO_CODEC: {
    message: 'no audio codec in common: {offered} was offered',
    action:
      'Enable PCMA, PCMU or another codec that `rtpengine --codecs` lists as fully supported on the peer.',
    retryable: false,
  },
});
