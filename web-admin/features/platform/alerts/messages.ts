/** Texts for alerts, their channels and their messages. */
import { defineHints, type TextTable } from '#cluster/base/text-table.js';

export const messages = {
  'approvalAction.lastAlertChannel': {
    en: 'Stop sending alarms to {subject}, the last alert channel',
    zh: '停止向最后一个告警渠道“{subject}”发送告警',
  },
  'nav.alerts': { en: 'Alerts', zh: '告警通知' },
  'alerts.help': {
    en: 'A critical alarm is recorded and sent after 10 s, a warning after 30 s. It is cleared once it has been absent for 30 s. Messages contain no patient data.',
    zh: '严重告警持续 10 秒、一般告警持续 30 秒后记入历史并发送通知；消失 30 秒后发送恢复通知。通知不含患者信息。',
  },
  'alerts.history': { en: 'History', zh: '告警历史' },
  'alerts.none': { en: 'No alerts match', zh: '没有符合条件的告警' },
  'alerts.search': { en: 'Alarm text, user or note', zh: '告警内容、确认人或备注' },
  'alerts.severity': { en: 'Severity', zh: '级别' },
  'alerts.alarm': { en: 'Alarm', zh: '告警' },
  'alerts.raised': { en: 'Raised', zh: '发生时间' },
  'alerts.cleared': { en: 'Cleared', zh: '恢复时间' },
  'alerts.open': { en: 'Active', zh: '未恢复' },
  'alerts.delivery': { en: 'Delivery', zh: '通知' },
  'alerts.notSent': { en: 'Not sent', zh: '未发送' },
  'alerts.sent': { en: 'sent', zh: '已发送' },
  'alerts.partlySent': { en: 'some recipients refused', zh: '部分收件人被拒收' },
  'alerts.failed': { en: '{count} failed attempts', zh: '失败 {count} 次' },
  'alerts.acknowledgement': { en: 'Acknowledgement', zh: '确认' },
  'alerts.acknowledge': { en: 'Acknowledge', zh: '确认告警' },
  'alerts.acknowledged': { en: 'Acknowledged by {by} at {time}', zh: '{by} 已于 {time} 确认' },
  'alerts.note': { en: 'Note (optional)', zh: '备注（可选）' },
  'alerts.noteHelp': {
    en: 'All staff can read the note. Do not enter patient data.',
    zh: '所有工作人员均可看到备注，请勿填写患者信息。',
  },

  'channels.title': { en: 'Channels', zh: '通知渠道' },
  'channels.none': {
    en: 'No channels yet: alarms appear only in this panel.',
    zh: '尚未配置通知渠道，告警只在本面板中显示。',
  },
  'channels.add': { en: 'Add channel', zh: '新增渠道' },
  'channels.edit': { en: 'Edit', zh: '编辑' },
  'channels.delete': { en: 'Delete', zh: '删除' },
  'channels.deleteSure': {
    en: 'Delete this channel? Its unsent messages will not be sent.',
    zh: '删除该渠道？尚未发出的通知将不再发送。',
  },
  'channels.test': { en: 'Send test', zh: '发送测试' },
  'channels.testResult': {
    en: '{channel}, from node {node}: {result}',
    zh: '{channel}，从节点 {node} 发送：{result}',
  },
  'channels.testPassed': { en: 'Accepted by the receiver.', zh: '对方已接收。' },
  'channels.name': { en: 'Name', zh: '名称' },
  'channels.kind': { en: 'Type', zh: '类型' },
  'channels.destination': { en: 'Destination', zh: '接收方' },
  'channels.state': { en: 'Status', zh: '状态' },
  'channels.actions': { en: 'Actions', zh: '操作' },
  'channels.language': { en: 'Message language', zh: '通知语言' },
  'channels.severity': { en: 'Send', zh: '发送范围' },
  'channels.severity.critical': { en: 'Critical only', zh: '仅严重告警' },
  'channels.severity.warning': { en: 'All alarms', zh: '全部告警' },
  'channels.isEnabled': { en: 'Enabled', zh: '启用' },
  'channels.disabled': { en: 'Disabled', zh: '已停用' },
  'channels.idle': { en: 'No recent messages', zh: '近期无通知' },
  'channels.lastSent': { en: 'Last sent {time}', zh: '最近发送：{time}' },
  'channels.pending': { en: '{count} unsent', zh: '{count} 条待发送' },
  'channels.host': { en: 'Mail server', zh: '邮件服务器' },
  'channels.port': { en: 'Port', zh: '端口' },
  'channels.security': { en: 'Encryption', zh: '加密方式' },
  'channels.noEncryption': { en: 'None', zh: '不加密' },
  'channels.username': { en: 'User name (optional)', zh: '用户名（可选）' },
  'channels.password': { en: 'Password', zh: '密码' },
  'channels.from': { en: 'Sender', zh: '发件人' },
  'channels.to': { en: 'Recipients', zh: '收件人' },
  'channels.url': { en: 'Webhook URL', zh: 'Webhook 地址' },
  'channels.secret': { en: 'Signing secret', zh: '签名密钥' },
  'channels.caCertificate': {
    en: 'CA certificate (optional, for a private CA)',
    zh: 'CA 证书（可选，用于院内自签证书）',
  },
  'channels.kept': { en: 'Leave it empty to keep the saved value.', zh: '留空则沿用已保存的值。' },
  'channels.untested': {
    en: 'This type has not been tested against the live service. After saving, send a test and check that it arrives.',
    zh: '该类型尚未在真实服务上验证。保存后请发送测试，并确认群内收到消息。',
  },

  'channelKind.email': { en: 'E-mail', zh: '邮件' },
  'channelKind.webhook': { en: 'Webhook', zh: 'Webhook' },
  'channelKind.wecom': { en: 'WeCom', zh: '企业微信' },
  'channelKind.sms': { en: 'SMS', zh: '短信' },
  'channels.smsHelp': {
    en: 'Uses the gateway of Settings → SMS. The message holds only the title of the alert.',
    zh: '使用“设置 → 短信”页的网关。短信只包含告警标题。',
  },
  'channelKind.dingtalk': { en: 'DingTalk', zh: '钉钉' },

  'alertProblem.connection': {
    en: 'Cannot connect. Check the address, port, DNS and firewall.',
    zh: '无法连接。请检查地址、端口、DNS 和防火墙。',
  },
  'alertProblem.timeout': {
    en: 'No answer in time. Check the port, encryption and firewall.',
    zh: '对方未及时响应。请检查端口、加密方式和防火墙。',
  },
  'alertProblem.tls': {
    en: 'TLS failed. Check the encryption, host name and CA certificate.',
    zh: 'TLS 连接失败。请检查加密方式、主机名和 CA 证书。',
  },
  'alertProblem.login': {
    en: 'The login was refused. Check the user name and password.',
    zh: '登录被拒绝。请检查用户名和密码。',
  },
  'alertProblem.rejected': {
    en: 'The message was refused. Check the recipients, URL or signing secret.',
    zh: '对方拒收。请检查收件人、Webhook 地址或签名密钥。',
  },
  'alertProblem.template': {
    en: 'The SMS provider has no template for alerts. See SMS → Templates to approve.',
    zh: '短信服务商没有用于告警的模板，详见“短信 → 模板报备”。',
  },
  'alertProblem.keyword': {
    en: 'The robot accepts only messages with its keyword. In DingTalk, switch it to signing, and enter its secret here.',
    zh: '机器人只接收含有自定义关键词的消息。请在钉钉中改用“加签”，并在此填写密钥。',
  },
  'alertProblem.source': {
    en: 'The robot does not accept this site’s public IP address. Add the address of every node in DingTalk.',
    zh: '机器人不接受本站点的公网 IP 地址。请在钉钉中添加各节点的出口地址。',
  },
  'alertProblem.signature': {
    en: 'The robot has refused the signature. Check the signing secret, and the clocks of the nodes.',
    zh: '机器人拒绝了签名。请检查签名密钥和各节点的时钟。',
  },
  'alertProblem.rate': {
    en: 'The robot has had too many messages. It accepts 20 a minute.',
    zh: '机器人收到的消息过多，每分钟最多接收 20 条。',
  },
  'alertProblem.partial': {
    en: 'The mail server refused some recipients. Correct their addresses.',
    zh: '部分收件人被邮件服务器拒收，请更正这些地址。',
  },
  'alertProblem.secret': {
    en: 'The settings cannot be decrypted. Check the node’s site data key, or enter them again.',
    zh: '无法解密渠道配置。请检查该节点的站点数据密钥，或重新填写配置。',
  },
  'alertProblem.node': {
    en: 'The node could not run the test. See Nodes.',
    zh: '该节点无法执行测试。请查看“站点 → 状态与节点”页。',
  },

  'alertEvent.critical': { en: 'Critical', zh: '严重' },
  'alertEvent.warning': { en: 'Warning', zh: '一般' },
  'alertEvent.cleared': { en: 'Cleared', zh: '已恢复' },
  'alertEvent.test': { en: 'Test', zh: '测试' },
  'alertMessage.raised': { en: 'Raised: ', zh: '发生时间：' },
  'alertMessage.cleared': { en: 'Cleared: ', zh: '恢复时间：' },
  'alertMessage.next': { en: 'Next action: ', zh: '处理建议：' },
  'alertMessage.node': { en: 'Sent by node: ', zh: '发送节点：' },

  'channels.sendsApprovals': { en: 'Also announce requests for approval', zh: '同时提醒待审批的申请' },
  'channels.department': { en: "Only a department's tickets", zh: '仅通知某科室的工单' },
  'channels.departmentHelp': {
    en: 'The channel then gets no alarms, only the new and the overdue tickets of this department, without patient data.',
    zh: '选择科室后，该渠道只接收此科室的新工单和超时工单提醒（不含患者信息），不再接收其他告警。',
  },
  'channels.ticketsOf': { en: 'Tickets of {department}', zh: '{department}的工单' },
  'alertEvent.ticket': { en: 'Ticket', zh: '工单' },
  'alertEvent.approval': { en: 'Approval', zh: '待审批' },
  'alarm.approvalWaiting': {
    en: '{requester} is waiting for a second person: {approvalCategory}',
    zh: '{requester} 的申请等待审批：{approvalCategory}',
  },
  'alarm.approvalWaiting.next': {
    en: 'Read the request and its reason under Approvals. Who can decide: {approverRoles}.',
    zh: '请到“审批”页查看申请内容和理由。可审批的角色：{approverRoles}。',
  },
  'alarm.alertTest': { en: 'Test message from node {node}', zh: '来自节点 {node} 的测试通知' },
  'alarm.alertTest.next': { en: 'No action is needed.', zh: '无需处理。' },
  'alarm.alertDeliveryFailing': {
    en: 'Alerts cannot be delivered to the channel “{channel}”',
    zh: '告警通知无法发送到渠道“{channel}”',
  },
  'alarm.alertDeliveryFailing.next': {
    en: 'Delivery is retried automatically. See the cause under Alerts > Channels, correct it and send a test.',
    zh: '系统会自动重试。请在“告警通知 > 通知渠道”查看原因，修正后发送测试。',
  },

  'audit.alertAcknowledged': { en: 'Acknowledged an alert', zh: '确认告警' },
  'audit.alertChannelSaved': { en: 'Saved an alert channel', zh: '保存通知渠道' },
  'audit.alertChannelDeleted': { en: 'Deleted an alert channel', zh: '删除通知渠道' },
  'audit.alertChannelTested': { en: 'Tested an alert channel', zh: '测试通知渠道' },
  'auditDetail.channelType': { en: 'Type: {value}', zh: '类型：{value}' },
  'auditDetail.destination': { en: 'Destination: {value}', zh: '接收方：{value}' },
  'auditDetail.minimumSeverity': { en: 'Lowest severity: {value}', zh: '最低级别：{value}' },

  'todo.alarms': { en: 'Alarms to acknowledge', zh: '待确认的告警' },
} satisfies TextTable;

