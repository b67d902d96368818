import { defineHints, type TextTable } from '#cluster/base/text-table.js';

export const messages = {
  'about.syslogSnmp': {
    en: 'Report to the hospital’s log server and monitoring.',
    zh: '对接医院的日志服务器和监控平台。',
  },
  'nav.syslogSnmp': { en: 'Syslog and SNMP', zh: 'Syslog 与 SNMP' },
  'syslogSnmp.syslog': { en: 'Syslog over TLS', zh: 'Syslog 日志外发（TLS）' },
  'syslogSnmp.syslog.edit': { en: 'Set the syslog server', zh: '设置日志服务器' },
  'syslogSnmp.syslog.help': {
    en: 'Sends audit events, alarms and system faults, without patient data.',
    zh: '发送审计事件、告警和系统故障，不含患者数据。',
  },
  'syslogSnmp.snmp': { en: 'SNMPv3 monitoring', zh: 'SNMPv3 监控' },
  'syslogSnmp.snmp.edit': { en: 'Set the SNMP user', zh: '设置 SNMP 用户' },
  'syslogSnmp.snmp.help': {
    en: 'Read-only: alarms, calls, CPU, memory, disks and interfaces. On each machine, also open UDP port 161 to your monitoring system.',
    zh: '只读：告警、通话数、CPU、内存、磁盘和网络接口。还需在每台主机上向网管系统放行 UDP 161 端口。',
  },
  'syslogSnmp.snmp.summary': {
    en: 'User {user}, with {authProtocol} and AES-128',
    zh: '用户 {user}，使用 {authProtocol} 和 AES-128',
  },
  'syslogSnmp.firewall': { en: 'Firewall openings', zh: '防火墙放行规则' },
  'syslogSnmp.off': { en: 'Off', zh: '未启用' },
  'syslogSnmp.stop': { en: 'Turn off', zh: '停用' },
  'syslogSnmp.stopSure': {
    en: 'Turn this off on all machines? A second person must approve it.',
    zh: '确定在所有主机上停用？此操作需要另一人审批。',
  },
  'syslogSnmp.unmanaged': {
    en: 'Not available in the demo, or on a site that was installed by hand.',
    zh: '演示环境和手动安装的站点不支持此功能。',
  },
  'syslogSnmp.testAndSave': { en: 'Test and save', zh: '测试并保存' },
  'syslogSnmp.host': { en: 'Server address', zh: '服务器地址' },
  'syslogSnmp.port': { en: 'TLS port', zh: 'TLS 端口' },
  'syslogSnmp.ca': { en: 'CA certificate', zh: 'CA 证书' },
  'syslogSnmp.caHelp': {
    en: 'The root CA of the server, or its self-signed certificate, in PEM. Leave it empty for a public CA.',
    zh: '服务器的根 CA 证书或自签名证书（PEM 格式）。由公共 CA 签发时留空。',
  },
  'syslogSnmp.user': { en: 'User name', zh: '用户名' },
  'syslogSnmp.authProtocol': { en: 'Authentication protocol', zh: '认证协议' },
  'syslogSnmp.authPassword': { en: 'Authentication password', zh: '认证密码' },
  'syslogSnmp.privacyPassword': { en: 'Privacy password (AES-128)', zh: '加密密码（AES-128）' },
  'alarm.syslogFailing': {
    en: 'Node {node} cannot send its logs to the syslog server',
    zh: '节点 {node} 无法向日志服务器发送日志',
  },
  'alarm.syslogFailing.next': {
    en: 'Check the server, its certificate and the network. The node sends the missed events once the server answers.',
    zh: '请检查日志服务器及其证书和网络。恢复后节点会自动补发。',
  },
  'approvalAction.changeSyslogSnmp': {
    en: 'Report to a monitoring system: {subject}',
    zh: '接入日志或网管系统（{subject}）',
  },
  'approvalAction.stopSyslogSnmp': { en: 'Turn off {subject}', zh: '停用 {subject}' },
  'audit.syslogSnmpChanged': { en: 'Set up syslog or SNMP', zh: '设置 Syslog 或 SNMP' },
  'audit.syslogSnmpStopped': { en: 'Turned off syslog or SNMP', zh: '停用 Syslog 或 SNMP' },
} satisfies TextTable;

export const hints = defineHints('syslogSnmp', {
  host: {
    en: 'Enter the host name or IPv4 address of the syslog server, without a port.',
    zh: '请填写日志服务器的主机名或 IPv4 地址，不含端口。',
  },
  port: {
    en: 'Enter the TLS port of the syslog server, usually 6514.',
    zh: '请填写日志服务器的 TLS 端口，通常为 6514。',
  },
  caCertificate: {
    en: 'Paste the whole CA certificate in PEM, including its BEGIN and END lines.',
    zh: '请粘贴完整的 PEM 格式 CA 证书，包括 BEGIN 和 END 行。',
  },
  wrongName: {
    en: 'Enter a name or address that the certificate of the syslog server contains.',
    zh: '请填写日志服务器证书中包含的主机名或地址。',
  },
  noTls: {
    en: 'Use a port that accepts TLS 1.2 or later without a client certificate.',
    zh: '请使用支持 TLS 1.2 及以上、且不要求客户端证书的端口。',
  },
  untrusted: {
    en: 'The server’s certificate could not be verified. Paste its root CA, and check that no certificate has expired.',
    zh: '无法验证日志服务器的证书。请粘贴其根 CA 证书，并确认各证书均未过期。',
  },
  unreachable: {
    en: 'Check the address, the port and the firewall, and that the server accepts syslog over TLS.',
    zh: '请检查地址、端口和防火墙，并确认服务器已启用 TLS 方式的 Syslog。',
  },
  user: {
    en: 'Enter up to 32 letters, digits, dots, hyphens or underscores, starting with a letter.',
    zh: '请填写以字母开头的用户名，最多 32 个字母、数字、点、连字符或下划线。',
  },
  authProtocol: {
    en: 'Choose SHA-256, or SHA if your monitoring system has nothing newer.',
    zh: '请选择 SHA-256；网管系统不支持时选择 SHA。',
  },
  password: {
    en: 'Enter 8 to 64 ASCII characters, without spaces, quotation marks, number signs or backslashes.',
    zh: '请填写 8 至 64 个 ASCII 字符，不能含空格、双引号、井号或反斜杠。',
  },
  noAgent: {
    en: 'Install the package snmpd on your own Debian. Replace an appliance from an older image with one from the current image.',
    zh: '自备的 Debian 请先安装 snmpd 软件包；由旧镜像安装的一体机，请用当前镜像安装的主机更换。',
  },
});

declare module '#web-admin/ui/messages.js' {
  interface Messages extends Readonly<typeof messages> {}
}
