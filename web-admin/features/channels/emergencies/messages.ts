import type { TextTable } from '#cluster/base/text-table.js';

export const messages = {
  'nav.emergencies': { en: 'Emergencies', zh: '急救事件' },
  'emergencies.help': {
    en: 'An emergency stays here until a conversation has finished it, or a person records its outcome. Take it, reach the patient or send help, then close it.',
    zh: '急救事件在通话或会话正常完成、或登记处理结果之前会一直保留。请先认领，联系患者或派人前往，再登记结果。',
  },
  'emergencies.banner': {
    en: 'Open emergencies: {count}, oldest',
    zh: '{count} 个急救事件尚未处理完毕，最长',
  },
  'emergencies.show': { en: 'Open the list', zh: '查看急救事件' },
  'emergencies.none': { en: 'No open emergencies', zh: '暂无未关闭的急救事件' },
  'emergencies.calm': { en: 'No emergency is waiting', zh: '暂无等待处理的急救' },
  'emergencies.stale': {
    en: 'The database cannot be read. This list shows new calls and the last known entries; record outcomes when it is back.',
    zh: '数据库暂时无法读取。当前显示新来电和最近已知的事件，请在恢复后登记结果。',
  },
  'emergencies.age': { en: 'Age', zh: '已持续' },
  'emergencies.state': { en: 'State', zh: '状态' },
  'emergencies.from': { en: 'From', zh: '来源' },
  'emergencies.owner': { en: 'Owner', zh: '负责人' },
  'emergencies.opened': { en: 'Opened', zh: '发生时间' },
  'emergencies.closedAt': { en: 'Closed', zh: '关闭时间' },
  'emergencies.closed': { en: 'Recently closed', zh: '最近关闭' },
  'emergencies.outcome': { en: 'Outcome', zh: '处理结果' },
  'emergencies.outcomeNeeded': { en: 'Choose an outcome.', zh: '请选择处理结果。' },
  'emergencies.note': { en: 'Note (optional)', zh: '备注（选填）' },
  'emergencies.noNumber': { en: 'No number', zh: '无号码' },
  'emergencies.numberHelped': {
    en: 'This number has been connected to an agent since. Check that the patient was helped.',
    zh: '该号码此后已与坐席接通，请确认患者是否已得到帮助。',
  },
  'outcomePrompt.ask': { en: 'How did this emergency end?', zh: '本次急救的结果？' },
  'outcomePrompt.helped': { en: 'Helped', zh: '已处理' },
  'outcomePrompt.notEmergency': { en: 'Not urgent', zh: '非紧急' },
  'outcomePrompt.nuisance': { en: 'Nuisance', zh: '骚扰' },
  'outcomePrompt.nuisanceSure': {
    en: 'The caller is hung up, and is not called back.',
    zh: '系统将挂断该来电，且不会回拨。',
  },
  'outcomePrompt.earlier': {
    en: 'An emergency of this number from {time} is still open.',
    zh: '该号码 {time} 的急救事件尚未关闭。',
  },
  'outcomePrompt.covers': {
    en: 'Your answer closes it too, except Nuisance on an incoming call.',
    zh: '您选择的结果将同时关闭该事件（对来电选择“骚扰”除外）。',
  },
  'outcomePrompt.keep': { en: 'Another patient: keep it open', zh: '是另一位患者，保持未关闭' },
  'emergencies.select': { en: 'Select this emergency', zh: '选择此事件' },
  'emergencies.take': { en: 'Take', zh: '认领' },
  'emergencies.close': { en: 'Record outcome', zh: '登记结果' },
  'emergencies.closeMany': {
    en: 'Record one outcome for all ({count})',
    zh: '为 {count} 个事件登记同一结果',
  },
  'emergencies.closeHelp': {
    en: 'Saving closes the emergency, and stops its alarm and its automatic callback.',
    zh: '保存后事件即关闭，其告警和自动回拨随之停止。',
  },
  'emergencies.closeGroup': { en: 'Close the group', zh: '整组关闭' },
  'emergencies.closeGroupHelp': {
    en: 'A real patient may be among them. Read them first with “Show the next ones”.',
    zh: '其中可能有真实患者，请先通过“查看后续事件”逐批核对。',
  },
  'emergencies.group': {
    en: '{count} more are open: {department}, {channel}. None of them is on the line.',
    zh: '另有 {count} 个未关闭事件（{department}，{channel}），均已不在线。',
  },
  'emergencies.next': { en: 'Show the next ones', zh: '查看后续事件' },
  'emergencies.first': {
    en: 'Older open emergencies are not shown. Back to the oldest',
    zh: '更早的未关闭事件未显示，返回最早的事件',
  },
  'emergencies.excess': {
    en: 'The last of {count} messages of a flood:',
    zh: '大量涌入的 {count} 条消息中的最后一条：',
  },
  'emergencies.endCall': { en: 'End nuisance call', zh: '挂断骚扰电话' },
  'emergencies.endCallSure': {
    en: 'Hang up on this caller? There will be no callback.',
    zh: '确定挂断该来电？系统不会回拨。',
  },
  'emergencies.answer': { en: 'Answer at my seat', zh: '去我的坐席接听' },
  'emergencies.getAnswered': { en: 'Have it answered now', zh: '请立即安排人员接听' },
  'emergencies.notPatient': { en: 'Not a patient?', zh: '不是患者？' },
  'emergencies.endWaitingSure': {
    en: 'Nobody is talking to this caller. Hang up only if you know that it is a nuisance call. There will be no callback.',
    zh: '目前没有人与该来电者通话。只有确知是骚扰电话才可挂断，系统不会回拨。',
  },
  'emergencyChannel.call': { en: 'Call', zh: '电话' },
  'emergencyChannel.chat': { en: 'Chat', zh: '在线咨询' },
  'emergencyChannel.sms': { en: 'SMS', zh: '短信' },
  'emergencyState.waiting': { en: 'Waiting for an answer', zh: '等待应答' },
  'emergencyState.gone': { en: 'Needs follow-up', zh: '需人工跟进' },
  'emergencyState.callback': { en: 'Being called back', zh: '自动回拨中' },
  'emergencyState.calledAgain': { en: 'Number is on the line again', zh: '该号码再次接入' },
  'emergencyState.talking': { en: 'In conversation', zh: '正在沟通' },
  'emergencyReason.rejected': { en: 'The system could not connect the call', zh: '系统未能接通该来电' },
  'emergencyReason.possibleCopy': {
    en: 'Please check: a second caller, or our own call forwarded back. Ask at this number whether anyone else has called, and ask the duty doctor to switch off call forwarding.',
    zh: '请核实：可能是另一位来电者，也可能是被转移回来的本院去电。请询问该号码是否另有人来电，并请值班医生关闭手机的呼叫转移。',
  },
  'emergencyReason.suspected': {
    en: 'May be urgent; the patient did not confirm',
    zh: '疑似紧急，患者未确认',
  },
  'emergencyReason.unopened': { en: 'The message could not open a chat', zh: '该消息未能建立会话' },
  'emergencyReason.unreadable': {
    en: 'Not checked automatically; please read it',
    zh: '未能自动识别，请人工阅读',
  },
  'emergencyOutcome.helped': { en: 'Patient reached and helped', zh: '已联系患者并处理' },
  'emergencyOutcome.referred': {
    en: 'Passed to a doctor or the ambulance service',
    zh: '已转交医生或急救中心',
  },
  'emergencyOutcome.unreachable': { en: 'Could not be reached', zh: '无法联系' },
  'emergencyOutcome.notEmergency': { en: 'Not an emergency', zh: '非紧急情况' },
  'emergencyOutcome.nuisance': { en: 'Nuisance', zh: '骚扰' },
  'emergencyOutcome.conversation': { en: 'Conversation finished', zh: '沟通已完成' },
  'emergencyOutcome.calledBack': { en: 'Called back', zh: '回拨已完成' },
  'emergencyOutcome.endedByAgent': { en: 'Ended by the agent', zh: '坐席主动结束' },
  'emergencyOutcome.withdrawn': { en: 'Escalation undone', zh: '已撤销升级' },
  'emergencyOutcome.moved': { en: 'Continued in another call', zh: '已转至另一通话' },
  'alarm.emergencyOpen': {
    en: 'An emergency is open, and nobody is with the patient',
    zh: '有急救事件无人跟进',
  },
  'alarm.emergencyOpen.next': {
    en: 'An agent or supervisor of its department, or the duty manager, should take it under Emergencies, reach the patient and record the outcome. If there are many nuisance calls, ask the carrier to trace and block them.',
    zh: '请所属科室的坐席、主管或值班主任在“急救事件”页认领，联系患者并登记结果。如有大量骚扰电话，请联系运营商溯源并拦截。',
  },
  'alarm.emergencyOutcomeDue': { en: 'An emergency needs its outcome', zh: '有急救事件待登记结果' },
  'alarm.emergencyOutcomeDue.next': {
    en: 'The number has been connected to an agent, who has not said how it ended. There is no further callback. Ask the agent or call the patient, and record the outcome under Emergencies.',
    zh: '该号码已与坐席接通，但坐席未登记结果，系统不再回拨。请询问坐席或联系患者，并在“急救事件”页登记结果。',
  },
  'alarm.emergencyPossibleCopy': { en: 'An emergency call needs checking', zh: '有一通急救来电待核实' },
  'alarm.emergencyPossibleCopy.next': {
    en: 'It began and ended with a call that the system made, so it may be that call, forwarded back. It is not called back automatically. Ask at that number whether a second person has called, and record the outcome under Emergencies.',
    zh: '该来电与系统的一通去电同时开始、同时结束，可能是被呼叫转移回来的去电，系统不会自动回拨。请向该号码核实是否另有人来电，并在“急救事件”页登记结果。',
  },
  'alarm.emergencyRejected': {
    en: 'The system could not connect an emergency call',
    zh: '系统未能接通急救来电',
  },
  'alarm.emergencyRejected.next': {
    en: 'Check under Emergencies that the caller has been reached. Find the cause in the call history and the call control log. After the entry is closed, a warning stays until an hour after the call.',
    zh: '请在“急救事件”页确认已联系上来电者，并在通话记录和呼叫控制日志中查找原因。事件关闭后，警告保留至来电后一小时。',
  },
  'audit.emergencyTaken': { en: 'Took an emergency', zh: '认领急救事件' },
  'audit.emergencyClosed': { en: 'Closed an emergency', zh: '关闭急救事件' },
  'audit.emergencyWordGiven': { en: 'Said how an emergency call ended', zh: '登记急救通话结果' },
  'audit.emergencyGroupClosed': { en: 'Closed a group of emergencies', zh: '整组关闭急救事件' },
  'auditDetail.emergencyOutcome': { en: 'Outcome: {value}', zh: '处理结果：{value}' },
} satisfies TextTable;

declare module '#web-admin/ui/messages.js' {
  interface Messages extends Readonly<typeof messages> {}
}
