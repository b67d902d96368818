/** Texts of the IP addresses page. */
import { defineHints, type TextTable } from '#cluster/base/text-table.js';

export const messages = {
  'about.addresses': {
    en: 'Change the addresses of the nodes and the virtual IPs.',
    zh: '变更节点地址和虚拟IP。',
  },
  'nav.addresses': { en: 'IP addresses', zh: 'IP 地址' },
  'addresses.help': {
    en: 'Give machines new addresses, or move a whole location to another subnet. They keep their data and keys. The new addresses are tried first, and nothing changes unless they work.',
    zh: '为主机更换地址，或将整个站点迁移到另一子网，数据和密钥均予保留。系统先试用新地址，试用不通过则不做任何更改。',
  },
  'addresses.unmanaged': {
    en: 'This site was not installed with the setup wizard, so its addresses are set in its configuration files.',
    zh: '本站点不是通过安装向导安装的，其地址须在配置文件中设置。',
  },
  'addresses.change': { en: 'Change addresses', zh: '变更地址' },
  'addresses.changeAt': { en: 'Change addresses: {location}', zh: '变更地址：{location}' },
  'addresses.machine': { en: 'Machine', zh: '主机' },
  'addresses.field.subnet': { en: 'Subnet', zh: '子网' },
  'addresses.field.gateway': { en: 'Gateway', zh: '网关' },
  'addresses.field.address': { en: 'Own address', zh: '主机地址' },
  'addresses.field.serviceAddress': { en: 'Service address', zh: '虚拟IP' },
  'addresses.addressOf': { en: 'Own address of {host}', zh: '{host} 的主机地址' },
  'addresses.serviceAddressOf': { en: 'Service address of {host}', zh: '{host} 的虚拟IP' },
  'addresses.formHint': {
    en: 'A new subnet must already work on the same VLAN as the present one. Keep both until the change has passed.',
    zh: '新子网须已在现有子网所在的 VLAN 上开通。变更完成之前，请保持两个子网同时可用。',
  },
  'addresses.review': { en: 'Review', zh: '核对' },
  'addresses.back': { en: 'Back', zh: '返回修改' },
  'addresses.setting': { en: 'Setting', zh: '项目' },
  'addresses.from': { en: 'Before', zh: '变更前' },
  'addresses.to': { en: 'After', zh: '变更后' },
  'addresses.restarts': {
    en: 'The services of all machines restart. New calls, also emergency calls, may fail for about a minute, and a vault without a stored PIN is locked.',
    zh: '所有主机的服务都将重启，约一分钟内新呼叫（含急救呼叫）可能失败；未保存 PIN 的密钥库将被锁定。',
  },
  'addresses.callsStop': {
    en: 'Calls to a former service address fail, also emergency calls. Agree on the time with the carrier.',
    zh: '呼叫原虚拟IP将失败，急救呼叫也不例外。请与运营商约定割接时间。',
  },
  'addresses.panel': { en: 'Panel', zh: '管理面板' },
  'addresses.panelTask': {
    en: 'The self-signed certificate changes, so reload the page. At a new address, log in again.',
    zh: '自签名证书将更换，请刷新页面；在新地址上需要重新登录。',
  },
  'addresses.phones': { en: 'Phones', zh: '话机' },
  'addresses.phonesTask': {
    en: 'They must register at {addresses}. If they are provisioned from a host name, update DNS and restart them. Otherwise enter the new provisioning URL or server in each phone, and update DHCP option 66.',
    zh: '须注册到 {addresses}。通过域名自动配置的话机，更新 DNS 后重启即可；其他话机须逐台填写新的配置 URL 或服务器地址，并更新 DHCP 选项 66。',
  },
  'addresses.carrier': { en: 'Carrier', zh: '运营商' },
  'addresses.carrierTask': {
    en: 'It must send calls to {addresses}, and accept calls and audio from there. So must a PBX or voice gateway. Then place a test call on the Trunks page.',
    zh: '须将呼叫送至 {addresses}，并接受来自该地址的呼叫和媒体；PBX 和语音网关同样如此。之后请在“中继”页拨测。',
  },
  'addresses.phonesAndCarrier': { en: 'Phones and carrier', zh: '话机和运营商' },
  'addresses.noTask': { en: 'They keep their server addresses.', zh: '无需修改服务器地址。' },
  'addresses.audio': { en: 'Audio', zh: '媒体' },
  'addresses.audioTask': {
    en: 'On the Phones page, the phone networks must cover every phone: {to} for those that move, and {from} for those that stay.',
    zh: '“话机”页的话机网段须涵盖所有话机：迁移的话机为 {to}，未迁移的为 {from}。',
  },
  'addresses.others': { en: 'Other systems', zh: '其他系统' },
  'addresses.othersTask': {
    en: 'Replace the former addresses in DNS, firewalls and NAT, the HIS, the SMS gateway, the backup target and the monitoring.',
    zh: '请在 DNS、防火墙和 NAT、HIS、短信网关、备份目标及监控系统中替换原地址。',
  },
  'addresses.ownSetup': { en: 'Operating system', zh: '操作系统' },
  'addresses.ownSetupTask': {
    en: 'Wardline does not configure the interface of {hosts}. Afterwards, enter the new values in Debian, cloud-init or DHCP too. Until then, Wardline replaces the former address after each boot.',
    zh: '{hosts} 的接口不由 Wardline 配置。变更后请在 Debian、cloud-init 或 DHCP 中同步修改；在此之前，Wardline 会在每次开机后替换原地址。',
  },
  'addresses.latest': { en: 'Latest change', zh: '最近一次变更' },
  'addresses.unchanged': { en: 'No address was changed.', zh: '地址未做任何更改。' },
  'addresses.unfinished': {
    en: 'The addresses have changed, but a later step has failed. Keep the former network, repair the fault, and then finish the change. A machine that was off moves by itself when it starts.',
    zh: '地址已变更，但后续步骤失败。请保留原网络，排除故障后完成变更。期间关机的主机开机后会自动迁移。',
  },
  'addresses.finish': { en: 'Finish the change', zh: '完成变更' },
  'operationKind.readdress': { en: 'Change of addresses', zh: '变更地址' },
  'operationStep.tryAddresses': {
    en: 'Try the new addresses beside the present ones',
    zh: '保留现有地址，试用新地址',
  },
  'operationStep.checkHostsReady': { en: 'Check that every machine is ready', zh: '检查各主机是否就绪' },
  'operationStep.commitAddresses': { en: 'Switch to the new addresses', zh: '切换到新地址' },
  'operationStep.resumeService': {
    en: 'Check the service addresses, and place self-test calls',
    zh: '检查虚拟IP并进行自检呼叫',
  },
  'auditDetail.addressPlan': { en: 'Plan: {value}', zh: '方案：{value}' },
  'auditDetail.finishes': { en: 'Finishes operation {value}', zh: '接续操作 {value}' },
} satisfies TextTable;

export const hints = defineHints('addressesApi', {
  hosts: {
    en: 'List the machines of this location that get new addresses.',
    zh: '请列出该站点中需要更换地址的主机。',
  },
  trunkAddress: {
    en: 'Trunk {trunk} has this address. Enter an unused one.',
    zh: '此地址属于中继 {trunk}，请填写未被占用的地址。',
  },
});

declare module '#web-admin/ui/messages.js' {
  interface Messages extends Readonly<typeof messages> {}
}
