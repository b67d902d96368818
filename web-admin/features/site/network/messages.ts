/** Texts for the Network page. */
import { defineHints, type TextTable } from '#cluster/base/text-table.js';

export const messages = {
  'about.network': { en: 'Firewall, DNS and time servers.', zh: '防火墙、DNS 和时间服务器。' },
  'nav.network': { en: 'Network', zh: '网络' },
  'network.machine': { en: 'Machine {host}', zh: '机器 {host}' },
  'network.edit': { en: 'Change the settings', zh: '修改设置' },
  'network.editTitle': { en: 'Network of machine {host}', zh: '机器 {host} 的网络' },
  'network.apply': { en: 'Apply', zh: '应用' },
  'network.help': {
    en: 'A change needs a second person. It is undone after three minutes unless you confirm it here.',
    zh: '变更须经另一人批准。应用后若三分钟内未在本页确认，将自动撤销。',
  },
  'network.ownDebian': {
    en: 'This machine is not a Wardline appliance, so its owner configures its interfaces and DNS. Time servers and firewall openings are set here.',
    zh: '该机器不是 Wardline 一体机，其接口和 DNS 由机器的管理方自行配置；时间服务器和防火墙放行规则在此设置。',
  },
  'network.draft': {
    en: 'You have requested a change. Once it is approved, open the form, which has kept your input, and apply it again.',
    zh: '您已提交变更申请。批准后请再次打开表单（已保留所填内容）并应用。',
  },
  'network.discardDraft': { en: 'Discard my input', zh: '清除所填内容' },
  'network.interfaces': { en: 'Interfaces', zh: '接口' },
  'network.service': { en: 'Service interface', zh: '业务接口' },
  'network.management': { en: 'Management interface', zh: '管理接口' },
  'network.hasService': {
    en: 'Configure the service interface here, instead of by DHCP or cloud-init',
    zh: '在此配置业务接口（不再使用 DHCP 或 cloud-init）',
  },
  'network.hasManagement': {
    en: 'Add a management interface for the panel and SSH',
    zh: '添加用于管理面板和 SSH 的管理接口',
  },
  'network.interruption': {
    en: 'Changing an interface disconnects the machine for some seconds and may restart its services. Drain the node first.',
    zh: '修改接口会使机器断网数秒，并可能重启其服务。请先对该节点暂停接入。',
  },
  'network.ports': { en: 'Ports', zh: '网口' },
  'network.portsHelp': { en: 'Two or more ports form a bond.', zh: '选择多个网口即组成链路聚合。' },
  'network.port': { en: 'Port', zh: '网口' },
  'network.macAddress': { en: 'MAC address', zh: 'MAC 地址' },
  'network.link': { en: 'Link', zh: '链路' },
  'network.linkUp': { en: 'Connected', zh: '已连接' },
  'network.linkDown': { en: 'No link', zh: '未连接' },
  'network.bondMode': { en: 'Bond mode', zh: '聚合模式' },
  'network.bondMode.active-backup': { en: 'Active-backup', zh: '主备' },
  'network.bondMode.802.3ad': { en: 'LACP (802.3ad)', zh: 'LACP（802.3ad）' },
  'network.vlan': { en: 'VLAN ID (optional)', zh: 'VLAN ID（可选）' },
  'network.address': { en: 'Address and prefix length', zh: '地址及前缀长度' },
  'network.addresses': { en: 'Current addresses', zh: '当前地址' },
  'network.gateway': { en: 'Gateway', zh: '网关' },
  'network.routes': {
    en: 'Networks to reach through this gateway (optional)',
    zh: '经此网关访问的网段（可选）',
  },
  'network.dnsServers': { en: 'DNS servers', zh: 'DNS 服务器' },
  'network.time': { en: 'Time', zh: '时间同步' },
  'network.timeServers': { en: 'Time servers (NTP)', zh: '时间服务器（NTP）' },
  'network.timeServersHelp': {
    en: 'They replace the server that was entered in the setup.',
    zh: '填写后将取代初始化时填写的时间服务器。',
  },
  'network.timeServersDefault': { en: 'As entered in the setup', zh: '沿用初始化时的设置' },
  'network.timeSource': { en: 'Server in use', zh: '正在使用的服务器' },
  'network.timeState': { en: 'State', zh: '状态' },
  'network.timeState.selected': { en: 'Synchronised', zh: '已同步' },
  'network.timeState.reachable': { en: 'Answers', zh: '有应答' },
  'network.timeState.unreachable': { en: 'No answer', zh: '无应答' },
  'network.noTimeSources': {
    en: "No time server is in use. Enter the hospital's NTP server; a host name also needs a DNS server.",
    zh: '当前没有可用的时间服务器。请填写医院的 NTP 服务器；使用主机名时还需配置 DNS 服务器。',
  },
  'network.noChrony': {
    en: 'The time service, chrony, does not answer on this machine. Restart the machine. Do not install another time service: that would remove Wardline.',
    zh: '该机器上的时间服务 chrony 无应答。请重启该机器；不要安装其他时间服务，否则会卸载 Wardline。',
  },
  'network.openings': { en: 'Firewall openings', zh: '防火墙放行规则' },
  'network.noOpenings': {
    en: "Only Wardline's own ports and SSH are open. Add an opening for a monitoring agent, for example.",
    zh: '目前仅放行 Wardline 自用端口和 SSH。如需接入监控代理等，请添加放行规则。',
  },
  'network.addOpening': { en: 'Add an opening', zh: '添加放行规则' },
  'network.removeOpening': { en: 'Remove', zh: '删除' },
  'network.purpose': { en: 'Purpose', zh: '用途' },
  'network.protocol': { en: 'Protocol', zh: '协议' },
  'network.openedPort': { en: 'Port number', zh: '端口' },
  'network.sources': { en: 'Allowed sources', zh: '允许的来源' },
  'network.phase.applying': { en: 'The change is being applied.', zh: '正在应用变更。' },
  'network.phase.undoing': { en: 'The change is being undone.', zh: '正在撤销变更。' },
  'network.phase.waiting': {
    en: 'The change is in effect. Check it, and confirm it within {seconds} s, or it is undone.',
    zh: '变更已生效。请检查并在 {seconds} 秒内确认，否则将自动撤销。',
  },
  'network.phase.kept': { en: 'The change of {time} was confirmed.', zh: '{time} 的变更已确认。' },
  'network.phase.undone': {
    en: 'The change of {time} was undone. {reason}',
    zh: '{time} 的变更已撤销。{reason}',
  },
  'network.reason.unconfirmed': { en: 'It was not confirmed in time.', zh: '原因：未及时确认。' },
  'network.reason.requested': { en: 'A user asked for that.', zh: '原因：用户手动撤销。' },
  'network.reason.interrupted': {
    en: 'A restart or a power loss interrupted it.',
    zh: '原因：变更因重启或断电而中断。',
  },
  'network.reason.noGateway': {
    en: 'The gateway did not answer. Check the ports, the VLAN and the bond mode against the switch.',
    zh: '原因：网关无应答。请对照交换机配置检查网口、VLAN 和聚合模式。',
  },
  'network.reason.failed': { en: 'It could not be applied.', zh: '原因：应用失败。' },
  'network.keep': { en: 'Confirm the change', zh: '确认变更' },
  'network.undo': { en: 'Undo now', zh: '立即撤销' },
  'network.unreachable': {
    en: 'If you have just changed this machine, wait: a change that is not confirmed undoes itself.',
    zh: '若刚刚修改过该机器的网络，请稍候：未确认的变更会自动撤销。',
  },
  'approvalAction.changeNetwork': {
    en: 'Change the network of machine {subject}',
    zh: '修改网络设置，机器 {subject}',
  },
  'alarm.networkPortDown': {
    en: 'Node {node} has no link on {ports}',
    zh: '节点 {node} 的网口 {ports} 未连接',
  },
  'alarm.networkPortDown.next': {
    en: 'Check the cable and the switch port. A bond has no redundancy until the link is back.',
    zh: '请检查网线和交换机端口。链路恢复之前，链路聚合没有冗余。',
  },
  'audit.networkChanged': { en: 'Applied a network change', zh: '应用网络变更' },
  'audit.networkConfirmed': { en: 'Confirmed a network change', zh: '确认网络变更' },
  'audit.networkUndone': { en: 'Undid a network change', zh: '撤销网络变更' },
  'auditDetail.networkChange': { en: 'Change: {value}', zh: '变更内容：{value}' },
  'auditDetail.networkUndoReason': { en: 'Reason: {value}', zh: '原因：{value}' },
} satisfies TextTable;

export const hints = defineHints('networkApi', {
  changeId: { en: 'Enter the ID of the network change.', zh: '请填写网络变更的 ID。' },
  verdict: { en: 'Choose whether to keep or to undo the change.', zh: '请选择保留或撤销该变更。' },
});

declare module '#web-admin/ui/messages.js' {
  interface Messages extends Readonly<typeof messages> {}
}
