/** Error catalogue of node maintenance. */
import { defineErrors } from '#cluster/base/errors.js';

export const machineErrors = defineErrors({
  NODE_NOT_IDLE: {
    message: 'node {node} has calls or accepts new ones',
    action: 'Drain the node, wait until its calls have ended, and try again.',
    retryable: false,
  },
  NODE_RESTART_UNSAFE: {
    message: 'restarting node {node} now would interrupt the service ({risks})',
    action: 'Repair the other nodes first, or set "acceptsRisks" to restart it anyway.',
    retryable: false,
  },
  NODE_NOT_RECOVERED: {
    message: 'node {node} is not ready: {parts}',
    action: "Check the node's alarms and logs. Its calls stay on the partner until you fail back.",
    retryable: false,
  },
});
