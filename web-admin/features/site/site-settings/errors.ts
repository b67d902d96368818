/** Error catalogue of the hospital login's settings. */
import { defineErrors } from '#cluster/base/errors.js';

export const siteSettingsErrors = defineErrors({
  SIGN_IN_NO_LOCAL_ADMINISTRATOR: {
    message: 'no security administrator has a local account with which to correct this change',
    action: 'Add and confirm one under People first.',
    retryable: false,
    status: 409,
    page: { zh: '没有使用本地账号的安全管理员，一旦设置有误将无人能够更正。请先在“人员”页添加并确认一名。' },
  },
});
