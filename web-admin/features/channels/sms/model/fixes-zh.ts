/** Chinese translations of the SMS validation hints (http/model/fixes-zh.ts). */
export const SMS_FIXES: Readonly<Record<string, string>> = {
  'Choose a message state.': '请选择短信状态。',
  'Give the time of the last message that you have.': '请提供已取得的最后一条短信的时间。',
  'Enter up to 32 IPv4 addresses, or networks no larger than 10.20.0.0/24.':
    '请填写最多 32 个 IPv4 地址，或不大于 10.20.0.0/24 的网段。',
  'Enter up to 50 country codes or longer prefixes, such as +852.':
    '请填写最多 50 个国家或地区代码（或更长的号码前缀），例如 +852。',
  'Enter a number from 1 to 100000.': '请填写 1 到 100000 之间的数字。',
  'Choose a gateway type.': '请选择网关类型。',
  "Enter the SMS centre's host name or IP address, without a port.":
    '请填写短信中心的主机名或 IP 地址，不含端口。',
  "Enter the SMS centre's port, such as 2775.": '请填写短信中心的端口，例如 2775。',
  'Choose whether the connection uses TLS.': '请选择连接是否使用 TLS。',
  'Enter the system type from the provider, or leave it empty.': '请填写服务商提供的系统类型，或留空。',
  'Enter the account name or key ID from the provider.': '请填写服务商提供的账号或密钥 ID。',
  'Enter the password or secret key. It must be entered again when the address changes.':
    '请填写密码或密钥。地址变更后须重新填写。',
  'Enter the sending number from the provider, or leave it empty.': '请填写服务商提供的发送号码，或留空。',
  'Choose the number format.': '请选择号码格式。',
  'Enter the request body, or leave it empty for a GET request.': '请填写请求体；使用 GET 请求时留空。',
  'Enter the Authorization header, such as "Bearer {secret}", or leave it empty.':
    '请填写 Authorization 头，例如“Bearer {secret}”，或留空。',
  'Enter the text that a successful response contains, or leave it empty.':
    '请填写成功应答包含的文字，或留空。',
  'Enter the SDKAppID of the SMS application.': '请填写短信应用的 SDKAppID。',
  'Enter the region, such as ap-guangzhou.': '请填写地域，例如 ap-guangzhou。',
  'Enter a unique ID of letters, digits and hyphens that starts with a lower-case letter.':
    '请填写不重复的编号，由字母、数字和连字符组成，以小写字母开头。',
  'Enter a name for the template.': '请填写模板名称。',
  'Enter a text of at most 500 characters.': '请填写内容，最多 500 个字符。',
  "Enter the provider's template code, or leave it empty.": '请填写服务商的模板代码，或留空。',
  'Choose whether SMS is enabled.': '请选择是否启用短信。',
  'Enter the registered sender name, without brackets.': '请填写已报备的短信签名，不含括号。',
  'Enter a number from 1 to 500.': '请填写 1 至 500 之间的数。',
  'Enter a number from 1 to 100.': '请填写 1 至 100 之间的数。',
  'Keep at most 100 templates.': '最多保留 100 个模板。',
  'Enter a URL that starts with https:// and contains {token}.':
    '请填写以 https:// 开头且包含 {token} 的地址。',
  "Enter the portal's key of 64 hex digits. It must be entered again when the URL changes.":
    '请填写门户的 64 位十六进制密钥。地址变更后须重新填写。',
  'Enter a number from 5 to 1440.': '请填写 5 至 1440 之间的数。',
  'Choose a template that uses {link}, and no other variable than {minutes}.':
    '请选择包含 {link} 的模板，其他变量只能使用 {minutes}。',
  'Choose another ID.': '请改用其他编号。',
  'This gateway needs it. Enter the value from the provider.': '此网关需要该项，请填写服务商提供的值。',
  'Use {number} and {text} in the URL or the body. The others are {id}, {account}, {secret}, {sender} and {token}.':
    '地址或请求体中须有 {number} 和 {text}；还可使用 {id}、{account}、{secret}、{sender} 和 {token}。',
  'Enter a whole mobile number.': '请填写完整的手机号码。',
  'Choose an existing template.': '请选择已有的模板。',
  'Enter a value of at most 670 characters.': '请填写内容，最多 670 个字符。',
  'Give a value for each variable of the template.': '请为模板的每个变量填写内容。',
  'Shorten the message to 670 characters.': '请将短信缩短到 670 个字符以内。',
  'Give the version of the settings that you have edited.': '请提供所编辑设置的版本号。',
  'Give a key that is unique for this message.': '请提供这条短信的唯一键。',
  'Enter a number of minutes from 1 to 4320.': '请填写 1 至 4320 之间的分钟数。',
  'Choose whether the number opts out.': '请选择该号码是否退订。',
  'Enter 1 to 20 mobile numbers.': '请填写 1 至 20 个手机号码。',
  'Use {code}, and no other variable.': '请使用 {code}，且不含其他变量。',
  'Use no other variables than {date}, {time} and {change}.': '只能使用变量 {date}、{time} 和 {change}。',
};
