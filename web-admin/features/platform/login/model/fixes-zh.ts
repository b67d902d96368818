/** Accounts and login: Chinese translations of the validation hints. */
export const LOGIN_FIXES: Readonly<Record<string, string>> = {
  'Enter 2 to 32 letters, digits, ".", "_" or "-", starting with a letter or digit.':
    '请填写 2 至 32 个字母、数字、“.”“_”或“-”，以字母或数字开头。',
  'Enter a password of 12 to 128 characters.': '密码须为 12 至 128 个字符。',
  'Enter a display name of at most 64 characters.': '请填写显示名称，最多 64 个字符。',
  'List at least one role.': '请至少选择一个角色。',
  'Enter an account ID.': '请填写账号 ID。',
  'Describe the requested action in at most 200 characters.': '请填写申请事项，最多 200 个字符。',
  'Enter a reason of at most 500 characters.': '请填写申请原因，最多 500 个字符。',
  'Enter a whole number of hours from 1 to 168.': '请填写小时数（1 至 168 的整数）。',
  'Enter an approval ID.': '请填写审批编号。',
  'Use "approve", "refuse" or "withdraw".': '请选择同意、拒绝或撤回。',
  'Enter a note of at most 500 characters.': '备注最多 500 个字符。',
  'Choose one of the demo accounts.': '请选择一个演示账号。',
  'Enter your username.': '请填写用户名。',
  'Enter your password.': '请填写密码。',
  'Send the query string of the redirect URL, starting with "?".': '请提交回调地址中以“?”开头的查询字符串。',
  'Enter the six-digit code from your authenticator app.': '请输入身份验证器中的 6 位动态验证码。',
  'Send the WebAuthn response from the browser.': '请提交浏览器返回的 WebAuthn 响应。',
  'Enter your current password.': '请填写当前密码。',
  'Enter a name for the passkey.': '请为通行密钥命名。',
  "Enter the ID of one of the account's passkeys.": '请填写该账号的通行密钥编号。',
};
