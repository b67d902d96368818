/** Error catalogue of `wardline reset`. */
import { defineErrors } from '#cluster/base/errors.js';

const DESTROY = 'To destroy the data on purpose, install the machine again.';

export const resetErrors = defineErrors({
  RESET_ONLY_RECORDING: {
    message: 'no other node confirms a copy of the recording of call {callId}: {problem}',
    action: `Drain this node, start the other nodes, and try again when the Storage page shows no backlog. Nothing was erased. ${DESTROY}`,
    retryable: true,
    note: 'A reset would erase what may be the only copy of a recording.',
  },
  RESET_ONLY_FILES: {
    message: 'no other node confirms a copy of these files: {list}',
    action: `Start the other nodes, and try again when they have copied the files. Nothing was erased. ${DESTROY}`,
    retryable: true,
  },
  RESET_ONLY_VAULT_KEYS: {
    message: "the keys of this machine's vault may have no other copy: {problem}",
    action: `Show the vault's recovery code, unlock the vault, and wait until the Backups page shows the keys on the backup target. Nothing was erased. ${DESTROY}`,
    retryable: true,
  },
  RESET_ONLY_SITE_KEYS: {
    message: "no other full node confirms that it has the site's data key and CA",
    action: `Start another full node of the site, and try again. The last node of a site that holds data cannot be reset. Nothing was erased. ${DESTROY}`,
    retryable: true,
  },
  RESET_CANNOT_TELL: {
    message: 'cannot tell whether this machine has the only copy of a recording or key: {problem}',
    action: `Correct this and try again. Nothing was erased. ${DESTROY}`,
    retryable: false,
  },
  RESET_BUSY: {
    message: '{work} is in progress on this machine',
    action: 'Wait until it has ended. Nothing was erased.',
    retryable: true,
  },
  RESET_NOT_CONFIRMED: {
    message: 'the confirmation is not the name of this machine, which is "{name}"',
    action: 'Check that this is the right machine, and enter its name. Nothing was erased.',
    retryable: false,
  },
});
