/** The validation hints of the SMS service. */
import { defineHints } from '#cluster/base/text-table.js';

export const smsHints = defineHints('sms', {
  gatewayField: {
    en: 'This gateway needs it. Enter the value from the provider.',
    zh: '此网关需要该项，请填写服务商提供的值。',
  },
  gatewayPlaceholders: {
    en: 'Use {number} and {text} in the URL or the body. The others are {id}, {account}, {secret}, {sender} and {token}.',
    zh: '地址或请求体中须有 {number} 和 {text}；还可使用 {id}、{account}、{secret}、{sender} 和 {token}。',
  },
  noSms: {
    en: 'SMS is disabled, or the template no longer fits this message. Check Settings → SMS.',
    zh: '短信未启用，或模板已不适用。请检查“设置 → 短信”页面。',
  },
  noTemplate: {
    en: 'The SMS provider sends only approved templates. Choose one that has the provider’s code under Settings → SMS.',
    zh: '短信服务商只发送已审核的模板。请选择已在“设置 → 短信”中填写服务商模板代码的模板。',
  },
  noReplies: {
    en: 'Replies cannot arrive through this SMS connection. Do not ask for one, or have an operator set up replies under Settings → SMS.',
    zh: '当前短信连接收不到回复。请不要要求患者回复，或请运维人员在“设置 → 短信”中开通回复。',
  },
  allVariables: { en: 'Give a value for each variable of the template.', zh: '请为模板的每个变量填写内容。' },
  messageTooLong: { en: 'Shorten the message to 670 characters.', zh: '请将短信缩短到 670 个字符以内。' },
  codeTemplate: { en: 'Use {code}, and no other variable.', zh: '请使用 {code}，且不含其他变量。' },
  changeTemplate: {
    en: 'Use no other variables than {date}, {time} and {change}.',
    zh: '只能使用变量 {date}、{time} 和 {change}。',
  },
});
