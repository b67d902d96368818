/** Texts for approvals. */
import { defineHints } from '#cluster/base/text-table.js';

export const hints = defineHints('approvalsApi', {
  requestedAction: {
    en: 'Describe the requested action in at most 200 characters.',
    zh: '请填写申请事项，最多 200 个字符。',
  },
  approvalDecision: { en: 'Use "approve", "refuse" or "withdraw".', zh: '请选择同意、拒绝或撤回。' },
});
