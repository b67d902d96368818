/** Error catalogue for the node service, live state and the store. */
import { defineErrors } from './base/errors.js';

export const clusterErrors = defineErrors({
  NODE_BAD_COMMAND: {
    message: '{field}: {problem}',
    action: 'Correct the field and try again. Nothing was changed.',
    retryable: false,
  },
  NODE_UNKNOWN_ADDRESS: {
    message: 'no service address has "{homeNodeId}" as its home node; home nodes: {known}',
    action: 'Specify one of the listed nodes.',
    retryable: false,
  },
  NODE_MOVE_NOT_POSSIBLE: {
    message: 'the service address {address} cannot be moved: {reason}',
    action:
      'Resolve the stated reason, or wait a few seconds: a node that has just started runs a self-test first.',
    retryable: true,
  },
  NODE_MOVE_FAILED: {
    message: 'the service address {address} was not moved: {reason}',
    action: "Check the partner's log to see why it did not take the address. This node still serves it.",
    retryable: true,
  },
  NODE_RESTART_FAILED: {
    message: '{service} was not restarted: the restart request was not picked up',
    action:
      'On the node, run "systemctl status wardline-restart.path", then "systemctl restart wardline-{service}".',
    retryable: true,
  },
  LIVE_STATE_UNAVAILABLE: {
    message: 'the live state at {host}:{port} did not {what} within {deadlineMs} ms',
    action: 'Check Redis on this node. Its supervisor restarts it within a second.',
    retryable: true,
  },
  STORE_UNAVAILABLE: {
    message: 'the store at {host}:{port} did not answer: {problem}',
    action: 'Check rqlited on that node. It needs a few seconds after the node starts.',
    retryable: true,
  },
  STORE_NO_LEADER: {
    message: 'the store at {host}:{port} has no leader; the outcome of a write is unknown',
    action: 'Wait for the election (about a second), then retry the write with the same ID.',
    retryable: true,
  },
  STORE_NO_TABLES: {
    message: 'the store does not have the tables for {statement} yet: {problem}',
    action:
      'Wait a few seconds: call control creates the tables at start-up. If the error persists, check its log.',
    retryable: true,
  },
  STORE_CLOSED: {
    message: 'the store is unavailable because this node is isolated or fenced; the DR site may be active',
    action:
      'If the DR site is active, use its panel. Otherwise restore the DR site or its link, or have two people confirm on the Nodes page that it is not active.',
    retryable: true,
  },
  STORE_REFUSED: {
    message: 'the store rejected the statement {statement}: {problem}',
    action: 'Correct the statement. Retrying it unchanged will fail again.',
    retryable: false,
  },
  DATA_KEY_MISSING: {
    message: 'cannot load the site data key: {problem}',
    action:
      'Issue this node\'s files with "wardline ca issue", copy them into its pki folder, and restart its services.',
    retryable: false,
  },
  DATA_KEY_WRONG: {
    message: '{field} is encrypted with the site data key {keyId}, but this node has {own}',
    action:
      'Keep both keys: add the missing one as a further line to the data-key files. Nothing was changed.',
    retryable: false,
  },
  DATA_KEY_DAMAGED_VALUE: {
    message: 'a value of {field} fails its integrity check',
    action:
      'It was written outside Wardline, and is not used. Have a security administrator follow the steps under Store integrity.',
    retryable: false,
  },
  SEAL_KEY_MISSING: {
    message: 'cannot load the seal key: {problem}',
    action:
      'Run "wardline apply" on this node, or issue its files with "wardline ca issue". Then restart its panel.',
    retryable: false,
  },
  SEAL_KEYS_DIFFER: {
    message: 'the panels have different seal keys',
    action: 'Nothing was changed. Finish the key rotation, or issue the files of all nodes from one CA.',
    retryable: false,
  },
  SEAL_NOT_REPAIRED: {
    message: 'the store does not keep the sealed rows that the panel writes',
    action: 'Stop the process that changes them, and remove any trigger that it has added. Then try again.',
    retryable: true,
  },
  STORE_CONFIG_LOCKED: {
    message: 'the configuration cannot be changed during an upgrade',
    action: 'Nothing was changed. Wait until the upgrade has ended, or abort it on the Upgrade page.',
    retryable: false,
  },
  STORE_CONTENDED: {
    message: 'too many concurrent changes to the {kind} config',
    action: 'Nothing was changed. Try again in a moment.',
    retryable: true,
  },
  STORE_NO_SUCH_CONFIG: {
    message: 'the store has no {kind} config with version "{version}"',
    action: 'List the versions and choose one of them.',
    retryable: false,
  },
});
