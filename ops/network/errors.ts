/** Error catalogue of changes to a machine's network. */
import { defineErrors } from '#cluster/base/errors.js';

export const networkErrors = defineErrors({
  NETWORK_BUSY: {
    message: 'another network change or an upgrade is in progress on this machine',
    action: 'Confirm or undo that change, or wait until it has ended.',
    retryable: false,
    status: 409,
    page: { zh: '该机器上另有网络变更或升级正在进行。请先确认或撤销该变更，或等待其结束。' },
  },
  NETWORK_NOT_WAITING: {
    message: 'this network change is not waiting for a confirmation',
    action: 'Check its state. If it has been undone, make the change again.',
    retryable: false,
    status: 409,
    page: { zh: '此网络变更当前不在等待确认。请查看其状态；若已撤销，请重新变更。' },
  },
  NETWORK_ADDRESS_IN_USE: {
    message: 'another device answers for {address}',
    action: 'Choose an unused address.',
    retryable: false,
  },
  NETWORK_NO_GATEWAY: {
    message: 'gateway {gateway} does not answer on {device}',
    action: 'Check the ports, the VLAN and the bond mode against the configuration of the switch.',
    retryable: false,
  },
});
