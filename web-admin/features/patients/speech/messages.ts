/** Texts for transcripts, the keyword alert and Settings → Speech. */
import { defineHints, type TextTable } from '#cluster/base/text-table.js';

export const messages = {
  'about.speech': {
    en: 'Transcribe calls, and hear emergencies in what callers say.',
    zh: '转写通话，并从来电者的话中识别急症。',
  },
  'transcript.title': { en: 'Transcript', zh: '实时转写' },
  'transcript.stored': { en: 'Transcript', zh: '通话转写' },
  'transcript.caller': { en: 'Caller', zh: '来电人' },
  'transcript.agent': { en: 'Agent', zh: '坐席' },
  'transcript.mayErr': {
    en: 'Automatic; check it against the audio',
    zh: '机器识别，可能有误，请以录音为准',
  },
  'transcript.seek': { en: 'Play from this line', zh: '从这句开始播放' },
  'transcript.skipped': {
    en: '(Not recognised: the recogniser was overloaded or failed)',
    zh: '（这句话未能识别：识别服务繁忙或出错）',
  },
  'transcript.mark.emergency': { en: 'Emergency keyword', zh: '急症关键词' },
  'transcript.mark.intent': { en: 'Intent keyword', zh: '意图关键词' },
  'transcript.mark.negated': {
    en: 'Negated keyword, which raises no alert',
    zh: '被否定的关键词，不会触发告警',
  },
  'transcript.incomplete': {
    en: 'Part of the transcript is damaged or cannot be read at the moment.',
    zh: '部分转写内容已损坏或暂时无法读取。',
  },
  'transcript.hidden': {
    en: 'Needs a confirmed account with the Agent role',
    zh: '须使用已确认且具有坐席角色的账号',
  },
  'transcript.listening': {
    en: 'Each sentence appears here when it ends.',
    zh: '每说完一句，文字就会显示在这里。',
  },
  'transcript.unavailable': {
    en: 'Speech recognition is unavailable, so there are no keyword alerts. In an emergency, press F2.',
    zh: '语音识别暂不可用，不会有关键词提醒。遇到急症请按 F2。',
  },
  'transcript.paused': {
    en: 'Recording is paused. Nothing is shown or stored.',
    zh: '录音已暂停，这段对话不显示也不保存。',
  },
  'transcript.notStored': {
    en: 'This call is not being recorded, so the transcript is not stored.',
    zh: '本次通话未录音，转写内容不会保存。',
  },
  'transcript.suggested': { en: 'Suggested: {name}', zh: '建议小结：{name}' },
  'keywordAlert.heard': { en: 'Emergency keyword: {phrase}', zh: '检测到急症关键词：{phrase}' },
  'keywordAlert.unsure': {
    en: 'Possible emergency ({phrase}): ask the caller',
    zh: '可能是急症（{phrase}），请向来电者确认',
  },
  'keywordAlert.escalate': { en: 'Escalate', zh: '转为急救' },
  'keywordAlert.handled': { en: 'Handled', zh: '已自行处理' },
  'keywordAlert.falseAlarm': { en: 'False alarm', zh: '误报' },
  'keywordAlert.escalateKey': { en: 'Keyword alert: escalate', zh: '关键词提醒：转为急救' },
  'keywordAlert.handledKey': { en: 'Keyword alert: handled', zh: '关键词提醒：已自行处理' },
  'keywordAlert.falseAlarmKey': { en: 'Keyword alert: false alarm', zh: '关键词提醒：误报' },
  'keywordAlert.escalateDone': {
    en: 'The call is now an emergency. Stay on the line.',
    zh: '已转为急救，请勿挂机。',
  },
  'keywordAlert.handledDone': { en: 'The alert is closed.', zh: '提醒已关闭。' },
  'keywordAlert.falseAlarmDone': { en: 'Marked as a false alarm.', zh: '已标记为误报。' },
  'keywordAlert.cannotEscalate': {
    en: 'The call cannot be escalated now. If it is on hold or being transferred, resume it and try again.',
    zh: '现在无法转为急救。如果通话处于保持或转接状态，请先恢复通话再试。',
  },
  'keywordAlert.gone': { en: 'The alert has already been dealt with.', zh: '该提醒已被处理。' },
  'nav.speech': { en: 'Speech', zh: '语音识别' },
  'speech.offTitle': { en: 'Speech recognition is not enabled', zh: '尚未启用语音识别' },
  'speech.offHow': {
    en: 'Keys and typed symptoms work without it. Spoken emergency keywords, spoken menus and transcripts need a speech pack, which an operator installs below. No audio leaves the hospital.',
    zh: '按键和文字分诊均可正常使用。急症关键词识别、语音导航和通话转写需要语音包，由运维人员在下方安装。音频不会离开医院。',
  },
  'speechPack.title': { en: 'Speech pack', zh: '语音包' },
  'speechPack.none': {
    en: 'No speech pack is installed. Get one from your supplier, or make one with "wardline speech pack speech.pack" on a computer with Internet access.',
    zh: '尚未安装语音包。请向供应商索取，或在可联网的电脑上运行“wardline speech pack speech.pack”制作。',
  },
  'speechPack.otherRecogniser': {
    en: 'Speech recognition is running with a recogniser that was set up separately. A pack is optional.',
    zh: '语音识别正在运行，使用的是单独配置的识别引擎，可不安装语音包。',
  },
  'speechPack.detail': { en: 'Technical detail', zh: '技术细节（英文）' },
  'speechPack.part.recogniser': {
    en: 'Recogniser: {name} (licence: {licence})',
    zh: '识别模型：{name}（许可：{licence}）',
  },
  'speechPack.part.encoder': {
    en: 'Sentence encoder: {name} (licence: {licence})',
    zh: '语义模型：{name}（许可：{licence}）',
  },
  'speechPack.identity': { en: '{size} · Fingerprint {id}', zh: '{size} · 指纹 {id}' },
  'speechPack.unsigned': {
    en: 'This pack has no signature of a release key. It stays in use, but cannot be uploaded again. Ask the vendor for a signed one.',
    zh: '该语音包没有发布密钥的签名。它会继续使用，但不能再次上传。请向供应商索取已签名的语音包。',
  },
  'speechPack.origin.uploaded': { en: 'Uploaded pack', zh: '已上传的语音包' },
  'speechPack.origin.bundled': { en: 'Pack from the installation image', zh: '安装镜像自带的语音包' },
  'speechPack.upload': { en: 'Upload a speech pack', zh: '上传语音包' },
  'speechPack.install': { en: 'Install on all nodes', zh: '安装到所有节点' },
  'speechPack.new': { en: 'New pack', zh: '新语音包' },
  'speechPack.state.unknown': { en: 'Has not reported yet', zh: '尚未报告' },
  'speechPack.state.waiting': {
    en: 'No node that it can reach has the pack. If this lasts, upload the pack again.',
    zh: '可连接的节点上都没有该语音包。如持续如此，请重新上传。',
  },
  'speechPack.state.copying': { en: 'Copying and verifying', zh: '正在复制并校验' },
  'speechPack.state.testing': { en: 'Testing the models', zh: '正在测试模型' },
  'speechPack.state.installed': { en: 'Installed', zh: '已安装' },
  'speechPack.state.failed': {
    en: 'Not installed. The previous models stay in use.',
    zh: '未能安装，继续使用原有模型。',
  },
  'speechPack.decline': { en: 'Decline speech recognition', zh: '不使用语音识别' },
  'speechPack.declineQuestion': {
    en: 'Spoken emergencies will not be heard on any node. Continue?',
    zh: '所有节点都将不再识别来电人口述的急症。确定吗？',
  },
  'speechPack.declined': {
    en: 'This site has declined speech recognition. Callers must use the keys.',
    zh: '本站点已确认不使用语音识别，来电人只能按键操作。',
  },
  'speechPack.accept': { en: 'Use speech recognition', zh: '恢复使用语音识别' },
  'speechTest.help': {
    en: 'The built-in voice says the first sentence, of up to 20 Chinese characters, in an internal test call on each node. No phone rings.',
    zh: '内置语音会在每个节点的内部测试呼叫中说出第一句（最多 20 个汉字），不会有话机振铃。',
  },
  'speechTest.say': { en: 'Say it in a test call', zh: '语音测试' },
  'speechTest.emergency': {
    en: 'Heard "{heard}" in {ms} ms, and queued the call as an emergency',
    zh: '识别为“{heard}”，用时 {ms} 毫秒，已按急救来电排队',
  },
  'speechTest.routine': {
    en: 'Heard "{heard}" in {ms} ms; not escalated at once',
    zh: '识别为“{heard}”，用时 {ms} 毫秒，未直接转急救',
  },
  'speechTest.noAnswer': {
    en: 'The recogniser is not running, or is too busy',
    zh: '语音识别未运行或过于繁忙',
  },
  'speech.noDetector': {
    en: 'This model has no voice detector, so noise and music reach it and short words may be missed. Install a speech pack of release 1.4 or later.',
    zh: '该模型不含语音活动检测，噪声和音乐会被送去识别，短词也可能漏听。请安装 1.4 或更高版本的语音包。',
  },
  'clips.title': { en: 'Judge the model on your own calls', zh: '用本院录音评测模型' },
  'clips.help': {
    en: 'Add clips of one speaker, each of at most {seconds} seconds, and type what is said. Twenty clips give a first impression. Nothing is stored.',
    zh: '添加只有一人说话的录音片段（每段不超过 {seconds} 秒），并输入所说的内容。约二十段即可初步判断。录音和结果均不保存。',
  },
  'clips.add': { en: 'Add clips', zh: '添加录音' },
  'clips.run': { en: 'Judge', zh: '开始评测' },
  'clips.remove': { en: 'Remove', zh: '移除' },
  'clips.file': { en: 'Clip', zh: '录音' },
  'clips.said': { en: 'What is said', zh: '实际内容' },
  'clips.saidHelp': { en: 'Type the words of this clip', zh: '请输入这段录音的内容' },
  'clips.heard': { en: 'What was heard', zh: '识别结果' },
  'clips.nothing': { en: 'No speech was found', zh: '未检测到语音' },
  'clips.unreadable': {
    en: '{name} is not a supported audio file. Convert it to WAV or MP3.',
    zh: '无法识别音频文件 {name}，请转换为 WAV 或 MP3。',
  },
  'clips.tooLong': {
    en: '{name} is longer than {seconds} seconds. Cut out one sentence.',
    zh: '{name} 超过 {seconds} 秒，请剪出其中一句话。',
  },
  'clips.silent': { en: '{name} is silent. Choose another clip.', zh: '{name} 没有声音，请换一段录音。' },
  'clips.total.node': { en: 'Node and model', zh: '节点与模型' },
  'clips.total.clips': { en: 'Clips tested', zh: '已评测录音' },
  'clips.total.errors': { en: 'Character error rate', zh: '字错误率' },
  'clips.total.keywords': { en: 'Keywords found', zh: '关键词命中' },
  'clips.total.emergencies': { en: 'Emergencies found', zh: '急症命中' },
  'clips.total.speed': { en: 'Time for 1 s of audio', zh: '每秒录音的识别用时' },
  'clips.found': { en: '{found} of {said}; {extra} false', zh: '{found} / {said}，误报 {extra}' },
  'clips.speedValue': { en: '{seconds} s', zh: '{seconds} 秒' },
  'audit.speechClipTested': { en: 'Speech recognition tested on a clip', zh: '用录音评测语音识别' },
  'approvalAction.speechPack': { en: 'Install the speech pack {subject}', zh: '安装语音包 {subject}' },
  'audit.speechPackUploaded': { en: 'Speech pack uploaded', zh: '上传语音包' },
  'audit.speechPackInstalled': { en: 'Speech pack installed', zh: '安装语音包' },
  'audit.speechDeclined': { en: 'Speech recognition declined', zh: '确认不使用语音识别' },
  'audit.speechAccepted': { en: 'Speech recognition turned on again', zh: '恢复使用语音识别' },
  'alarm.speechPackMissing': {
    en: "Node {node} cannot install the site's speech pack",
    zh: '节点 {node} 无法安装本站点的语音包',
  },
  'alarm.speechPackMissing.next': {
    en: 'It keeps the models that it has, if any. The Speech page shows the reason.',
    zh: '该节点继续使用原有模型（如有）。请在“设置 → 语音识别”页面查看原因。',
  },
  'speech.state.ready': { en: 'Running', zh: '运行中' },
  'speech.state.loading': { en: 'Loading the model', zh: '正在加载模型' },
  'speech.state.failed': { en: 'Failed', zh: '故障' },
  'speech.state.off': { en: 'Not enabled', zh: '未启用' },
  'speech.state.unknown': { en: 'Unknown', zh: '未知' },
  'speech.failedHelp': {
    en: 'Calls on this node are not recognised. Keys still work.',
    zh: '该节点上的通话不做识别，按键不受影响。',
  },
  'speech.nodeOff': {
    en: 'Calls that this node handles are not recognised. It needs the speech pack.',
    zh: '该节点接管的通话不做识别。该节点需要语音包。',
  },
  'speech.nodeUnknown': {
    en: 'Call control on this node is not responding.',
    zh: '该节点的呼叫控制没有响应。',
  },
  'speech.engine.local': { en: 'Local model: {model}', zh: '本机模型：{model}' },
  'speech.engine.funasr': { en: 'FunASR server: {model}', zh: 'FunASR 服务器：{model}' },
  'speech.usage': {
    en: 'Load {load}% · {backlog} waiting · Memory {memory}',
    zh: '负载 {load}% · 待识别 {backlog} 句 · 内存 {memory}',
  },
  'speech.priority': { en: 'By priority', zh: '按优先级' },
  'speech.priority.waiting': { en: 'IVR, queue', zh: 'IVR 和排队' },
  'speech.priority.caller': { en: 'Callers', zh: '通话中的来电人' },
  'speech.priority.agent': { en: 'Agents', zh: '坐席' },
  'speech.streams': { en: 'Streams', zh: '路数' },
  'speech.recognised': { en: 'Heard', zh: '已识别' },
  'speech.skipped': { en: 'Skipped', zh: '已跳过' },
  'speech.since': { en: 'Utterances since {time}', zh: '句数自 {time} 起累计' },
  'speech.keywords': { en: 'Emergency keywords', zh: '急症关键词' },
  'speech.period': { en: 'Period', zh: '统计时段' },
  'speech.days': { en: '{days} days', zh: '{days} 天' },
  'speech.hits': { en: 'Hits', zh: '命中' },
  'speech.otherHits': { en: 'Not marked as false', zh: '未标记为误报' },
  'speech.falseAlarms': { en: 'False alarms', zh: '误报' },
  'speech.answerMedian': { en: 'Answer time (median)', zh: '接听用时（中位数）' },
  'speech.answerP95': { en: 'Answer time (p95)', zh: '接听用时（P95）' },
  'speech.routed': { en: 'Routed to a department', zh: '按语音转到科室的来电' },
  'speech.tooLate': { en: 'Heard after hang-up', zh: '挂机后才识别出' },
  'speech.median': { en: 'Median', zh: '中位数' },
  'speech.p95': { en: 'p95', zh: 'P95' },
  'speech.hitsChart': { en: 'Hits per day', zh: '每日命中次数' },
  'speech.answerChart': {
    en: 'From keyword to emergency agent (seconds)',
    zh: '从关键词到急救坐席接听（秒）',
  },
  'speech.phrase': { en: 'Keyword', zh: '关键词' },
  'speech.place': { en: 'Where', zh: '命中位置' },
  'speechPlace.ivr': { en: 'IVR', zh: 'IVR' },
  'speechPlace.queue': { en: 'Queue', zh: '排队中' },
  'speechPlace.conversation': { en: 'Conversation', zh: '通话中' },
  'speech.noHits': {
    en: 'No emergency keyword was heard in this period.',
    zh: '该时段内没有识别到急症关键词。',
  },
  'speech.qualityHelp': {
    en: 'Agents and supervisors mark false alarms. Answer time covers the calls that became emergencies and were then answered. Missed keywords cannot be counted; review recordings to find them.',
    zh: '误报由坐席或主管标记。接听用时只统计转为急救后被接听的来电。漏报无法自动统计，请抽听录音核查。',
  },
  'speech.history': { en: 'Last 24 hours', zh: '最近 24 小时' },
  'speech.loadChart': { en: 'Peak load (%)', zh: '峰值负载（%）' },
  'speech.skippedChart': { en: 'Skipped utterances', zh: '跳过的句数' },
  'speech.nothingSkipped': { en: 'Nothing was skipped.', zh: '没有跳过任何语句。' },
  'speech.historyHelp': {
    en: 'Under overload, agents are skipped first, then callers in a conversation, and callers in the IVR or a queue last. A skipped utterance is not checked for keywords. The charts start again when the panel restarts.',
    zh: '过载时先跳过坐席的话，再跳过通话中来电人的话，IVR 和排队中的来电人最优先。跳过的语句不做关键词检测。管理面板重启后图表重新开始记录。',
  },
  'alarm.speechUnavailable': {
    en: 'Speech recognition is unavailable on node {node}',
    zh: '节点 {node} 的语音识别不可用',
  },
  'alarm.speechUnavailable.next': {
    en: 'Calls and keys still work, but spoken emergency keywords are not heard. The Speech page shows the reason.',
    zh: '通话和按键不受影响，但无法识别急症关键词。请在“设置 → 语音识别”页面查看原因。',
  },
  'alarm.speechMissing': {
    en: 'Speech recognition is not enabled on node {node}, but is on its partner',
    zh: '节点 {node} 未启用语音识别，而其对端节点已启用',
  },
  'alarm.speechMissing.next': {
    en: 'Spoken emergency keywords are not heard on this node. Install a speech pack on the Speech page.',
    zh: '该节点上的通话无法识别急症关键词。请在“设置 → 语音识别”页面安装语音包。',
  },
  'alarm.speechOverloaded': {
    en: 'Speech recognition on node {node} is overloaded, and has skipped utterances in the last 10 minutes',
    zh: '节点 {node} 的语音识别过载，最近 10 分钟内跳过了部分语句',
  },
  'alarm.speechOverloaded.next': {
    en: 'The Speech page shows what was skipped. If it recurs, add CPU cores or use a FunASR server.',
    zh: '请在“设置 → 语音识别”页面查看跳过了哪些语句。如果反复出现，请增加 CPU 核数或改用 FunASR 服务器。',
  },
  'audit.transcriptViewed': { en: 'Live transcript viewed', zh: '查看实时转写' },
} satisfies TextTable;

export const hints = defineHints('speechApi', {
  testSentence: {
    en: 'Enter a Chinese sentence of at most 20 characters.',
    zh: '请输入不超过 20 个字的中文句子。',
  },
  clip: {
    en: 'Send a WAV file in base64: 8 kHz, mono, 16-bit or A-law, at most 12 seconds, and not silent.',
    zh: '请发送 base64 编码的 WAV 文件：8 kHz、单声道、16 位或 A 律，不超过 12 秒，且不能没有声音。',
  },
  clipText: {
    en: 'Enter what is said in the clip, in at most 200 characters.',
    zh: '请输入录音中所说的内容，不超过 200 个字。',
  },
  cursor: { en: 'Use the cursor of the previous response.', zh: '请使用上一次响应返回的游标。' },
});

declare module '#web-admin/ui/messages.js' {
  interface Messages extends Readonly<typeof messages> {}
}
