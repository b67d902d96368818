/** Chinese translations of the surge plan's validation hints (http/model/fixes-zh.ts). */
export const SURGE_FIXES: Readonly<Record<string, string>> = {
  'Enter a whole telephone number, without spaces.': '请填写完整的国内电话号码，不含空格。',
  'Choose SMS, a call or both.': '请选择短信、电话或两者。',
  'List at most 100 reserve agents.': '最多可列出 100 名后备坐席。',
  'Enter a message of at most 200 characters.': '请填写通知内容，最多 200 个字符。',
  'Choose among the backup trunks.': '请从备用中继中选择。',
  'Choose a prompt, or leave it empty.': '请选择提示音，或留空。',
  'Enter a mobile number, or notify this agent by a call.': '请填写手机号码，或改用电话通知该坐席。',
  'List each number once.': '每个号码只能填写一次。',
};
