/** Texts for the host name, the certificates and the hospital login. */
import type { TextTable } from '#cluster/base/text-table.js';

export const messages = {
  'nav.certificates': { en: 'Host name and certificates', zh: '主机名和证书' },
  'nav.signIn': { en: 'Hospital login', zh: '医院账号登录' },
  'siteSettings.unmanaged': {
    en: 'This site was not set up with the wizard, so these settings are in its files.',
    zh: '本站点不是通过安装向导创建的，这些设置须在配置文件中修改。',
  },
  'siteSettings.waiting': {
    en: 'Saved, but not yet in effect on machine {host}. A machine that is off follows when it starts.',
    zh: '已保存，但尚未在机器 {host} 上生效。已关机的机器会在启动后自动同步。',
  },
  'siteSettings.failed': {
    en: 'Machine {host} could not apply the change, and tries again every minute.',
    zh: '机器 {host} 未能应用此变更，将每分钟重试一次。',
  },
  'siteSettings.save': { en: 'Test and apply', zh: '测试并应用' },
  'siteSettings.notSet': { en: 'Not set', zh: '未设置' },
  'siteSettings.addFile': { en: 'Add a file', zh: '添加文件' },
  'certificates.help': {
    en: 'Each change is tested first, and needs a second person. The panel or web chat then restarts; calls continue.',
    zh: '每项变更都会先经过测试，并须另一人批准。随后管理面板或在线咨询会重启，通话不受影响。',
  },
  'certificates.hostName': { en: 'Host name', zh: '主机名' },
  'certificates.changeHostName': { en: 'Change the host name', zh: '更改主机名' },
  'certificates.hostNameHelp': {
    en: 'Create the name in DNS first. A passkey works only at the name where it was added, so keep the former name in DNS.',
    zh: '请先在 DNS 中创建该域名。通行密钥只能在添加时所用的域名下使用，因此请保留原域名。',
  },
  'certificates.request': { en: 'Create a request', zh: '生成证书申请' },
  'certificates.requestHelp': {
    en: 'Give the downloaded file to your certificate authority. The private key stays on the nodes.',
    zh: '请将下载的文件交给证书颁发机构。私钥只保存在节点上。',
  },
  'certificates.names': { en: 'DNS names', zh: '域名' },
  'certificates.hasAddresses': {
    en: 'Include the service addresses (phones need them; a public authority refuses them)',
    zh: '包含虚拟IP（话机需要；公共 CA 不接受）',
  },
  'certificates.use': { en: 'Used for', zh: '用途' },
  'certificates.use.panelCertificate': { en: 'Panel', zh: '管理面板' },
  'certificates.use.sipCertificate': { en: 'SIP over TLS', zh: 'SIP 加密' },
  'certificates.use.chatCertificate': { en: 'Web chat', zh: '在线咨询' },
  'certificates.use.carrierCas': { en: "Carriers' private CAs", zh: '运营商私有 CA' },
  'certificates.certificate': { en: 'Certificate', zh: '证书' },
  'certificates.summary': {
    en: '{names}, issued by {issuer}, valid until {time}',
    zh: '{names}，由 {issuer} 签发，有效期至 {time}',
  },
  'certificates.selfSigned': { en: 'Self-signed', zh: '自签名' },
  'certificates.upload': { en: 'Upload', zh: '上传证书' },
  'certificates.pemHelp': {
    en: 'Add or paste the certificate and those of its authorities, in any order. Add the private key only if the request was made elsewhere.',
    zh: '请添加或粘贴证书及各级 CA 证书，顺序不限。仅当证书申请不是在此生成时，才需要添加私钥。',
  },
  'certificates.casHelp': {
    en: 'Add the root certificates of all carriers that use a private CA. They replace the present list.',
    zh: '请添加所有使用私有 CA 的运营商的根证书，它们将替换现有列表。',
  },
  'certificates.removeHelp': {
    en: 'Browsers, phones and trunks that rely on it will warn or fail to connect.',
    zh: '依赖该证书的浏览器、话机和中继将出现警告或无法连接。',
  },
  'signIn.help': {
    en: 'Each change is tested first, and needs a second person. The panel then restarts. Local accounts always keep working.',
    zh: '每项变更都会先经过测试，并须另一人批准，随后管理面板会重启。本地账号始终可以登录。',
  },
  'signIn.configure': { en: 'Configure', zh: '配置' },
  'signIn.turnOff': { en: 'Turn off', zh: '关闭此方式' },
  'signIn.turnOffHelp': {
    en: 'Its users can no longer log in. Their open sessions last up to 12 hours.',
    zh: '其用户将无法再登录，已登录的会话最长保留 12 小时。',
  },
  'signIn.servers': { en: 'Servers', zh: '服务器' },
  'signIn.ca': {
    en: 'CA certificate (not needed for a public authority)',
    zh: 'CA 证书（公共 CA 无需填写）',
  },
  'signIn.readerDn': { en: 'DN of the reader account', zh: '查询账号 DN' },
  'signIn.readerPassword': { en: 'Password of the reader account', zh: '查询账号密码' },
  'signIn.userBaseDn': { en: 'Base DN of the users', zh: '用户基准 DN' },
  'signIn.nameAttribute': { en: 'Login name attribute', zh: '登录名属性' },
  'signIn.displayNameAttribute': { en: 'Full name attribute', zh: '姓名属性' },
  'signIn.memberAttribute': { en: 'Group member attribute', zh: '组成员属性' },
  'signIn.testUser': { en: "A member's login name, for the test", zh: '用于测试的组成员登录名' },
  'signIn.issuer': { en: 'Issuer', zh: '颁发者地址' },
  'signIn.redirect': {
    en: 'Register {url} as the redirect URI.',
    zh: '请在提供方将 {url} 登记为重定向 URI。',
  },
  'signIn.clientId': { en: 'Client ID', zh: '客户端 ID' },
  'signIn.clientSecret': { en: 'Client secret', zh: '客户端密钥' },
  'signIn.scope': { en: 'Scopes', zh: '授权范围' },
  'signIn.nameClaim': { en: 'Login name claim', zh: '登录名声明' },
  'signIn.groupsClaim': { en: 'Groups claim', zh: '组声明' },
  'signIn.nameZh': { en: 'Login button in Chinese', zh: '登录按钮中文名称' },
  'signIn.nameEn': { en: 'Login button in English', zh: '登录按钮英文名称' },
  'signIn.names': { en: 'Login button', zh: '登录按钮名称' },
  'signIn.caFingerprints': { en: 'SHA-256 of the CA certificates', zh: 'CA 证书的 SHA-256 指纹' },
  'signIn.group': { en: 'Group', zh: '组' },
  'signIn.groupDn': { en: 'DN of the group', zh: '组 DN' },
  'signIn.roles': { en: 'Roles', zh: '角色' },
  'signIn.departments': { en: 'Departments', zh: '科室' },
  'signIn.addGroup': { en: 'Add a group', zh: '添加组' },
  'approvalAction.changeHostName': { en: 'Change the host name to {subject}', zh: '将主机名改为 {subject}' },
  'approvalAction.installCertificate': { en: 'Install a certificate: {subject}', zh: '安装证书：{subject}' },
  'approvalAction.removeCertificate': { en: 'Remove a certificate: {subject}', zh: '移除证书：{subject}' },
  'approvalAction.changeSignIn': { en: 'Let staff log in with {subject}', zh: '设置医院账号登录：{subject}' },
  'approvalAction.removeSignIn': { en: 'Turn off the login with {subject}', zh: '关闭 {subject} 登录' },
  'audit.hostNameChanged': { en: 'Changed the host name', zh: '更改主机名' },
  'audit.tlsCertificateRequested': { en: 'Created a certificate request', zh: '生成证书申请' },
  'audit.tlsCertificateInstalled': { en: 'Installed a certificate', zh: '安装证书' },
  'audit.tlsCertificateRemoved': { en: 'Removed a certificate', zh: '移除证书' },
  'audit.signInChanged': { en: 'Changed the hospital login', zh: '更改医院账号登录设置' },
  'audit.signInRemoved': { en: 'Turned off a hospital login', zh: '关闭医院账号登录' },
  'auditDetail.siteSetting': { en: 'Setting: {value}', zh: '设置内容：{value}' },
} satisfies TextTable;

declare module '#web-admin/ui/messages.js' {
  interface Messages extends Readonly<typeof messages> {}
}