export const hints = defineHints('alertsApi', {
  mobileNumbers: { en: 'Enter 1 to 20 mobile numbers.', zh: '请填写 1 至 20 个手机号码。' },
  severity: { en: 'Choose critical or warning.', zh: '请选择严重或一般。' },
  channelName: { en: 'Enter a name for the channel.', zh: '请填写渠道名称。' },
  channelType: { en: 'Choose a channel type.', zh: '请选择渠道类型。' },
  channelLanguage: { en: 'Choose the language of the messages.', zh: '请选择通知语言。' },
  channelEnabled: { en: 'Choose whether the channel is enabled.', zh: '请选择是否启用该渠道。' },
  mailHost: {
    en: "Enter the mail server's host name or IP address, without a port.",
    zh: '请填写邮件服务器的主机名或 IP 地址，不含端口。',
  },
  mailPort: { en: "Enter the mail server's port, such as 587.", zh: '请填写邮件服务器端口，例如 587。' },
  mailEncryption: { en: 'Choose STARTTLS, TLS or no encryption.', zh: '请选择 STARTTLS、TLS 或不加密。' },
  mailUser: {
    en: 'Enter the user name for the mail server, or leave it empty.',
    zh: '请填写邮件服务器的用户名，或留空。',
  },
  mailSender: { en: "Enter the sender's e-mail address.", zh: '请填写发件人邮箱地址。' },
  mailPassword: {
    en: 'Enter the password for this mail server and user name.',
    zh: '请填写该邮件服务器和用户名对应的密码。',
  },
  webhookUrl: {
    en: 'Enter an address that starts with https:// or http://, without a user name.',
    zh: '请填写以 https:// 或 http:// 开头的地址，不含用户名。',
  },
  webhookSecret: {
    en: 'Enter a signing secret of at least 16 characters, the same as at the receiver.',
    zh: '请填写至少 16 个字符的签名密钥，须与接收方一致。',
  },
  loginNeedsTls: {
    en: 'Choose STARTTLS or TLS to log in, or remove the user name.',
    zh: '登录须使用 STARTTLS 或 TLS；如无需登录，请清除用户名。',
  },
  searchText: { en: 'Enter up to 100 characters to search for.', zh: '搜索内容最多 100 个字符。' },
  note200: { en: 'Enter a note of up to 200 characters.', zh: '备注最多 200 个字符。' },
});

declare module '#web-admin/ui/messages.js' {
  interface Messages extends Readonly<typeof messages> {}
}
