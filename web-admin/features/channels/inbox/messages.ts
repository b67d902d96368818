/** Texts for chats and SMS conversations. */
import { defineHints, type TextTable } from '#cluster/base/text-table.js';

export const messages = {
  'nav.conversations': { en: 'Conversations', zh: '在线会话' },
  'inbox.unanswered': { en: 'Waiting for a reply', zh: '等待回复' },
  'inbox.isOffline': { en: 'Panel closed', zh: '未开面板' },
  'inbox.limit': { en: 'Concurrent conversations', zh: '同时接待上限' },
  'inbox.changeLimit': { en: 'Change limit', zh: '修改上限' },
  'inbox.limitsHelp': {
    en: 'An agent gets conversations while ready and with the workspace open. With a limit of 0, the agent takes only calls.',
    zh: '坐席处于空闲状态且打开工作台时才会分配会话。上限为 0 的坐席只接听电话。',
  },
  'inbox.next': { en: 'Next conversation, or the phone', zh: '切换到下一个会话或电话' },
  'inbox.load': { en: '{active} of {limit} conversations', zh: '会话 {active}（上限 {limit}）' },
  'inbox.waiting': { en: '{count} queued', zh: '排队 {count}' },
  'inbox.notTheCaller': {
    en: "The panels show this conversation's patient, not the caller",
    zh: '下方是本会话患者的信息，不是来电者的',
  },
  'inbox.messages': { en: 'Messages', zh: '消息记录' },
  'inbox.reply': { en: 'Reply', zh: '回复' },
  'inbox.replyHelp': { en: 'Type a reply. Shift+Enter starts a new line.', zh: '输入回复，Shift+Enter 换行' },
  'inbox.sending': { en: 'Sending…', zh: '发送中…' },
  'inbox.notSent': { en: 'This reply could not be sent: {reason}', zh: '以下回复未能发送：{reason}' },
  'inbox.call': { en: 'Call', zh: '外呼' },
  'inbox.transfer': { en: 'Transfer', zh: '转接' },
  'inbox.transferTitle': { en: 'Transfer the conversation', zh: '转接会话' },
  'inbox.agentsOnline': { en: '{count} online', zh: '{count} 人在线' },
  'inbox.noTarget': {
    en: 'No other agent is online. Create a ticket for the department instead.',
    zh: '没有其他在线坐席，请为相关科室创建工单。',
  },
  'inbox.end': { en: 'End', zh: '结束' },
  'inbox.endTitle': { en: 'End the conversation with a disposition', zh: '选择小结代码并结束会话' },
  'inbox.outcomeTitle': { en: 'What came of this emergency?', zh: '请选择急救的处理结果' },
  'inbox.outcomeRequired': {
    en: 'A reply does not close an emergency. Stay in the conversation until you can choose an outcome.',
    zh: '回复患者不等于处理完毕。请继续会话，直到可以选择处理结果。',
  },
  'inbox.replyFirst': { en: 'Back to the conversation', zh: '返回会话' },
  'inbox.leaveOpen': { en: 'Not finished: keep the emergency open', zh: '尚未处理完，保留急救事件' },
  'inbox.ownEmergency': { en: 'An emergency is waiting for your reply', zh: '有急救会话等待您回复' },
  'inbox.answerNow': { en: 'Open it', zh: '立即查看' },
  'inbox.offerQueued': { en: 'An emergency conversation has no agent', zh: '有急救会话无人接待' },
  'inbox.offerUnanswered': { en: '{name} has not replied to an emergency', zh: '{name}尚未回复急救会话' },
  'inbox.offerCount': { en: '{count} waiting', zh: '共 {count} 个' },
  'inbox.take': { en: 'I will reply', zh: '我来回复' },
  'inbox.soundBlocked': {
    en: 'Click anywhere in this page, so that the browser plays the emergency sound.',
    zh: '请点击页面任意位置，浏览器才能播放急救提示音。',
  },
  'inbox.wrapUp': { en: 'Disposition', zh: '小结' },
  'inbox.wrapUpHelp': { en: 'Press F9 to choose a disposition.', zh: '请按 F9 选择小结代码。' },
  'inbox.read': { en: 'Read', zh: '查看' },
  'inbox.historyTitle': { en: 'Earlier conversation', zh: '历史会话' },
  'canned.title': { en: 'Canned replies', zh: '快捷回复' },
  'canned.help': {
    en: "An agent types / to choose from the replies of the conversation's department and of the hospital.",
    zh: '坐席输入 / 即可选用会话所属科室和全院通用的快捷回复。',
  },
  'canned.hospital': { en: 'Whole hospital', zh: '全院通用' },
  'canned.dutyManagerOnly': { en: 'Edited by the duty manager', zh: '由值班主任维护' },
  'canned.none': { en: 'No replies yet.', zh: '暂无快捷回复。' },
  'canned.noMatch': { en: 'No canned reply matches.', zh: '没有匹配的快捷回复。' },
  'canned.add': { en: 'Add a reply', zh: '添加回复' },
  'canned.remove': { en: 'Remove this reply', zh: '删除此回复' },
  'conversationChannel.chat': { en: 'Chat', zh: '在线咨询' },
  'conversationChannel.sms': { en: 'SMS', zh: '短信' },
  'conversationState.bot': { en: 'With the bot', zh: '机器人接待' },
  'conversationState.queued': { en: 'Queued', zh: '排队中' },
  'conversationState.active': { en: 'Active', zh: '接待中' },
  'conversationState.ended': { en: 'Ended', zh: '已结束' },
  'conversationEnd.patient': { en: 'Ended by the patient', zh: '患者已结束' },
  'conversationEnd.agent': { en: 'Ended by the agent', zh: '坐席已结束' },
  'conversationEnd.timeout': { en: 'Timed out', zh: '超时结束' },
  'conversationSender.patient': { en: 'Patient', zh: '患者' },
  'conversationSender.bot': { en: 'Automatic', zh: '自动消息' },
  'conversationNotice.queued': { en: 'Queued', zh: '进入排队' },
  'conversationNotice.assigned': { en: 'Assigned to {name}', zh: '已分配给{name}' },
  'conversationNotice.transferred': { en: 'Transferred to a queue', zh: '已转接至科室队列' },
  'conversationNotice.requeued': { en: 'Queued again: the agent has left', zh: '坐席已离开，重新排队' },
  'conversationNotice.emergency': {
    en: 'Emergency: the patient is advised to call 120',
    zh: '疑似急症，已提示患者拨打 120',
  },
  'conversationNotice.callbackQueued': { en: 'Emergency callback queued', zh: '急救回拨已排队' },
  'conversationNotice.callbackRefused': {
    en: 'Emergency callback not queued; call the patient',
    zh: '急救回拨未能排队，请外呼患者',
  },
  'conversationNotice.closed': { en: 'No agent was free', zh: '暂无空闲坐席' },
  'conversationNotice.ended': { en: 'Ended', zh: '会话结束' },
  'suspicion.asked': {
    en: 'This may be an emergency. The patient has been asked; without an answer it escalates.',
    zh: '可能是急症。已询问患者，未答复将自动转为急救。',
  },
  'suspicion.hinted': {
    en: 'This may be an emergency. Ask the patient, and press F4 if it is.',
    zh: '可能是急症。请向患者确认，如属实请按 F4。',
  },
  'emergencyCallback.offered': {
    en: 'Possible emergency. A callback has been offered.',
    zh: '疑似急救。已向患者提供立即回拨。',
  },
  'emergencyCallback.requested': {
    en: 'Possible emergency. The patient has asked for a callback.',
    zh: '疑似急救。患者已请求回拨。',
  },
  'emergencyCallback.queued': {
    en: 'Possible emergency. The callback has gone to the emergency seats.',
    zh: '疑似急救。回拨已交给急救坐席。',
  },
  'emergencyCallback.refused': {
    en: 'Possible emergency. The callback could not be queued: call the patient now.',
    zh: '疑似急救。回拨未能排队，请立即外呼患者。',
  },
  'alarm.emergencyTextUnanswered': {
    en: 'Emergency chats or SMS without a reply: {detail}',
    zh: '有 {detail} 个急救会话无人回复',
  },
  'alarm.emergencyTextUnanswered.next': {
    en: 'Open the console, then assign each to an agent or call the patient.',
    zh: '请打开监控台，将其转接给坐席或直接外呼患者。',
  },
  'audit.conversationViewed': { en: 'Conversation viewed', zh: '查看会话' },
  'audit.conversationDenied': { en: 'Access to a conversation refused', zh: '访问会话被拒绝' },
  'audit.conversationTransferred': { en: 'Conversation transferred', zh: '转接会话' },
  'audit.conversationTaken': { en: 'Emergency conversation taken', zh: '接手急救会话' },
  'audit.conversationEscalated': { en: 'Conversation escalated to emergency', zh: '会话转为急救' },
  'audit.conversationFalseAlarm': { en: 'Conversation reported as a false alarm', zh: '会话标记为误报' },
  'audit.conversationEnded': { en: 'Conversation ended', zh: '结束会话' },
  'audit.conversationLimitSet': { en: 'Conversation limit changed', zh: '修改接待上限' },
  'audit.cannedRepliesSaved': { en: 'Canned replies changed', zh: '修改快捷回复' },
  'auditDetail.transferTarget': { en: 'to {value}', zh: '转至 {value}' },
  'auditDetail.conversationLimit': { en: 'limit {value}', zh: '上限 {value}' },
} satisfies TextTable;

export const hints = defineHints('inboxApi', {
  conversationId: { en: 'Enter a conversation ID.', zh: '请填写会话 ID。' },
  lastVersion: {
    en: 'Give the version of the last response, or none.',
    zh: '请提供上一次响应中的 version，或不提供。',
  },
  messageKey: {
    en: 'Use a new UUID for each message, and the same one to repeat it.',
    zh: '每条消息请使用新的 UUID，重发时沿用原 UUID。',
  },
  upTo10: { en: 'Enter a number from 0 to 10.', zh: '请填写 0 至 10 之间的数字。' },
});

declare module '#web-admin/ui/messages.js' {
  interface Messages extends Readonly<typeof messages> {}
}
