/** Error catalogue for phones, trunks and the configuration file. */
import { defineErrors } from '#cluster/base/errors.js';

export const deviceErrors = defineErrors({
  DEVICE_NOT_PROVISIONED: {
    message: 'the phone {extension} has no MAC address, vendor or known password',
    action: 'Edit the phone, and enter its MAC address and vendor.',
    retryable: false,
    status: 409,
    page: {
      en: 'Edit the phone first, and enter its MAC address and vendor.',
      zh: '请先编辑话机，填写 MAC 地址和厂商。',
    },
  },
  DEVICE_AUDIO_NOT_BLOCKED: {
    message: 'no phone or trunk is waiting for {network} to be admitted',
    action: 'Reload the list. To admit any other network, enter it under Networks and policy.',
    retryable: false,
    status: 409,
    page: {
      en: 'The list has changed, so nothing was admitted. Check it and try again.',
      zh: '列表已变化，未放行任何地址。请核对后重试。',
    },
  },
  PROVISIONING_NO_FILE: {
    message: 'there is no such file for this device',
    action: 'Approve the device on the Phones page, then restart it.',
    retryable: false,
    status: 404,
    page: { en: 'There is no such file for this device.', zh: '该设备没有这个配置文件。' },
  },
  CONFIG_FILE_WRONG_PASSPHRASE: {
    message: 'the passphrase is missing or wrong, or the secrets in the file are damaged',
    action: 'Enter the passphrase that was used for the export, or remove "secrets" from the file.',
    retryable: false,
    field: 'passphrase',
    page: { en: 'The passphrase is missing or incorrect.', zh: '口令未填写或不正确。' },
  },
});
