/** Chinese translations of the validation hints of conversations (http/model/fixes-zh.ts). */
export const INBOX_FIXES: Readonly<Record<string, string>> = {
  'Enter a conversation ID.': '请填写会话 ID。',
  'Give the version of the last response, or none.': '请提供上一次响应中的 version，或不提供。',
  'Use a new UUID for each message, and the same one to repeat it.':
    '每条消息请使用新的 UUID，重发时沿用原 UUID。',
  'Enter a reply of 1 to 600 characters.': '请填写 1 至 600 个字符的回复。',
  'Choose a department or an agent.': '请选择科室或坐席。',
  'Choose one of the disposition codes.': '请选择一个小结代码。',
  'Enter a number from 0 to 10.': '请填写 0 至 10 之间的数字。',
  'Choose a department, or none for the whole hospital.': '请选择科室；全院通用时留空。',
  'List at most 100 replies.': '最多 100 条快捷回复。',
  'Enter a title of 1 to 30 characters.': '请填写 1 至 30 个字符的标题。',
};
