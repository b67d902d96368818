/** Error catalogue of `wardline init`, `wardline join` and the site's membership. */
import { defineErrors } from '#cluster/base/errors.js';

export const membershipErrors = defineErrors({
  SITE_NOT_MANAGED: {
    message: 'this machine was not set up with "wardline init" or "wardline join"',
    action: 'Run the command on a full node of such a site. In a site with hand-written configs, edit those.',
    retryable: false,
  },
  SITE_ALREADY_MEMBER: {
    message: 'this machine is already part of a site',
    action: 'To finish an interrupted setup, run "wardline apply". To start over, install Debian anew.',
    retryable: false,
  },
  SITE_HOST_UNFIT: {
    message: 'this machine cannot run as {hostId}:\n{list}',
    action: 'Correct this and try again. Nothing was changed.',
    retryable: false,
  },
  SITE_APPLY_FAILED: {
    message: '{hostId} could not apply the site config: {problem}',
    action: 'On that machine, see "systemctl --failed" and the journal, then run "wardline apply".',
    retryable: false,
  },
  ROTATION_HOST_NOT_READY: {
    message: '{hostId} does not respond, runs an older release, or has not applied the latest change',
    action:
      'Start or upgrade that machine. If it is lost or stolen, replace it. Then request the rotation again.',
    retryable: true,
  },
  ROTATION_OUT_OF_ORDER: {
    message: 'rotation {rotation} is not at the requested step',
    action: 'Open the Site keys page, and request the rotation again. Nothing was changed.',
    retryable: false,
  },
  SETUP_WRONG_CODE: {
    message: 'the setup code is wrong',
    action: 'Open the whole address that "wardline init" shows on the console.',
    retryable: false,
  },
  JOIN_TOKEN_INVALID: {
    message: 'the join token is not valid: {problem}',
    action: 'Copy the whole token from the panel, or create a new one there. Nothing was changed.',
    retryable: false,
  },
  JOIN_TOKEN_EXPIRED: {
    message: 'the join token has expired',
    action: 'Create a new token in the panel. Nothing was changed.',
    retryable: false,
  },
  JOIN_TOKEN_USED: {
    message: 'another machine has already used this join token',
    action: 'Do not admit that machine unless you know it. Create a new token in the panel for this one.',
    retryable: false,
  },
  JOIN_KEY_WRONG: {
    message: "the site's join key is wrong",
    action:
      'Enter the key that "wardline init" showed, or create a new one with "wardline join-key" on a node.',
    retryable: false,
  },
  JOIN_VERSION_MISMATCH: {
    message: 'this machine has {name} {found}, but the site runs {wanted}',
    action: 'Install the same version and run the command again. The token stays valid.',
    retryable: false,
  },
  JOIN_CLOCK_WRONG: {
    message: "this machine's clock differs from the site's by {seconds} s",
    action: 'Correct the clock and run the command again. The token stays valid.',
    retryable: false,
  },
  JOIN_NOT_WAITING: {
    message: 'no machine with these verification words is waiting',
    action: 'Run "wardline join" on the new machine, and compare the words again.',
    retryable: false,
  },
  JOIN_HOST_RUNNING: {
    message: '{hostId} is still running',
    action: 'Switch it off before you replace it. Nothing was changed.',
    retryable: false,
  },
  JOIN_HOST_DOWN: {
    message: '{hostId} does not respond',
    action: 'Repair or replace it before you add another machine. Nothing was changed.',
    retryable: false,
  },
  JOIN_NOT_READY: {
    message: '{hostId} has not finished starting',
    action: 'See the console and the journal of that machine. If it cannot be repaired, replace it.',
    retryable: true,
  },
  JOIN_CALLS_IN_PROGRESS: {
    message: 'calls were in progress for the whole waiting time',
    action: 'Admit the machine at a quieter time, or allow calls to be interrupted. Nothing was changed.',
    retryable: true,
  },
  JOIN_VAULT_HAS_KEYS: {
    message: 'the vault on {hostId} may already hold keys, which a vault host would not get',
    action: 'Add a vault host before the key ceremony of its location, while that vault is running.',
    retryable: false,
  },
  JOIN_AFTER_PROMOTION: {
    message: 'a site that has had a DR promotion cannot grow to two DR nodes and a witness',
    action: 'Keep the current layout. Its machines can still be replaced.',
    retryable: false,
  },
  UPGRADE_SNAPSHOT_FAILED: {
    message: 'the store could not save a full snapshot: {problem}',
    action: 'Do not restart rqlited. Try again when the store has a leader and every node has caught up.',
    retryable: false,
  },
});
