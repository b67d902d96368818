/** The validation hints of the inbox service. */
import { defineHints } from '#cluster/base/text-table.js';

export const inboxHints = defineHints('inbox', {
  reply: { en: 'Enter a reply of 1 to 600 characters.', zh: '请填写 1 至 600 个字符的回复。' },
  transferTarget: { en: 'Choose a department or an agent.', zh: '请选择科室或坐席。' },
  disposition: { en: 'Choose one of the disposition codes.', zh: '请选择一个小结代码。' },
  emergencyOutcome: {
    en: 'This is an emergency. Choose its outcome.',
    zh: '这是急救会话。请选择处理结果。',
  },
  replyDepartment: {
    en: 'Choose a department, or none for the whole hospital.',
    zh: '请选择科室；全院通用时留空。',
  },
  replies: { en: 'List at most 100 replies.', zh: '最多 100 条快捷回复。' },
  replyTitle: { en: 'Enter a title of 1 to 30 characters.', zh: '请填写 1 至 30 个字符的标题。' },
});
