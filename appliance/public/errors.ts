/** Error catalogue of the public listener. Anyone may read these errors, so they reveal nothing about the site. */
import { defineErrors } from '#cluster/base/errors.js';

export const publicErrors = defineErrors({
  PUBLIC_NOT_FOUND: {
    message: 'there is no such page',
    action: 'Check the address.',
    retryable: false,
    note: 'The public listener has no such path. Forward only `/chat/` and `/s/` to it, unchanged.',
  },
  PUBLIC_BAD_REQUEST: {
    message: '{problem}',
    action: 'Correct the request and send it again.',
    retryable: false,
    note: 'The body is not a JSON object, or a field is invalid.',
  },
  PUBLIC_TOO_LARGE: {
    message: 'the request is larger than {bytesMax} bytes',
    action: 'Shorten the text.',
    retryable: false,
  },
  PUBLIC_ORIGIN_REFUSED: {
    message: 'this website may not embed the chat',
    action: 'Add its address to the allowed websites on the Web chat page of the panel.',
    retryable: false,
  },
  PUBLIC_RATE_LIMITED: {
    message: 'there are too many requests',
    action: 'Wait a few seconds and send the request again.',
    retryable: true,
    note: 'An address or the node has reached a limit. If a reverse proxy is used, enter it on the Web chat page.',
  },
  PUBLIC_BUSY: {
    message: 'the service is busy, and has not stored the message',
    action: 'Send the request again in a few seconds.',
    retryable: true,
    note: 'The node is overloaded, and has stored nothing. Check the Nodes page. The widget repeats the request.',
  },
  PUBLIC_UNAVAILABLE: {
    message: 'the service is unavailable at the moment',
    action: 'Send the request again in a few seconds.',
    retryable: true,
    note: 'The business process or the store does not answer. Check the Nodes page. The widget repeats the request.',
  },
});
