/** Texts for routing rules and dry runs. */
import { defineHints, type TextTable } from '#cluster/base/text-table.js';

export const messages = {
  'about.phrases': {
    en: 'The words that mark an emergency, a request or a department.',
    zh: '用于识别急症、意图和科室的词语。',
  },
  'about.routing': {
    en: 'Where each number leads, and which trunk calls out.',
    zh: '各号码接入何处，外呼使用哪条中继。',
  },
  'routing.dryRun': { en: 'Dry run', zh: '试运行' },
  'routing.same': {
    en: '{same} of {calls} past calls would be routed the same way',
    zh: '{calls} 通历史通话中，{same} 通路由结果不变',
  },
  'routing.move': { en: '{calls} × {from} → {to}', zh: '{calls} 通：{from} → {to}' },
  'routing.emergenciesLost': {
    en: '{count} emergency calls would lose priority',
    zh: '{count} 通急救来电将失去急救优先级',
  },
  'routing.otherRank': {
    en: 'same department, different priority or skills',
    zh: '科室不变，优先级或技能要求不同',
  },
  'routing.sameTriggers': {
    en: '{same} of {triggers} past key presses and keyword matches would have the same effect',
    zh: '{triggers} 次历史按键和关键词命中，{same} 次结果不变',
  },
  'routing.triggerMove': { en: '{calls} × {cause}: {from} → {to}', zh: '{calls} 次{cause}：{from} → {to}' },
  'routing.triggersLost': {
    en: '{count} calls would no longer be escalated to emergency',
    zh: '{count} 通来电将不再转为急救',
  },
  'routing.triggersHelp': {
    en: 'Call history keeps only the phrase that matched, and transcripts stay encrypted, so a dry run cannot test new phrases. Try those under Settings → Phrases.',
    zh: '通话历史只保存命中的关键词，转写文本保持加密，因此试运行无法检验新增的关键词。请在“设置 → 关键词与意图”页面试句。',
  },
  'routing.untried': {
    en: 'This version has had no dry run. Its effect on emergency calls is unknown.',
    zh: '此版本尚未试运行，对急救来电的影响未知。',
  },
  'routing.trying': { en: 'The dry run of this version is still in progress.', zh: '此版本正在试运行。' },
  'routing.tried': {
    en: 'Dry run on {calls} past calls: no emergency calls would lose priority.',
    zh: '已用 {calls} 通历史通话试运行：急救来电不受影响。',
  },
  'routing.triedAndLost': {
    en: 'Dry run on {calls} past calls: {lost} emergency calls would lose priority.',
    zh: '已用 {calls} 通历史通话试运行：{lost} 通急救来电将失去急救优先级。',
  },
  'routing.config': { en: 'Routing config (JSON)', zh: '路由配置（JSON）' },
  'routing.refused': {
    en: 'This node rejected the active routing rules and is still using version {version}. {problem}',
    zh: '本节点无法加载已启用的路由规则，仍在使用版本 {version}。{problem}',
  },
  'routing.proposeSend': { en: 'Save for a dry run', zh: '仅保存，先试运行' },
  'routing.dryRunBegun': { en: 'Dry run started', zh: '试运行已开始' },
  'routing.dryRunLost': {
    en: 'The dry run stopped because its node or service went down. Run it again.',
    zh: '执行试运行的节点或服务已停止，请重新试运行。',
  },
  'routing.dryRunFailed': { en: 'Dry run failed: {problem}', zh: '试运行失败：{problem}' },
  'routing.report': {
    en: 'Dry run results for version {version} ({by})',
    zh: '版本 {version} 的试运行结果（{by}）',
  },
  'routing.toUnstaffed': { en: 'unknown number', zh: '空号' },
  'routing.toClosed': { en: '{name} (closed)', zh: '{name}（非工作时间）' },
  'routing.draft': {
    en: 'You are editing an unsaved draft based on version {version}. It does not affect calls.',
    zh: '正在编辑草稿（基于版本 {version}），尚未保存，不影响通话。',
  },
  'routing.draftOutrun': {
    en: 'This draft is based on version {version}, but another version has since been activated. Compare them before saving.',
    zh: '草稿基于版本 {version}，但其他用户已启用另一版本，请核对后再保存。',
  },
  'routing.configHelp': {
    en: 'The complete routing config, including the numbering plan and the default route. Edit it here or paste a new one.',
    zh: '完整的路由配置，包括号码规则和默认路由。可直接编辑或整体粘贴。',
  },
  'routing.draftKept': {
    en: 'Draft saved as version {version}, not yet active. Dry-run and activate it below, or keep editing.',
    zh: '草稿已保存为版本 {version}，尚未启用。可在下方试运行并启用，或继续编辑。',
  },
  'routing.closeDraft': { en: 'Close draft', zh: '关闭草稿' },
  'routing.noConfig': {
    en: 'This is not a valid routing config. The draft is unchanged.',
    zh: '路由配置格式无效，草稿未更改。',
  },

  'rules.numbers': { en: 'Inbound routes', zh: '呼入路由' },
  'rules.callers': { en: 'Caller ID rules', zh: '主叫规则' },
  'rules.dtmf': { en: 'DTMF options', zh: '按键选项' },
  'starting.title': { en: 'Starting configuration', zh: '基础配置' },
  'starting.apply': { en: 'Apply', zh: '立即应用' },
  'starting.keysTodo': {
    en: 'Waiting callers lack the emergency or callback key: preview the fix',
    zh: '排队的患者缺少急症键或回拨键：预览并补全',
  },
  'starting.menuTodo': {
    en: 'A new department can take an option of the main menu',
    zh: '新增科室可承接总机菜单中的选项',
  },
  'starting.adds.emergency': {
    en: 'Key 1 makes the call an emergency, in every queue. It is announced after the greeting.',
    zh: '在任何队列中按 1 即升级为急症，并在欢迎语之后播报。',
  },
  'starting.adds.callback': {
    en: 'Key 2 requests a callback. The main number’s queue offers it after a minute.',
    zh: '按 2 可申请回拨，总机队列在等待一分钟后播报。',
  },
  'starting.phrases': {
    en: 'Missing phrases are added for emergencies, and for a fever clinic or pharmacy chosen here.',
    zh: '补全缺少的关键词：危急症状，以及此处所选的发热门诊和药房。',
  },
  'starting.moved': {
    en: 'Your own rules for key {from} move to key {to}. Change the prompts that name it.',
    zh: '原有的按键 {from} 规则将改用按键 {to}，请同步修改提到该按键的提示音。',
  },
  'starting.removed': {
    en: 'Your own rules for key {from} are removed, because no key is free. Change the prompts that name it.',
    zh: '已无空闲按键，原有的按键 {from} 规则将被删除，请同步修改提到该按键的提示音。',
  },
  'starting.menu': { en: 'Answer {number} with the main menu', zh: '{number} 使用总机菜单接听' },
  'starting.menuHelp': {
    en: 'In the menu, 1 is an emergency, 2 a callback, and 0 or silence an agent. For the other keys, choose departments that have agents. While one is closed, the number’s own department answers.',
    zh: '菜单中按 1 为急症，按 2 申请回拨，按 0 或不按键转人工。其余按键请选择有坐席的科室；该科室不在服务时间时，由号码所属科室接听。',
  },
  'starting.ownDepartment': { en: 'The number’s own department', zh: '号码所属科室' },
  'starting.concern.fever': { en: 'Key {key}: fever', zh: '按 {key}：发热' },
  'starting.concern.abdominalPain': { en: 'Key {key}: abdominal pain', zh: '按 {key}：腹痛' },
  'starting.concern.medication': { en: 'Key {key}: medicines', zh: '按 {key}：用药咨询' },
  'routing.noOutbound': {
    en: 'There are no outbound routes, so agents cannot call patients. The standard routes allow domestic numbers and public services on {trunk}, but no international calls.',
    zh: '尚无呼出路由，坐席无法呼叫患者。标准路由允许经 {trunk} 拨打国内号码和公共服务号码，不允许国际长途。',
  },
  'routing.addDefaultOutbound': { en: 'Add the standard routes', zh: '添加标准路由' },
  'routing.premiumTodo': {
    en: 'The outbound routes allow premium-rate numbers',
    zh: '呼出路由允许拨打声讯台等高资费号码',
  },
  'routing.premium': {
    en: 'Seats can dial IP-call prefixes or premium-rate services, such as {numbers}. In the outbound routes, replace 1* and 9* with 100*, 11*, 12*, 95*, 96110, 96119, 96120 and 999, and add 116*, 118*, 125* and 950* without a trunk. Keep a rule for any extension of your PBX in those ranges.',
    zh: '坐席可以拨打 IP 电话前缀或声讯台，例如 {numbers}。请在呼出路由中把 1* 和 9* 换成 100*、11*、12*、95*、96110、96119、96120 和 999，并添加不指定中继的 116*、118*、125* 和 950*。如院内交换机的分机号在上述号段内，请为其保留规则。',
  },
  'rules.outbound': { en: 'Outbound routes', zh: '呼出路由' },

  'rule.new': { en: 'Add', zh: '新增' },
  'rule.change': { en: 'Edit rule', zh: '编辑规则' },
  'rule.keep': { en: 'Apply', zh: '应用' },
  'rule.department': { en: 'Department', zh: '科室' },
  'rule.hours': { en: 'Opening hours', zh: '工作时间' },
  'rule.recording': { en: 'Call recording', zh: '通话录音' },
  'rule.recordingHelp': {
    en: 'Always: callers hear a notice first and can press 9 to decline. Emergency calls are recorded without a notice unless this is Never.',
    zh: '始终录音：来电者先听到录音提示，可按 9 拒绝。除非选择“从不录音”，急救通话均直接录音，不播放提示。',
  },
  'rule.retentionClass': { en: 'Retention class', zh: '保存类别' },
  'rule.retentionClassHelp': {
    en: 'Determines how long recordings are kept. A transfer can only raise it.',
    zh: '决定录音的保存年限。转接后只会提高，不会降低。',
  },
  'recordingMode.always': { en: 'Always', zh: '始终录音' },
  'recordingMode.onDemand': { en: 'On demand', zh: '按需录音' },
  'recordingMode.never': { en: 'Never', zh: '从不录音' },
  'rule.closedTo': { en: 'After-hours destination', zh: '非工作时间转至' },
  'rule.closedToHelp': {
    en: 'Leave blank to play the after-hours message',
    zh: '留空则播放非工作时间提示音',
  },
  'rule.closedPrompt': { en: 'Play after-hours message', zh: '播放非工作时间提示音' },
  'rule.always': { en: 'Open 24/7', zh: '7×24 小时' },
  'rule.dayJoin': { en: ' ', zh: '、' },
  'rule.keywordJoin': { en: ', ', zh: '、' },
  'rule.flow': { en: 'IVR flow', zh: 'IVR 流程' },
  'rule.noFlow': { en: 'None: queue the caller directly', zh: '不使用，直接排队' },
  'rule.flowHelp': {
    en: 'Callers hear the flow first, and 0 leads to the department above. Key 1 becomes the emergency key in all queues. Simulate the flow before you assign it.',
    zh: '来电先进入流程，按 0 转到上面的科室。所有队列的按键 1 会同时设为急救。接入前请先模拟试听流程。',
  },
  'rule.flowOfEmergency': {
    en: 'Emergency numbers skip the IVR. Clear the flow.',
    zh: '急救号码不经过 IVR，请清除流程。',
  },
  'rule.dialled': { en: 'Called number', zh: '被叫号码' },
  'rule.caller': { en: 'Caller ID', zh: '主叫号码' },
  'rule.external': { en: 'External number', zh: '外线号码' },
  'rule.priority': { en: 'Priority', zh: '优先级' },
  'rule.priorityHelp': { en: '0 to 9; higher values are answered first', zh: '0 至 9，数值越大越优先' },
  'rule.numberHelp': {
    en: 'E.g. +861065129000, or +8610* to match a prefix',
    zh: '如 +861065129000；+8610* 表示按前缀匹配',
  },
  'rule.numberTaken': { en: 'A rule for this number already exists', zh: '该号码的规则已存在' },
  'rule.emergency': { en: 'Emergency', zh: '急救' },
  'rule.callback': { en: 'Callback', zh: '登记回拨' },
  'rule.none': { en: 'No action', zh: '无操作' },
  'rule.toDepartment': { en: 'Route to department', zh: '转到科室' },
  'rule.everywhere': { en: 'All departments', zh: '所有科室' },
  'rule.key': { en: 'Key', zh: '按键' },
  'rule.keyHelp': { en: '0 to 9, * or #', zh: '0 至 9、* 或 #' },
  'rule.waitsFor': { en: 'Applies to queue', zh: '适用队列' },
  'rule.action': { en: 'Action', zh: '动作' },
  'rule.keywords': { en: 'Phrases', zh: '关键词' },
  'rule.keywordsHelp': {
    en: 'Separate them with commas or new lines. Homophones and negation are handled automatically.',
    zh: '用逗号、顿号或换行分隔。同音字和否定说法会自动处理。',
  },
  'rule.exceptions': { en: 'Exceptions', zh: '排除词' },
  'rule.exceptionsHelp': {
    en: 'A phrase does not count inside one of these, as 中风 inside 中风险.',
    zh: '关键词出现在排除词中时不算命中，例如“中风险”中的“中风”。',
  },
  'rule.examples': { en: 'Examples', zh: '例句' },
  'rule.examplesHelp': {
    en: 'One sentence per line, without patient details. Each is checked after every edit. Similar answers to the IVR get this intent, but never raise an emergency.',
    zh: '每行一句，请勿包含患者信息。每次修改后都会校验。在 IVR 中，与例句相近的回答也归入此意图，但不会因此升级为急救。',
  },
  'rule.onlyWhenAskedHelp': {
    en: 'Otherwise the phrases also move a caller who says them in a queue.',
    zh: '不勾选时，来电者在排队中说出关键词也会被转接。',
  },
  'rule.disposition': { en: 'Suggested disposition', zh: '建议的小结' },
  'rule.confidenceHelp': {
    en: '0 to 1; only for text that an external recogniser submits',
    zh: '0 至 1；仅用于外部识别引擎通过 API 提交的文本',
  },
  'rule.confidence': { en: 'Minimum recognition confidence', zh: '语音识别最低置信度' },
  'rule.trunks': { en: 'Trunks', zh: '中继' },
  'rule.trunksHelp': {
    en: 'Tried in the order selected. Leave blank to block these numbers.',
    zh: '按所选顺序依次尝试；留空则禁止呼出',
  },
  'rule.forbidden': { en: 'Blocked', zh: '禁止呼出' },
  'rule.nameZh': { en: 'Name (Chinese)', zh: '中文名称' },
  'rule.nameEn': { en: 'Name (English)', zh: '英文名称' },
  'rule.timesHelp': {
    en: 'E.g. 08:00-12:00, 14:00-17:00. Split overnight hours across two days.',
    zh: '如 08:00-12:00, 14:00-17:00；跨零点的时段请分两天填写',
  },
  'rule.days': { en: 'Days', zh: '星期' },
  'rule.addHours': { en: 'Add weekly hours', zh: '新增每周时段' },
  'rule.asDialled': { en: 'Use the inbound route', zh: '按呼入路由' },
  'rule.callerPriorityHelp': {
    en: '0 to 9; added to the priority of the inbound route',
    zh: '0 至 9，与呼入路由的优先级相加',
  },

  'nav.phrases': { en: 'Phrases', zh: '关键词与意图' },
  'phrases.topic': {
    en: 'Also every such request that the assistant understands, whatever its words.',
    zh: '智能助手识别出的同类请求也适用此规则，无需关键词。',
  },
  'phrases.intent': { en: 'Intent and phrases', zh: '意图与关键词' },
  'phrases.count': { en: 'phrases: {count}', zh: '{count} 个关键词' },
  'phrases.showAll': { en: 'Show all phrases', zh: '显示全部关键词' },
  'phrases.moveUp': { en: 'Move up', zh: '上移' },
  'phrases.always': { en: 'At any time', zh: '任何时候' },
  'phrases.alsoInQueue': { en: 'Also in a queue', zh: '排队中也生效' },
  'phrases.whenAsked': { en: 'Only when asked', zh: '仅在询问时生效' },
  'phrases.orderHelp': {
    en: 'Emergency rules always win. Of the others, the higher one wins.',
    zh: '急救规则始终优先；其余规则中，靠前的优先。',
  },
  'phrases.recommended': { en: 'Add recommended phrases', zh: '添加推荐关键词' },
  'phrases.empty': {
    en: 'No phrases yet. Start with the recommended phrases.',
    zh: '还没有关键词。可先添加推荐关键词。',
  },
  'phrases.noEmergency': {
    en: 'No rule has the emergency action, so nothing that a caller says can raise an emergency.',
    zh: '没有动作为“急救”的规则，来电者说任何话都不会升级为急救。',
  },
  'phrases.tooMany': { en: 'Only the first {count} sentences are tried.', zh: '只判定前 {count} 句。' },
  'phrases.noIntent': { en: 'No intent', zh: '未识别出意图' },
  'phrases.negated': { en: 'Negated: no action', zh: '否定说法，不处理' },
  'phrases.byPhrase': { en: '{rule}: “{phrase}”', zh: '{rule}：命中“{phrase}”' },
  'phrases.byExample': { en: '{rule}: like an example', zh: '{rule}：与例句相近' },
  'phrases.before': { en: 'Active version:', zh: '当前生效版本：' },
  'phrases.expected': { en: 'Should be: {rule}', zh: '应为：{rule}' },
  'phrases.examplesRight': {
    en: 'All {count} examples get their intent.',
    zh: '全部 {count} 个例句的意图均正确。',
  },
  'phrases.examplesWrong': {
    en: '{wrong} of {count} examples do not get their intent.',
    zh: '{count} 个例句中有 {wrong} 个的意图不正确。',
  },
  'day.1': { en: 'Mon', zh: '周一' },
  'day.2': { en: 'Tue', zh: '周二' },
  'day.3': { en: 'Wed', zh: '周三' },
  'day.4': { en: 'Thu', zh: '周四' },
  'day.5': { en: 'Fri', zh: '周五' },
  'day.6': { en: 'Sat', zh: '周六' },
  'day.7': { en: 'Sun', zh: '周日' },
  'phrases.unsure': { en: 'Ask the caller', zh: '需询问' },
  'triageCategory.suicide': { en: 'Self-harm', zh: '自伤自杀' },
  'triageCategory.obstetric': { en: 'Obstetric', zh: '产科急症' },
  'triageCategory.infant': { en: 'Sick infant', zh: '婴幼儿急症' },
  'triageCategory.choking': { en: 'Choking', zh: '气道异物' },
  'triageCategory.anaphylaxis': { en: 'Anaphylaxis', zh: '严重过敏' },
  'triageCategory.poisoning': { en: 'Poisoning', zh: '中毒' },
  'triageCategory.arrest': { en: 'Cardiac arrest', zh: '心跳骤停' },
  'triageCategory.trauma-burn': { en: 'Injury or burn', zh: '外伤烧伤' },
  'triageCategory.seizure': { en: 'Seizure', zh: '抽搐' },
  'triageCategory.stroke': { en: 'Stroke', zh: '卒中' },
  'triageCategory.chest-pain': { en: 'Chest pain', zh: '胸痛' },
  'triageCategory.bleeding': { en: 'Bleeding', zh: '出血' },
  'triageCategory.breathing': { en: 'Breathing', zh: '呼吸困难' },
  'triageCategory.unconscious': { en: 'Unconscious', zh: '意识障碍' },
  'triageCategory.help': { en: 'Request for help', zh: '呼救' },
  'triageCategory.other': { en: 'Other signs', zh: '其他征象' },
  'rule.timesExample': { en: 'E.g. 08:00-12:00', zh: '如 08:00-12:00' },
  'rule.deleteSure': {
    en: 'Delete this rule? This applies from the next call.',
    zh: '确定删除该规则？从下一通来电起生效。',
  },
} satisfies TextTable;

export const hints = defineHints('routingApi', {
  routingConfig: { en: 'Provide a routing config.', zh: '请提供路由配置。' },
});

declare module '#web-admin/ui/messages.js' {
  interface Messages extends Readonly<typeof messages> {}
}
