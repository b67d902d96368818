/** Texts for the setup wizard. */
import type { TextTable } from '#cluster/base/text-table.js';

export const messages = {
  'setup.title': { en: 'Set up Wardline', zh: 'Wardline 安装向导' },
  'setup.labOnly': {
    en: 'This package is for a lab only: {reasons}.',
    zh: '此软件包仅供实验环境使用：{reasons}。',
  },
  'setup.step.network': { en: 'Network', zh: '网络' },
  'setup.step.departments': { en: 'Departments', zh: '科室' },
  'setup.step.trunk': { en: 'Trunk', zh: '中继' },
  'setup.step.administrator': { en: 'Administrator', zh: '管理员' },
  'setup.step.keys': { en: 'Keys', zh: '密钥' },
  'setup.hint.network': {
    en: "This machine becomes the first node and can serve calls alone. The wizard does not change the machine's own IP address.",
    zh: '本机将成为第一个节点，可独立处理呼叫。向导不会修改本机的 IP 地址。',
  },
  'setup.hint.departments': {
    en: 'Enter the numbers that reach each department, such as 120 or +861065129000. At least one department must take emergency calls.',
    zh: '请填写各科室的呼入号码，如 120 或 +861065129000。至少须有一个急救科室。',
  },
  'setup.hint.trunk': {
    en: 'Leave the carrier empty to add trunks in the panel later.',
    zh: '运营商地址可留空，稍后在管理面板中添加中继。',
  },
  'setup.hint.administrator': {
    en: 'This account creates the others. It enrols in two-factor authentication at its first login. Leave it empty if you will restore a backup.',
    zh: '此账号用于创建其他账号，首次登录时需绑定双因素认证。如需从备份恢复，请留空。',
  },
  'setup.hint.keys': {
    en: 'Calls are recorded only after two custodians have created the recording keys. Leave this empty if the keys will be on an HSM or a separate vault host.',
    zh: '两名密钥保管人生成录音密钥后才会开始录音。如密钥将存放在 HSM 或独立的密钥库主机上，请留空。',
  },
  'setup.address': { en: "This machine's IP address", zh: '本机 IP 地址' },
  'setup.subnet': { en: 'Subnet', zh: '子网' },
  'setup.gateway': { en: 'Gateway', zh: '网关' },
  'setup.serviceAddress': { en: 'Service address (VIP)', zh: '虚拟IP' },
  'setup.serviceAddressHint': {
    en: "An unused address, for phones, carriers and browsers. If empty, the machine's own address is used until a partner joins.",
    zh: '供话机、运营商和浏览器访问的未占用地址。留空则在对端节点加入前使用本机地址。',
  },
  'setup.publicAddress': { en: 'Public address, if behind NAT', zh: '公网地址（位于 NAT 之后时填写）' },
  'setup.phoneNetworks': {
    en: "The phones' networks, such as 10.20.0.0/22",
    zh: '话机网段（如 10.20.0.0/22）',
  },
  'setup.phoneNetworksHint': {
    en: "A phone elsewhere rings but cannot be heard. Include the DR site's phones, and for phones behind NAT the router's outside address. If empty: the subnets of the nodes.",
    zh: '其他网段的话机能振铃，但对方听不到声音。请包含灾备站点的话机；话机位于 NAT 之后时，请填写路由器的外侧地址。留空则为节点所在的子网。',
  },
  'setup.hostName': { en: 'DNS name of the panel (optional)', zh: '管理面板域名（可选）' },
  'setup.timeServer': { en: 'Time server (optional)', zh: '时间服务器（可选）' },
  'setup.timeZone': { en: 'Time zone', zh: '时区' },
  'setup.countryCode': { en: 'Country code', zh: '国家代码' },
  'setup.areaCode': { en: 'Area code, such as 10', zh: '区号（不含 0，如 10）' },
  'setup.departmentId': { en: 'ID', zh: '编号' },
  'setup.nameZh': { en: 'Chinese name', zh: '中文名称' },
  'setup.nameEn': { en: 'English name', zh: '英文名称' },
  'setup.numbers': { en: 'Numbers', zh: '号码' },
  'setup.isRecorded': { en: 'Record all calls', zh: '全程录音' },
  'setup.addDepartment': { en: 'Add a department', zh: '添加科室' },
  'setup.removeDepartment': { en: 'Remove', zh: '删除' },
  'setup.trunkHost': { en: "The carrier's IP address or host name", zh: '运营商 IP 地址或域名' },
  'setup.trunkSources': {
    en: 'Addresses from which it sends, if they differ',
    zh: '运营商来源地址（与上项不同时填写）',
  },
  'setup.trunkMedia': {
    en: 'Addresses from which it sends audio, if they differ',
    zh: '运营商媒体地址（与来源地址不同时填写）',
  },
  'setup.externalNumber': {
    en: 'An unanswered emergency call can also ring an external number, such as a duty phone. That is off, so your tests will not dial 120. Before going live, enter or decline it in the panel under Phones → Networks and policy.',
    zh: '急救来电无人接听时，可同时呼叫一个外部号码（如值班手机）。该功能默认关闭，测试时不会拨出 120。上线前，请在管理面板的“话机 → 网络与策略”中填写该号码，或确认不使用。',
  },
  'setup.trunkPort': { en: 'Port', zh: '端口' },
  'setup.trunkTransport': { en: 'Transport', zh: '传输协议' },
  'setup.callerId': { en: 'Caller ID, such as +861065129000', zh: '主叫号码（如 +861065129000）' },
  'setup.callsMax': { en: 'Channels', zh: '并发通道数' },
  'setup.trunkUser': { en: 'User name, if the trunk registers', zh: '注册用户名（注册型中继填写）' },
  'setup.trunkPassword': { en: 'Trunk password', zh: '注册密码' },
  'setup.name': { en: 'Username', zh: '用户名' },
  'setup.displayName': { en: 'Display name', zh: '显示名称' },
  'setup.password': { en: 'Password (at least 12 characters)', zh: '密码（至少 12 位）' },
  'setup.custodian': { en: 'Key custodian {number}', zh: '密钥保管人 {number}' },
  'setup.pin': { en: 'Token PIN (at least 8 characters)', zh: '令牌 PIN（至少 8 位）' },
  'setup.repeat': { en: 'Repeat it', zh: '再次输入' },
  'setup.differs': { en: 'The two entries differ.', zh: '两次输入不一致。' },
  'setup.isPinStored': {
    en: 'Store the PIN on this machine. Playback then works after a restart, but a copy of the disk decrypts all recordings.',
    zh: '将 PIN 保存在本机。重启后可直接回放，但获得磁盘副本即可解密全部录音。',
  },
  'setup.back': { en: 'Back', zh: '上一步' },
  'setup.next': { en: 'Next', zh: '下一步' },
  'setup.install': { en: 'Install and place a test call', zh: '安装并进行测试呼叫' },
  'setup.installing': {
    en: 'Installing. This takes about a minute, and the console shows the result too.',
    zh: '正在安装，约需一分钟。控制台也会显示结果。',
  },
  'setup.result.services': { en: 'Start the services', zh: '启动服务' },
  'setup.result.keys': { en: 'Key ceremony', zh: '密钥仪式' },
  'setup.result.administrator': { en: 'Create the first administrator', zh: '创建首个管理员' },
  'setup.result.testCall': { en: 'Test call through this node', zh: '本节点测试呼叫' },
  'setup.result.trunkCall': { en: 'Test call through the carrier', zh: '经运营商的测试呼叫' },
  'setup.joinKey': { en: 'Join key', zh: '加入密钥' },
  'setup.joinKeyHint': {
    en: 'Write it down, and never enter it in the panel. Every machine that joins the site asks for it at its console.',
    zh: '请妥善记录，切勿在管理面板中输入。每台加入站点的主机都会在控制台要求输入此密钥。',
  },
  'setup.firstCode': {
    en: 'Create the first account in the panel with this one-time code',
    zh: '请在管理面板中用此一次性代码创建首个账号',
  },
  'setup.ceremony': {
    en: 'Ceremony record: print it, sign it, and keep it apart from the PIN',
    zh: '密钥仪式记录：请打印、签字，并与 PIN 分开保管',
  },
  'setup.openPanel': { en: 'Open the panel and add phones', zh: '打开管理面板并添加话机' },

  'setup.founders': { en: 'Codes for the second and third founder', zh: '第二、第三位初始管理员的代码' },
  'setup.foundersHint': {
    en: 'Give each code to a different person, who enters it on the login page within 72 hours. The second founder is required, and the third is recommended.',
    zh: '请把两个代码分别交给两个人，由其在 72 小时内于登录页输入。第二位必须有，第三位建议有。',
  },
  'setup.foundersLater': {
    en: 'Once the first account exists, run “wardline account founders” at this machine’s console.',
    zh: '创建首个账号后，请在本机控制台运行 wardline account founders。',
  },
} satisfies TextTable;

declare module '#web-admin/ui/messages.js' {
  interface Messages extends Readonly<typeof messages> {}
}
