/** Error catalogue for the panel's checks of HIS interfaces. */
import { defineErrors } from '#cluster/base/errors.js';

export const interfaceErrors = defineErrors({
  UPGRADE_INTERFACES_FAILED: {
    message: 'these HIS interfaces worked before the upgrade and fail now: {interfaces}',
    action:
      'After the rollback, test them under "HIS interfaces". If they still fail, the cause is not the release.',
    retryable: false,
  },
});
