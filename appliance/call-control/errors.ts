/** Operating errors that call control returns to clients of its admin socket. */
import { defineErrors } from '#cluster/base/errors.js';

export const applianceErrors = defineErrors({
  CALLS_BAD_COMMAND: {
    message: 'field "{field}": {problem}',
    action: '{fix}',
    retryable: false,
  },
  CALLS_TEST_IN_PROGRESS: {
    message: 'another test call is in progress',
    action: 'Try again in ten seconds.',
    retryable: true,
  },
  CALLS_NO_SUCH_CALL: {
    message: 'there is no call {callId} on this node',
    action: 'Refresh the call list: the call has ended or is on the other node.',
    retryable: false,
  },
  CONFERENCE_BAD_NUMBER: {
    message: 'field "number" is neither an extension nor an external number',
    action: "Enter a colleague's extension or a phone number. A department's queue cannot join a conference.",
    retryable: false,
  },
  CONFERENCE_BARRED: {
    message: 'this seat may not call this number',
    action: "Ask an administrator to check the outbound rules and the seat's permission for external calls.",
    retryable: false,
  },
  CONFERENCE_LIMIT: {
    message: 'the limit of parties in a call, or of external calls for this seat, has been reached',
    action: 'Remove a party first.',
    retryable: false,
  },
  CONFERENCE_MIXER_DOWN: {
    message: 'the mixer is not responding',
    action: 'The call continues. Try again in a few seconds, or transfer the call instead.',
    retryable: true,
  },
  CONFERENCE_NO_ON_CALL: {
    message: 'the department has no on-call doctor',
    action: "Add the doctor by number, and ask an administrator to set the department's on-call number.",
    retryable: false,
  },
  CONFERENCE_NOT_CONNECTED: {
    message: 'the agent is not connected to this call',
    action: 'Wait until the call is answered, or finish the transfer first.',
    retryable: false,
  },
  CONFERENCE_PHONE_BUSY: {
    message: 'that phone is already in a call',
    action: 'Hang up that phone, or choose another one.',
    retryable: true,
  },
  CONFERENCE_UNREACHABLE: {
    message: 'the phone is not registered, or no trunk has a free line',
    action: 'Choose another phone or number.',
    retryable: true,
  },
});
