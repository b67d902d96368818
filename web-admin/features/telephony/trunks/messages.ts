/** Texts for trunks and test calls. */
import type { TextTable } from '#cluster/base/text-table.js';

export const messages = {
  'trunk.name': { en: 'Trunk', zh: '中继' },
  'trunk.backupFor': { en: 'Backup for {trunk}', zh: '{trunk} 的备用中继' },
  'trunk.unknown': { en: 'Unknown', zh: '未知' },
  'trunk.notAsked': { en: 'Not checked', zh: '未检测' },
  'trunk.up': { en: 'Up', zh: '正常' },
  'trunk.down': { en: 'Unreachable', zh: '不可达' },
  'trunk.carrier': { en: 'SIP server', zh: 'SIP 服务器' },
  'trunk.registration': { en: 'Registration', zh: '注册状态' },
  'trunk.notNeeded': { en: 'Not required', zh: '无需注册' },
  'trunk.notTried': { en: 'Pending', zh: '待注册' },
  'trunk.lines': { en: 'Channels', zh: '并发数' },
  'trunk.callerId': { en: 'Caller ID', zh: '外显号码' },
  'trunk.linesInUse': { en: 'Channels in use', zh: '占用通道' },
  'trunk.add': { en: 'Add trunk', zh: '新增中继' },
  'trunk.none': {
    en: 'No trunks yet. Add the carrier’s trunk, then name it in an outbound rule under Call handling → Routing.',
    zh: '暂无中继。请先新增运营商中继，再到“呼叫处理 → 路由”页的外呼规则中选用。',
  },
  'trunk.id': { en: 'ID', zh: '编号' },
  'trunk.kind': { en: 'Type', zh: '类型' },
  'trunk.transport': { en: 'Transport', zh: '传输协议' },
  'trunk.sources': { en: 'Carrier’s SIP addresses', zh: '运营商的 SIP 地址' },
  'trunk.sourcesHelp': {
    en: 'Calls from these addresses or networks need no password, so keep the list narrow.',
    zh: '来自这些地址或网段的呼叫无需密码，请尽量缩小范围。',
  },
  'trunk.isPbx': { en: 'The hospital’s own PBX', zh: '院内交换机（PBX）' },
  'trunk.isPbxHelp': {
    en: 'Its phones can dial seats, and see their extensions. Leave this off for a carrier.',
    zh: '其分机可直拨坐席，并显示坐席的分机号。运营商中继请勿开启。',
  },
  'trunk.more': { en: 'More settings', zh: '更多设置' },
  'trunk.mediaNetworks': { en: 'Carrier’s media addresses', zh: '运营商的媒体地址' },
  'trunk.mediaNetworksHelp': { en: 'If empty: the SIP addresses', zh: '留空则与 SIP 地址相同' },
  'trunk.media': { en: 'Media', zh: '媒体' },
  'trunk.numberFormat': { en: 'Number format', zh: '号码格式' },
  'trunk.backupOf': { en: 'Backup for', zh: '作为其备用中继' },
  'trunk.probeEvery': { en: 'OPTIONS interval (s, 0 for off)', zh: 'OPTIONS 间隔（秒，0 为关闭）' },
  'trunk.reserve': { en: 'Reserve emergency channels', zh: '为急救预留通道' },
  'trunk.emergencyNumber': { en: 'Own external emergency number', zh: '本中继的外部急救号码' },
  'trunkKind.static': { en: 'IP authentication', zh: 'IP 对接' },
  'trunkKind.registering': { en: 'Registration', zh: '账号注册' },
  'numberFormat.e164': { en: 'E.164 (+8610…)', zh: 'E.164（+8610…）' },
  'numberFormat.national': { en: 'National (010…)', zh: '国内格式（010…）' },
  'trunk.drWay': { en: 'DR failover', zh: '灾备切换方式' },

  'drWay.registers': { en: 'DR site registers', zh: '灾备站点注册' },
  'drWay.overflow': { en: 'Carrier overflow', zh: '运营商溢出' },
  'drWay.manual': { en: 'Manual', zh: '人工切换' },

  'test.title': { en: 'Emergency number test calls', zh: '急救号码拨测' },
  'test.number': { en: 'Number', zh: '号码' },
  'test.outcome': { en: 'Last result', zh: '最近结果' },
  'test.at': { en: 'Last run', zh: '拨测时间' },
  'test.never': { en: 'Not tested', zh: '未拨测' },
  'test.now': { en: 'Test now', zh: '立即拨测' },
  'test.done': { en: 'Test call finished', zh: '拨测已完成' },
  'test.ok': { en: 'Two-way audio OK, looped back in {ms} ms', zh: '双向语音正常，回环耗时 {ms} 毫秒' },
  'test.failures': { en: '{count} consecutive failures', zh: '连续失败 {count} 次' },

  'testOutcome.notAnswered': { en: 'No answer', zh: '无人应答' },
  'testOutcome.notReturned': { en: 'Call did not loop back', zh: '呼叫未回到本院' },
  'testOutcome.silentIn': { en: 'No inbound audio', zh: '单通：听不到来电者' },
  'testOutcome.silentOut': { en: 'No outbound audio', zh: '单通：来电者听不到声音' },
  'testOutcome.notSent': {
    en: 'Not sent: check the media relay and the partner node',
    zh: '未发出：请检查媒体转发服务和对端节点',
  },
  'testOutcome.ok': { en: 'OK', zh: '正常' },
} satisfies TextTable;

declare module '#web-admin/ui/messages.js' {
  interface Messages extends Readonly<typeof messages> {}
}
