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
  'webChat.noSms': {
    en: 'Without SMS, only for signed-in patients.',
    zh: '未启用短信时，仅向已登录的患者提供。',
  },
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
  'chatSignIn.title': { en: 'Signed-in patients', zh: '患者免核验登录' },
  'chatSignIn.help': {
    en: 'The hospital’s WeChat account, mini program or app can open the chat with a signed token, so that a patient who is signed in there is not asked for a code again. Any other token gives an anonymous chat.',
    zh: '医院的公众号、小程序或 App 可携带签名令牌打开在线咨询，已在其中登录的患者无须再次核验身份。令牌无效时，按普通匿名咨询处理。',
  },
  'chatSignIn.disabled': {
    en: 'Enable the web chat first. Until then no token is accepted.',
    zh: '请先启用在线咨询，启用前不接受任何令牌。',
  },
  'chatSignIn.audience': { en: 'Audience (aud)', zh: '令牌受众（aud）' },
  'chatSignIn.link': { en: 'Link', zh: '跳转链接' },
  'chatSignIn.add': { en: 'Trust a key', zh: '信任公钥' },
  'chatSignIn.addHelp': {
    en: 'The holder of the private key can chat as any patient, so a second person must approve. The request shows the key’s fingerprint: confirm it with the developer.',
    zh: '私钥的持有者能以任何患者的身份咨询，因此须经第二人审批。申请中列有公钥指纹，请向开发方核对。',
  },
  'chatSignIn.none': {
    en: 'No key is trusted yet. Give the application’s developer the manual’s page “Chat sign-in”, and ask for a public key.',
    zh: '尚未信任任何公钥。请将手册中的“在线咨询免核验登录”一页交给应用开发方，并索取公钥。',
  },
  'chatSignIn.name': { en: 'Application', zh: '应用名称' },
  'chatSignIn.issuer': { en: 'Issuer (iss)', zh: '签发方（iss）' },
  'chatSignIn.publicKey': { en: 'Public key (PEM)', zh: '公钥（PEM）' },
  'chatSignIn.fingerprint': { en: 'SHA-256 fingerprint', zh: 'SHA-256 指纹' },
  'chatSignIn.actions': { en: 'Actions', zh: '操作' },
  'chatSignIn.removeAsk': {
    en: 'Remove this key? The chats that it has signed in must prove their identity again.',
    zh: '移除此公钥？经其登录的咨询须重新核验身份。',
  },
  'chatSignIn.outcomes': { en: 'Tokens since the nodes started', zh: '节点启动以来收到的令牌' },
  'chatSignIn.noTokens': { en: 'No token has arrived yet.', zh: '尚未收到令牌。' },
  'chatSignIn.outcome': { en: 'Outcome', zh: '结果' },
  'chatSignIn.count': { en: 'Tokens', zh: '次数' },
  'signInOutcome.signedIn': { en: 'Signed in', zh: '登录成功' },
  'signInOutcome.malformed': {
    en: 'Not a JWT. Check how the link is built.',
    zh: '不是 JWT。请检查链接的拼接方式。',
  },
  'signInOutcome.unknownIssuer': {
    en: 'No trusted key has this issuer. Compare iss with the list above.',
    zh: '签发方不受信任。请将 iss 与上表核对。',
  },
  'signInOutcome.badSignature': {
    en: 'Unsigned, forged, or signed with another key or algorithm.',
    zh: '未签名、系伪造，或使用了其他密钥或算法。',
  },
  'signInOutcome.wrongAudience': {
    en: 'Wrong audience. Compare aud with the one above.',
    zh: '受众不符。请将 aud 与上方的值核对。',
  },
  'signInOutcome.badClaims': {
    en: 'A claim is missing. sub and jti must be strings, iat and exp numbers.',
    zh: '缺少声明。sub 和 jti 须为字符串，iat 和 exp 须为数字。',
  },
  'signInOutcome.tooLong': {
    en: 'Valid for over 5 minutes. iat and exp are in seconds.',
    zh: '有效期超过 5 分钟。iat 和 exp 的单位是秒。',
  },
  'signInOutcome.expired': {
    en: 'Expired. Make the token when the patient taps, and check the clocks.',
    zh: '已过期。请在患者点击时才生成令牌，并检查时钟。',
  },
  'signInOutcome.early': { en: 'Not valid yet. Check the clocks.', zh: '尚未生效。请检查时钟。' },
  'signInOutcome.beforeStart': {
    en: 'Issued around a node’s start or a promotion. This passes by itself.',
    zh: '签发于节点启动或灾备切换前后，稍后自行恢复。',
  },
  'signInOutcome.replayed': {
    en: 'Used before. Each token needs a new jti.',
    zh: '已被使用。每个令牌须有新的 jti。',
  },
  'signInOutcome.unknownPatient': {
    en: 'Unknown patient. sub must be the HIS’s patient ID.',
    zh: '查无此患者。sub 须为 HIS 的患者编号。',
  },
  'signInOutcome.merged': {
    en: 'The record was merged. The application must use the remaining ID.',
    zh: '档案已合并。应用须改用合并后的患者编号。',
  },
  'signInOutcome.deceased': { en: 'The patient is recorded as deceased.', zh: '患者已登记为死亡。' },
  'signInOutcome.inReview': {
    en: 'A message about this patient awaits a decision in the HIS review list.',
    zh: '该患者有消息在 HIS 的“待核对消息”中等待处理。',
  },
  'signInOutcome.hisUnavailable': {
    en: 'The HIS has not answered. Check its interface.',
    zh: 'HIS 未应答。请检查接口。',
  },
  'signInOutcome.noRoom': {
    en: 'The chat was off or full, or the address had opened too many.',
    zh: '在线咨询已关闭或已满，或该地址发起的咨询过多。',
  },
  'audit.chatKeyTrusted': { en: 'Trusted a key for chat sign-in', zh: '信任在线咨询登录公钥' },
  'audit.chatKeyRemoved': { en: 'Removed a key for chat sign-in', zh: '移除在线咨询登录公钥' },
  'auditDetail.signInKey': { en: 'application: {value}', zh: '应用：{value}' },
  'alarm.business.publicListenerDown': {
    en: 'The public listener of node {node} is not running',
    zh: '节点 {node} 的公网服务未运行',
  },
  'alarm.business.publicListenerDown.next': {
    en: 'Patients cannot chat through this node. Restart the service “public” under Site → Status and nodes, and read its log.',
    zh: '患者无法通过该节点在线咨询。请在“站点 → 状态与节点”页重启 public 服务，并查看其日志。',
  },
  'audit.chatSettingsSaved': { en: 'Saved the web chat settings', zh: '保存在线咨询设置' },
  'auditDetail.chatOrigins': { en: 'allowed websites: {value}', zh: '允许的网站：{value}' },
  'auditDetail.chatRetentionDays': { en: 'kept for {value} days', zh: '保留 {value} 天' },
} satisfies TextTable;

declare module '#web-admin/ui/messages.js' {
  interface Messages extends Readonly<typeof messages> {}
}
