/** Texts for the tests of a line and of the duty mobile. */
import { defineHints, type TextTable } from '#cluster/base/text-table.js';

export const messages = {
  'lineTest.open': { en: 'Test this line', zh: '测试线路' },
  'lineTest.title': { en: 'Test the line {trunk}', zh: '测试线路 {trunk}' },
  'lineTest.start': { en: 'Start the test', zh: '开始测试' },
  'lineTest.help': {
    en: 'Each node calls the hospital’s own number through the carrier, and Wardline answers. This takes about 15 seconds and two channels. The carrier may charge for the calls.',
    zh: '各节点经运营商呼叫本院号码，由系统自动接听。约需 15 秒，占用两个通道，可能产生话费。',
  },
  'lineTest.number': { en: 'Number to call (optional)', zh: '被叫号码（选填）' },
  'lineTest.numberHelp': {
    en: 'A number of the hospital that arrives on this line. If empty: the trunk’s caller ID, or the first ordinary number.',
    zh: '从本线路呼入的本院号码。留空则使用中继的外显号码，或第一个非急救号码。',
  },
  'lineTest.nodes': { en: 'Node {nodes}', zh: '节点 {nodes}' },
  'lineTest.loss': { en: '{percent}% lost, out and back', zh: '往返丢包 {percent}%' },
  'lineTest.exchange': { en: 'SIP messages of this step', zh: '本步骤的 SIP 信令' },
  'lineTest.suggestion': {
    en: 'Set “{field}” to “{value}”: a test call with that setting got through.',
    zh: '请将“{field}”设为“{value}”：按此设置试呼已成功。',
  },
  'audit.lineTested': { en: 'Tested a line', zh: '测试线路' },

  'lineStep.reachability': { en: 'Reachability', zh: '连通性' },
  'lineStep.registration': { en: 'Registration', zh: '注册' },
  'lineStep.callOut': { en: 'Call out', zh: '呼出' },
  'lineStep.callIn': { en: 'Call in', zh: '呼入' },
  'lineStep.audio': { en: 'Audio', zh: '语音' },
  'lineStep.keys': { en: 'Keys (DTMF)', zh: '按键（DTMF）' },
  'lineStep.forwarded': { en: 'Forwarded call', zh: '转接外线' },
  'lineState.passed': { en: 'Passed', zh: '通过' },
  'lineState.failed': { en: 'Failed', zh: '失败' },
  'lineState.untested': { en: 'Not tested', zh: '未测试' },

  'lineFinding.certificate': {
    en: 'The carrier’s certificate is not trusted. Check that the server name matches it, and that the nodes trust its CA.',
    zh: '运营商的证书不受信任。请确认服务器名称与证书一致，且节点信任其 CA。',
  },
  'lineFinding.noOptions': {
    en: 'The carrier takes calls but not OPTIONS, so the trunk shows as unreachable. Set its OPTIONS interval to 0.',
    zh: '运营商接受呼叫但不响应 OPTIONS，中继因此显示为不可达。请将 OPTIONS 间隔设为 0。',
  },
  'lineFinding.notNeeded': { en: 'Not required', zh: '无需注册' },
  'lineFinding.notGranted': {
    en: 'The carrier answered 200 but kept no registration: its expiry is 0. Ask the carrier whether the account is active, and how many devices may register.',
    zh: '运营商返回 200，但有效期为 0，注册并未生效。请向运营商确认账号是否已开通，以及允许注册的设备数量。',
  },
  'lineFinding.oneRegistration': {
    en: 'The carrier takes calls only from the node that registered last. Edit the trunk and switch on “Dedicated line”, so that both nodes use one address. Without a carrier’s cable, choose the LAN’s port and a free LAN address.',
    zh: '运营商只接受最后注册的节点发起的呼叫。请编辑中继并开启“运营商专线”，使两个节点共用一个地址。如无运营商专用线路，请选择院内网的网口和一个空闲的院内地址。',
  },
  'lineFinding.nodeLeftOut': {
    en: 'No call was made from the service address of node {subject}, which the carrier may refuse. Test again when that node is up and holds its address.',
    zh: '未能从节点 {subject} 的虚拟IP发起呼叫，运营商可能拒绝该地址。请在该节点恢复并回切后重新测试。',
  },
  'lineFinding.lineFull': {
    en: 'Fewer than two channels are free outside the emergency reserve. Test again later.',
    zh: '急救预留之外的空闲通道不足两个，请稍后再测。',
  },
  'lineFinding.notSent': {
    en: 'The call was not sent. Check the media relay and the partner node.',
    zh: '呼叫未发出。请检查媒体转发服务和对端节点。',
  },
  'lineFinding.notReturned': {
    en: 'The call did not come back within 5 seconds. Check that “Carrier’s SIP addresses” has every address from which the carrier calls. Some carriers do not let a number call itself: enter another number of the hospital above.',
    zh: '呼叫未在 5 秒内回到本院。请确认“运营商的 SIP 地址”包含运营商发起呼叫的所有地址。部分运营商不允许号码呼叫自身，请在上方改填本院的其他号码。',
  },
  'lineFinding.sourceNotAllowed': {
    en: 'Calls from the carrier’s server are not accepted. Add {subject} to “Carrier’s SIP addresses”.',
    zh: '系统不接受来自运营商服务器的呼叫。请将 {subject} 加入“运营商的 SIP 地址”。',
  },
  'lineFinding.otherTrunk': {
    en: 'The call came in on trunk {subject}, so audio and keys crossed both lines. Enter a number of this line above.',
    zh: '呼叫从中继 {subject} 呼入，语音和按键经过了两条线路。请在上方填写本线路的号码。',
  },
  'lineFinding.mediaNotAllowed': {
    en: 'Audio is blocked: the firewall does not admit {subject}. Add it, or the carrier’s media network, to “Carrier’s media addresses”.',
    zh: '语音不通：防火墙未放行 {subject}。请将该地址或运营商的媒体网段加入“运营商的媒体地址”。',
  },
  'lineFinding.notMeasured': {
    en: 'Audio arrived in both directions, but the measurement did not finish. Test again; during an upgrade, wait until it is complete.',
    zh: '双向均有语音，但测量未完成。请重新测试；如正在升级，请等待升级完成。',
  },
  'lineFinding.keysLost': {
    en: 'Keys did not arrive, so callers cannot use menus or the emergency key. Set DTMF to RFC 2833 (RFC 4733) on the gateway, or ask the carrier to.',
    zh: '未收到按键，来电者将无法使用语音菜单和急救键。请在网关上将 DTMF 设为 RFC 2833（RFC 4733），或请运营商修改。',
  },

  'dutyMobile.title': { en: 'Test the duty mobile', zh: '测试值班手机' },
  'dutyMobile.call': { en: 'Call now', zh: '立即呼叫' },
  'dutyMobile.help': {
    en: 'Calls the external emergency number as an emergency would. Warn the person on duty first: they answer and press 1. It takes up to two minutes. A public service such as 120 is never dialled.',
    zh: '按急救来电的方式呼叫外部急救号码。请先告知值班人员：接听后按 1。最长需要两分钟。绝不会拨打 120 等公共急救电话。',
  },
  'dutyMobile.caller': {
    en: 'Number that stands for the patient (optional)',
    zh: '模拟患者的号码（选填）',
  },
  'dutyMobile.callerHelp': {
    en: 'An emergency presents the patient’s number, which some carriers refuse. Enter your own mobile number to test that.',
    zh: '急救来电会透传患者号码，部分运营商会拒绝。填写您自己的手机号即可测试这一点。',
  },
  'dutyMobileOutcome.accepted': {
    en: 'A person answered and accepted the call with the key.',
    zh: '值班人员已接听并按键确认。',
  },
  'dutyMobileOutcome.notAccepted': {
    en: 'The call was answered, but key 1 did not arrive. A mailbox may have answered, or the carrier drops keys. Ask the person on duty, and call again.',
    zh: '呼叫已接通，但未收到按键 1。可能是语音信箱接听，或运营商未传送按键。请询问值班人员后重试。',
  },
  'dutyMobileOutcome.noAnswer': {
    en: 'The call was not answered. Check the number, and that the mobile is on.',
    zh: '无人接听。请核对号码，并确认手机已开机。',
  },
  'dutyMobileOutcome.failed': {
    en: 'The call could not be placed. Check the trunk, the number, and which caller IDs the carrier accepts.',
    zh: '呼叫未能建立。请检查中继、号码，以及运营商允许的主叫号码。',
  },
  'dutyMobileOutcome.loops': {
    en: 'The call came back to the hospital. Have the mobile’s call forwarding switched off, and call again.',
    zh: '该呼叫被转回本院。请关闭值班手机的呼叫转移后重试。',
  },
  'dutyMobileOutcome.inUse': {
    en: 'Not dialled: the number is in another call from the hospital. Call again later.',
    zh: '未拨打：该号码正在处理本院的另一通电话，请稍后重试。',
  },
  'dutyMobileOutcome.publicService': {
    en: 'Not dialled: the external emergency number is a public service.',
    zh: '未拨打：外部急救号码是公共急救电话。',
  },
  'dutyMobileOutcome.notConfigured': {
    en: 'There is no external emergency number. Enter it on the Phones page.',
    zh: '尚未设置外部急救号码，请在“话机”页填写。',
  },
  'audit.dutyMobileTested': { en: 'Tested the duty mobile', zh: '测试值班手机' },
} satisfies TextTable;

export const hints = defineHints('lineTestApi', {
  dutyMobileCaller: {
    en: 'Enter a number such as 13800138000, or leave it empty.',
    zh: '请填写号码（如 13800138000），或留空。',
  },
});

declare module '#web-admin/ui/messages.js' {
  interface Messages extends Readonly<typeof messages> {}
}
