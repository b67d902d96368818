/** Error catalogue of `ops`: errors of the host service, the commands and the lab, each with the operator's next action. */
import { defineErrors } from '#cluster/base/errors.js';

export const opsErrors = defineErrors({
  HOST_BAD_COMMAND: {
    message: '{field}: {problem}',
    action: 'Correct the field and try again. Nothing was changed.',
    retryable: false,
    page: { zh: '该节点不支持此服务或操作，未做任何更改。' },
    note: 'The host service received a command with a missing or invalid field. The message names the field.',
  },
  HOST_CAPACITY_FAILED: {
    message: 'the call capacity could not be measured: {problem}',
    action: 'Check that the media relay is up and the machine is idle, then measure again.',
    retryable: true,
    page: { zh: '通话容量测量失败。请确认媒体中继正常且主机空闲，然后重试。' },
    note: 'The calls of a capacity measurement could not be set up, or lost packets. The earlier result stays.',
  },
  VAULT_PIN_INPUT: {
    message: 'cannot read the PIN or the recovery code: {problem}',
    action: 'Type it at the prompt, or pass it as one line on standard input.',
    retryable: false,
  },
  CA_EXISTS: {
    message: '{folder} already contains a cluster CA',
    action: 'Use it with "wardline ca issue". A new CA could not verify existing recordings and audit logs.',
    retryable: false,
  },
  CA_UNREADABLE: {
    message: 'cannot read {path}',
    action: 'Name the CA\'s folder with --ca. If the site never had this file, run "wardline ca init".',
    retryable: false,
  },
  LAB_BAD_ARGUMENT: {
    message: '{argument}: {problem}',
    action: '{fix}',
    retryable: false,
    note: 'An argument of `npm start` or `npm run lab` is invalid. The message names it.',
  },
  LAB_UNKNOWN_NODE: {
    message: 'there is no node "{node}" in this box; it has {known}',
    action: 'Specify one of the listed nodes.',
    retryable: false,
  },
  LAB_NODE_OFF: {
    message: 'node {node} is powered off',
    action: 'Power it on first.',
    retryable: false,
  },
  LAB_NO_OWNER: {
    message:
      'the service address of node {homeNodeId} has no settled owner after {seconds} s; last seen: {seen}',
    action: "Check the node service and keepalived logs in the box's state folder.",
    retryable: true,
  },
  LAB_NODE_ON: {
    message: 'node {node} is already powered on',
    action: 'No action is needed.',
    retryable: false,
  },
  LAB_BOX_RUNNING: {
    message: 'box "{box}" is already running',
    action: 'Stop it with "npm run lab -- stop --box {box}", or give the new one another id with --box.',
    retryable: false,
  },
  LAB_PORT_BUSY: {
    message: 'single mode needs {port}, which another program is using',
    action: 'Stop that program ("ss -tulpn" names it) and start again.',
    retryable: true,
  },
  LAB_DISK_FULL: {
    message: 'the disk of {folder} is more than 95% full',
    action: 'Free some space and start again.',
    retryable: true,
  },
  LAB_FOLDER_UNSAFE: {
    message: '{folder} is not a folder that only root can change',
    action: 'Remove it and start again.',
    retryable: false,
  },
  LAB_NEEDS_NAMESPACES: {
    message: '{what} is not available in single mode',
    action: 'Start without --single on a machine, a VM or a container with --privileged.',
    retryable: false,
  },
  LAB_NO_BOX: {
    message: 'no box is running',
    action: 'Start one with: npm start',
    retryable: false,
  },
  LAB_NOT_READY: {
    message: 'box "{box}" is not accepting commands: it is starting, stopping or owned by a test',
    action: 'Wait until "npm start" has printed the status table, then try again.',
    retryable: true,
  },
  LAB_LOCKED: {
    message: 'another starting box has held the lock {path} for {seconds} s',
    action: 'Find and stop the hung "npm start" process, then try again.',
    retryable: true,
  },
  LAB_FAULT_FAILED: {
    message: '{what}: {problem}',
    action: 'Run "npm run lab -- status" to see the current state.',
    retryable: true,
    note: 'A fault could not be injected. The message names the component and the reason.',
  },
  PROMPT_BAD_WAV: {
    message: 'the recording cannot be played: {problem}',
    action: '{fix}',
    retryable: false,
    page: { zh: '录音无效：没有声音、过长或格式不支持，请重新上传。原提示音未更改。' },
    note: '`sox in.wav -r 8000 -c 1 -b 16 out.wav` converts most files.',
  },
  PACKAGE_BAD_KEY: {
    message: '--sign: {path} is not an unencrypted Ed25519 private key in PEM',
    action: 'Create one with "openssl genpkey -algorithm ed25519 -out FILE".',
    retryable: false,
  },
});
