/** Error catalogue for phones, trunks and the configuration file. */
import { defineErrors } from '#cluster/base/errors.js';

export const deviceErrors = defineErrors({
  DEVICES_BAD_CSV: {
    message: 'the file has {count} problem(s), so nothing was imported',
    action: 'Correct the listed lines and import the file again.',
    retryable: false,
  },
  DEVICE_NOT_PROVISIONED: {
    message: 'the phone {extension} has no MAC address, vendor or known password',
    action: 'Edit the phone, and enter its MAC address and vendor.',
    retryable: false,
  },
  DEVICE_AUDIO_NOT_BLOCKED: {
    message: 'no phone or trunk is waiting for {network} to be admitted',
    action: 'Reload the list. To admit any other network, enter it under Networks and policy.',
    retryable: false,
  },
  PROVISIONING_NO_FILE: {
    message: 'there is no such file for this device',
    action: 'Approve the device on the Phones page, then restart it.',
    retryable: false,
  },
  CONFIG_FILE_WRONG_PASSPHRASE: {
    message: 'the passphrase is missing or wrong, or the secrets in the file are damaged',
    action: 'Enter the passphrase that was used for the export, or remove "secrets" from the file.',
    retryable: false,
  },
});
