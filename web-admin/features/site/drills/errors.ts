/** Error catalogue of the drills. */
import { defineErrors } from '#cluster/base/errors.js';

export const drillErrors = defineErrors({
  DRILL_BAD_NODE: {
    message: 'the field "node" does not fit this drill',
    action: 'Use {choices}.',
    retryable: false,
  },
  DRILL_NEEDS_APPROVAL: {
    message: 'this drill needs two people',
    action: 'Request it on the Drills page, or run "wardline full-site-drill" on the DR node.',
    retryable: false,
  },
  DRILL_BAD_DAY: {
    message: 'the field "day" is not a day of the week',
    action: 'Enter a day of the week from 1 (Monday) to 7, or a day of the month from 1 to 28.',
    retryable: false,
  },
  DRILL_NODE_UNHEALTHY: {
    message: 'node {node} is not healthy: {parts}',
    action: 'Repair the node as its alarms say, then repeat the drill.',
    retryable: false,
  },
  DRILL_ADDRESS_MISPLACED: {
    message: 'the service address {address} is not on node {node}',
    action: 'Find out on the Nodes page why it has moved and fail it back, then repeat the drill.',
    retryable: false,
  },
  DRILL_CALLS_LOST: {
    message: '{lost} calls were lost while the service address moved',
    action: "Look up the calls that ended at that time, call the callers back, and keep both nodes' logs.",
    retryable: false,
  },
  DRILL_CERTIFICATE_EXPIRING: {
    message: 'a certificate of {node} is missing, invalid or expires within 30 days',
    action: 'Renew the certificate that the alarm names.',
    retryable: false,
  },
  DRILL_REPLICA_BEHIND: {
    message: 'a write did not reach the store on node {node} within {seconds} s',
    action: "Check the node's store service and its network link.",
    retryable: false,
  },
  DRILL_RECORDINGS_BEHIND: {
    message: 'recordings of node {node} have been waiting {seconds} s to be copied to {target}',
    action: 'Check the Recording storage page.',
    retryable: false,
  },
  DRILL_VAULT_NOT_READY: {
    message: 'the key vault {vault} cannot release keys: {state}',
    action: 'Run "wardline vault status" on its host, and do what its alarms say.',
    retryable: false,
  },
  DRILL_DR_SERVING: {
    message: 'the DR site is serving the hospital',
    action: 'Run the drill after the failback.',
    retryable: false,
  },
  DRILL_DR_DISK_FULL: {
    message: 'the DR node {node} has {freeMib} MiB of usable disk space, and the drill needs {neededMib} MiB',
    action: 'Free space on its data disk, then repeat the drill.',
    retryable: false,
  },
  DRILL_DR_MEDIA_BROKEN: {
    message: 'the media relay of the DR node {node} does not work: {problem}',
    action:
      'Restart rtpengine on the Nodes page and check its log. Calls at the DR site would have no audio.',
    retryable: false,
  },
  DRILL_COPY_DIFFERS: {
    message: 'the restored copy differs from production: {differences}',
    action: 'Run the replica check on the DR page.',
    retryable: false,
  },
  DRILL_TEST_CALL_FAILED: {
    message: 'the test call through node {node} failed: {problem}',
    action: 'Check the node on the Nodes page, and the test calls on the Trunks page.',
    retryable: false,
  },
});
