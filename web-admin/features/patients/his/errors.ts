/** Error catalogue for the panel's checks of HIS interfaces. */
import { defineErrors } from '#cluster/base/errors.js';

export const interfaceErrors = defineErrors({
  UPGRADE_INTERFACES_FAILED: {
    message: 'these HIS interfaces worked before the upgrade and fail now: {interfaces}',
    action:
      'After the rollback, test them under "HIS interfaces". If they still fail, the cause is not the release.',
    retryable: false,
    page: {
      en: 'These HIS interfaces worked before the upgrade and fail now: {interfaces}. After the rollback, test them again; if they still fail, the cause is not the release.',
      zh: '以下 HIS 接口升级前正常，升级后故障：{interfaces}。请在回滚后重新测试；若仍然故障，则与新版本无关。',
    },
  },
});
