/** The errors of a user's request that routes and services have in common. */
import { defineErrors } from './errors.js';

export const requestErrors = defineErrors({
  PANEL_BAD_REQUEST: {
    message: 'invalid request: {problem}',
    action: 'Correct the request. Nothing was changed.',
    retryable: false,
    page: { en: 'Some fields are invalid. Correct them and try again.', zh: '输入内容有误，请修改后重试。' },
  },
  PANEL_NOT_FOUND: {
    message: '{what} "{id}" does not exist or is not visible to this account',
    action: 'Choose another one from the list.',
    retryable: false,
    status: 404,
    page: {
      en: 'Not found. It may have just ended or been deleted, or you may not have access. Refresh the list.',
      zh: '未找到该记录，可能已结束、已删除或您无权查看。请刷新列表。',
    },
  },
  PANEL_REVISION_REQUIRED: {
    message: 'the request does not say which revision of the settings it replaces',
    action:
      'Read the settings, and send their revision. To replace them whatever they are, send the header "x-wardline-revision: *".',
    retryable: false,
    status: 428,
    page: {
      en: 'Your change was not saved. Reload the page and make it again.',
      zh: '您的修改未保存。请刷新页面后重新修改。',
    },
  },
  PANEL_CONFLICT: {
    message: '{what} was changed by another user',
    action: 'Reload it and make your change again.',
    retryable: false,
    status: 409,
    page: {
      en: 'Another user has just changed this, so your change was not saved. Copy any input that you want to keep, reload the page and make the change again.',
      zh: '数据已被其他用户修改，您的修改未保存。请先复制需要保留的内容，再刷新页面并重新修改。',
    },
  },
});

/** Returns the error for one invalid request field. */
export function badField(path: string, problem: string, fix: string): Error {
  return requestErrors.PANEL_BAD_REQUEST({ problem, problems: [{ path, problem, fix }] });
}
