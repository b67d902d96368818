/** Texts for the web chat's settings. */
import type { TextTable } from '#cluster/base/text-table.js';

export const messages = {
  'about.webChat': {
    en: 'Let patients chat with agents from the hospital’s website.',
    zh: '让患者在医院网站上咨询坐席。',
  },
  'nav.webChat': { en: 'Web chat', zh: '在线咨询' },
  'webChat.help': {
    en: 'The chat on the hospital’s website or in WeChat. A bot answers from public articles, then hands over to an agent.',
    zh: '嵌入医院网站或微信公众号的咨询窗口。机器人先根据公开文章作答，再转人工。',
  },
  'webChat.disabled': {
    en: 'Web chat is off. Once an operator has entered the public address and enabled it, the snippet to embed appears here.',
    zh: '在线咨询尚未启用。运维人员填写公网地址并启用后，这里会显示嵌入代码。',
  },
  'webChat.listening': { en: 'listener running', zh: '公网服务运行中' },
  'webChat.notListening': { en: 'listener not running', zh: '公网服务未运行' },
  'webChat.openChats': { en: 'Open chats', zh: '进行中的咨询' },
  'webChat.publicArticles': { en: 'Public articles', zh: '公开文章' },
  'webChat.refused': { en: 'Refused requests', zh: '已拒绝的请求' },
  'webChat.noArticles': {
    en: 'The bot has no answers yet. In the knowledge base, mark the articles for patients as public.',
    zh: '机器人还没有可用的答案。请在知识库中将面向患者的文章标记为“对外公开”。',
  },
  'webChat.snippet': { en: 'Add to your pages:', zh: '嵌入网页：' },
  'webChat.page': { en: 'Link for a WeChat menu or a QR code:', zh: '公众号菜单或二维码的链接：' },
  'webChat.qrCode': { en: 'QR code of the chat page', zh: '咨询页面的二维码' },
  'webChat.isEnabled': { en: 'Enabled', zh: '启用' },
  'webChat.allowedOrigins': { en: 'Allowed websites', zh: '允许嵌入的网站' },
  'webChat.allowedOriginsHelp': {
    en: 'One per line, such as https://www.hospital.example',
    zh: '每行一个，例如 https://www.hospital.example',
  },
  'webChat.trustedProxies': { en: 'Reverse proxies', zh: '反向代理' },
  'webChat.trustedProxiesHelp': {
    en: 'One IP address per line. Otherwise all patients behind a proxy share one rate limit.',
    zh: '每行一个 IP 地址。不填写时，经同一代理的患者共用限流额度。',
  },
  'webChat.colour': { en: 'Colour', zh: '颜色' },
  'webChat.title.zh': { en: 'Chinese title', zh: '中文标题' },
  'webChat.title.en': { en: 'English title', zh: '英文标题' },
  'webChat.greeting.zh': { en: 'Chinese greeting', zh: '中文欢迎语' },
  'webChat.greeting.en': { en: 'English greeting', zh: '英文欢迎语' },
  'webChat.hasLookups': { en: 'Appointment and report lookups', zh: '预约和报告查询' },
  'webChat.lookupsHelp': {
    en: 'They need an SMS code and the date of birth.',
    zh: '须验证短信验证码和出生日期。',
  },
  'webChat.allowsChanges': { en: 'Booking, moving and cancelling', zh: '预约、改约和取消' },
  'webChat.changesHelp': {
    en: 'Needs the lookups. The patient confirms each change.',
    zh: '须同时开启查询。每项更改都由患者确认。',
  },
  'webChat.noSms': { en: 'Not offered until SMS is enabled.', zh: '启用短信后才会提供。' },
  'webChat.codeTemplate': { en: 'SMS template for the code', zh: '验证码短信模板' },
  'webChat.codeTemplateHelp': {
    en: 'Cloud providers need a template whose only variable is {variable}.',
    zh: '云短信服务商需要只含 {variable} 变量的模板。',
  },
  'webChat.freeText': { en: 'Built-in text', zh: '内置文本' },
  'webChat.openChatsMax': { en: 'Maximum open chats', zh: '同时咨询数上限' },
  'webChat.openChatsMaxHelp': { en: 'Chats with the bot count too.', zh: '包括与机器人的咨询。' },
  'webChat.retentionDays': { en: 'Retention in days', zh: '保留天数' },
  'webChat.retentionDaysHelp': {
    en: 'Older chats and SMS conversations are deleted at once.',
    zh: '更早的咨询和短信会话将立即删除。',
  },
  'webChat.saved': { en: 'Saved. It takes effect within 10 seconds.', zh: '已保存，10 秒内生效。' },
  'alarm.business.publicListenerDown': {
    en: 'The public listener of node {node} is not running',
    zh: '节点 {node} 的公网服务未运行',
  },
  'alarm.business.publicListenerDown.next': {
    en: 'Patients cannot chat through this node. Restart the service “public” under Site → Nodes, and read its log.',
    zh: '患者无法通过该节点在线咨询。请在“站点 → 节点”页重启 public 服务，并查看其日志。',
  },
  'audit.chatSettingsSaved': { en: 'Saved the web chat settings', zh: '保存在线咨询设置' },
  'auditDetail.chatOrigins': { en: 'allowed websites: {value}', zh: '允许的网站：{value}' },
  'auditDetail.chatRetentionDays': { en: 'kept for {value} days', zh: '保留 {value} 天' },
} satisfies TextTable;

declare module '#web-admin/ui/messages.js' {
  interface Messages extends Readonly<typeof messages> {}
}
