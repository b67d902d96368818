/** Error catalogue of reading, validating and changing the configuration. */
import { defineErrors } from '../base/errors.js';

export const configErrors = defineErrors({
  CONFIG_INVALID: {
    message: 'the {config} config has {count} problem(s):\n{list}',
    action: 'Correct the listed fields; each line gives the fix. The config was not applied.',
    retryable: false,
    page: { en: 'Validation failed. Nothing was saved:', zh: '校验未通过，未保存：' },
  },
  CONFIG_DISCARDS_CHANGES: {
    message:
      'changes made in the panel conflict with telephony.json, and call control would discard them:\n{list}',
    action:
      'Keep the listed items in telephony.json, remove the references to them in the panel, and then delete them from the file. Nothing was written.',
    retryable: false,
  },
  CONFIG_CONFLICT: {
    message: '"{what}" was changed or removed by another user',
    action: 'Reload it and make your change again.',
    retryable: false,
    status: 409,
    page: {
      en: 'Another user has just changed this. Close the dialog, review the latest version and try again.',
      zh: '数据已被其他用户修改，请关闭窗口，查看最新内容后重试。',
    },
  },
  CONFIG_WEAKENS_CHECK: {
    message: 'the change weakens an identity check in a way that has not been approved: {subject}',
    action: 'Save it again, and ask a second person to approve the new request.',
    retryable: false,
    status: 409,
    page: {
      en: 'The settings have changed since the approval. Save again, and ask a second person to approve the new request.',
      zh: '审批通过后设置又有变动。请重新保存，并请第二人审批新的申请。',
    },
  },
  DEVICE_NOT_FOUND: {
    message: 'the {what} "{id}" does not exist',
    action: 'Choose one from the list; another user may have deleted it.',
    retryable: false,
    status: 404,
    page: {
      en: 'This phone or trunk does not exist. Another user may have deleted it.',
      zh: '该话机或中继不存在，可能已被其他用户删除。',
    },
  },
  CONFIG_BAD_ARGUMENT: {
    message: 'invalid arguments: {problem}',
    action:
      'Start the program with --site <site config> --node <node config>. Call control also needs --telephony and --routing.',
    retryable: false,
  },
  CONFIG_UNREADABLE: {
    message: 'the {config} config at {path} cannot be read: {problem}',
    action:
      'Put a valid JSON file at that path. docs/administrator/reference/manual-installation.md has a sample of each config.',
    retryable: false,
  },
});
