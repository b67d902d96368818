/** Alerts: Chinese translations of the validation hints. */
export const ALERTS_FIXES: Readonly<Record<string, string>> = {
  'Choose critical or warning.': '请选择严重或一般。',
  'Enter a name for the channel.': '请填写渠道名称。',
  'Choose a channel type.': '请选择渠道类型。',
  'Choose the language of the messages.': '请选择通知语言。',
  'Choose whether the channel is enabled.': '请选择是否启用该渠道。',
  "Enter the mail server's host name or IP address, without a port.":
    '请填写邮件服务器的主机名或 IP 地址，不含端口。',
  "Enter the mail server's port, such as 587.": '请填写邮件服务器端口，例如 587。',
  'Choose STARTTLS, TLS or no encryption.': '请选择 STARTTLS、TLS 或不加密。',
  'Enter the user name for the mail server, or leave it empty.': '请填写邮件服务器的用户名，或留空。',
  "Enter the sender's e-mail address.": '请填写发件人邮箱地址。',
  'Enter 1 to 20 e-mail addresses.': '请填写 1 至 20 个邮箱地址。',
  'Enter the password for this mail server and user name.': '请填写该邮件服务器和用户名对应的密码。',
  'Enter an address that starts with https:// or http://, without a user name.':
    '请填写以 https:// 或 http:// 开头的地址，不含用户名。',
  'Enter a signing secret of at least 16 characters, the same as at the receiver.':
    '请填写至少 16 个字符的签名密钥，须与接收方一致。',
  'Choose STARTTLS or TLS to log in, or remove the user name.':
    '登录须使用 STARTTLS 或 TLS；如无需登录，请清除用户名。',
  'Enter up to 100 characters to search for.': '搜索内容最多 100 个字符。',
  'Enter a note of up to 200 characters.': '备注最多 200 个字符。',
};
