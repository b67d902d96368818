/** Error catalogue for the key vault. */
import { defineErrors, type OperatingError } from '#cluster/base/errors.js';

export const vaultErrors = defineErrors({
  VAULT_REFUSED: {
    message: 'the key vault refused the request: {reason}',
    action:
      'Correct the request, or obtain a new approval. Key vault → More → Verify the journal at the console lists the latest refusals.',
    retryable: false,
  },
  VAULT_BAD_REQUEST: {
    message: 'invalid parameter "{field}": expected {expected}',
    action: 'Correct the parameter and try again.',
    retryable: false,
  },
  VAULT_SEALED: {
    message: 'the key vault cannot use its keys: {reason}',
    action: 'Choose Key vault → Status at the console of the vault host, and do what its alarms say.',
    retryable: true,
  },
  VAULT_ACCESS_UNKNOWN: {
    message: 'the access has expired, or the key vault has restarted',
    action: 'Open the recording again.',
    retryable: false,
  },
  VAULT_AUDIT_STALE: {
    message: 'the consistency proof starts at size {fromSize}, but the vault has seen size {size}',
    action: 'Try again: another access was opened at the same time.',
    retryable: true,
    note: 'No action is needed: the panel tries again.',
  },
  VAULT_RATE_LIMITED: {
    message: 'the key vault has refused too many requests from {peer}',
    action:
      'Wait a minute. Check Key vault → More → Verify the journal at the console for the refusals, which may be an attack.',
    retryable: true,
  },
  VAULT_WRONG_PIN: {
    message: 'the token rejected the PIN: {problem}',
    action:
      'Check the PIN before you unlock the vault again: a hardware token blocks its PIN after a few attempts.',
    retryable: false,
  },
  VAULT_TOKEN_FAILED: {
    message: 'cannot use the token: {problem}',
    action: 'Connect or restore the token, or choose another under Key vault → Token at the console.',
    retryable: true,
  },
  VAULT_JOURNAL_FAILED: {
    message: "cannot use the vault's journal: {problem}",
    action: 'Free disk space on the vault host. If the journal is damaged, restore it and restart the vault.',
    retryable: true,
  },
  VAULT_NO_RECOVERY_CODE: {
    message: 'vault {vaultId} exports no keys, because its custodians have no recovery code yet',
    action: 'Have two custodians choose Key vault → Show the recovery code at the console of the vault host.',
    retryable: false,
    note: "The vault's keys are not copied to the backup target, because no custodian could open them.",
  },
  VAULT_NOT_CONFIGURED: {
    message: 'the site config places no key vault on host {hostId}',
    action: 'Add the host to "vaults" in the site config, or stop the vault service on this host.',
    retryable: false,
  },
});

export function refusal(reason: string): OperatingError {
  return vaultErrors.VAULT_REFUSED({ reason });
}
