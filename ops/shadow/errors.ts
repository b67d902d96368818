/** Error catalogue of the shadow service. */
import { defineErrors } from '#cluster/base/errors.js';

export const shadowErrors = defineErrors({
  SHADOW_NOT_ISOLATED: {
    message: 'the shadow service can use the network interface {name}, so the drill would not be isolated',
    action: 'Check that the unit wardline-shadow runs with PrivateNetwork=yes. Nothing was started.',
    retryable: false,
  },
  SHADOW_INSTANCE_LOST: {
    message: 'the isolated instance of this drill no longer exists',
    action:
      'The shadow service has restarted, or did not hear from the drill for a minute. Repeat the drill.',
    retryable: false,
  },
  SHADOW_SERVICE_FAILED: {
    message: '{service} does not run in the isolated instance: {problem}',
    action:
      'It may not survive its next restart on the DR node either. Check the log of wardline-shadow there.',
    retryable: false,
  },
  SHADOW_RESTORE_FAILED: {
    message: "the DR node's replica cannot be restored: {problem}",
    action: "Check the DR node's store and disk, and run the replica check on the DR page.",
    retryable: false,
  },
  SHADOW_CALL_FAILED: {
    message: 'the drill call to {number} failed: {problem}',
    action: 'Check the routing of that number, and the log of wardline-shadow on the DR node.',
    retryable: false,
  },
  SHADOW_RECORDING_FAILED: {
    message: 'the recording of the drill call is unusable: {problem}',
    action: 'Check the log of wardline-shadow on the DR node.',
    retryable: false,
  },
});
