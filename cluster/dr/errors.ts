/** Error catalogue of DR promotion and failback. */
import { defineErrors } from '../base/errors.js';

export const drErrors = defineErrors({
  DR_WRONG_NODE: {
    message: 'node {node} is not the DR node',
    action: "Open the DR node's own panel, or run the command on the DR node. Nothing was changed.",
    retryable: false,
  },
  DR_LAYOUT_UNSUPPORTED: {
    message: 'this site of the layout {layout} has no DR node to promote',
    action: 'Add a DR node to the site. Without one, a lost site is restored from a backup.',
    retryable: false,
  },
  DR_NOT_READY: {
    message: '{what} on the DR node has not followed the change of role yet',
    action: 'Check the Nodes page and the log of the service. It keeps trying by itself.',
    retryable: true,
  },
  DR_STORE_NOT_READY: {
    message: 'the store of the DR node has not recovered: {problem}',
    action: 'Correct that cause. The node keeps trying by itself, and CDRs wait in its journal.',
    retryable: true,
  },
  DR_NO_QUORUM: {
    message: 'the DR site has no quorum, which promotion and failback need in the two-two-one layout',
    action: 'Restore the witness or another node. The DR site keeps its present role meanwhile.',
    retryable: true,
  },
  DR_NODE_NOT_FENCED: {
    message: 'node {node} still accepts calls from carriers',
    action: 'Check its node service and its link to the DR site, or power it off.',
    retryable: true,
  },
  DR_DRILL_MANUAL_TRUNK: {
    message: 'the calls of these trunks would not reach the DR site during the drill: {trunks}',
    action:
      'Agree a time with the carrier, and use promotion with override and failback instead. Nothing was changed.',
    retryable: false,
  },
  DR_DRILL_PHONES_MISSING: {
    message: 'agents are logged in at phones that are not registered at the DR site: {extensions}',
    action: "Add the DR site's address to these phones, or log their agents out. Nothing was changed.",
    retryable: false,
  },
  DR_DRILL_RECORDS_LOST: {
    message: 'during the drill {lost} calls were cut off and {missing} calls got no CDR',
    action: "Look up the calls of that period, call the callers back, and keep all nodes' logs.",
    retryable: true,
  },
  DR_ALREADY_PROMOTED: {
    message: 'the DR site has already been promoted',
    action: 'No second promotion is needed. Start a failback when the primary site has returned.',
    retryable: false,
  },
  DR_NOT_PROMOTED: {
    message: 'the DR site is on standby, so there is nothing to fail back',
    action: 'No action is needed.',
    retryable: false,
  },
  DR_SITE_ANSWERS: {
    message: 'the primary site still responds: {evidence}',
    action:
      'Check the primary site. To replace it anyway, both people must confirm the override. Nothing was changed.',
    retryable: true,
  },
  DR_DISK_FULL: {
    message:
      'the DR node has {freeMib} MiB of free disk space, and recovering the store needs {neededMib} MiB',
    action: 'Free space on its data disk and confirm again. Nothing was changed; emergency calls continue.',
    retryable: true,
  },
  DR_EPOCH_FILE: {
    message: 'cannot {what} the epoch file {path}: {problem}',
    action:
      'Check that the data disk is writable and not full. Never delete the file; see the disaster recovery guide.',
    retryable: true,
  },
  DR_NODE_NOT_REJOINED: {
    message: 'node {node} has not rejoined the store: {problem}',
    action: 'Start or replace the node, restore its link to the DR site, and wait until it has caught up.',
    retryable: true,
  },
  DR_TRUNK_NOT_READY: {
    message: 'these trunks are not ready at the DR site: {trunks}',
    action: 'Check the Trunks page and contact the carrier.',
    retryable: true,
  },
  DR_TEST_CALL_FAILED: {
    message: 'the test call to {number} over the trunk {trunk} failed: {outcome}',
    action: 'Call the hospital from a mobile phone, and contact the carrier if that fails.',
    retryable: true,
  },
});
