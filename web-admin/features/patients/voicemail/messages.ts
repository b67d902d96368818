/** Texts for voicemail. */
import { defineHints, type TextTable } from '#cluster/base/text-table.js';

export const messages = {
  'nav.voicemail': { en: 'Voicemail', zh: '语音留言' },
  'voicemail.open': { en: 'Open ({count})', zh: '待处理（{count}）' },
  'voicemail.handled': { en: 'Handled', zh: '已处理' },
  'voicemail.time': { en: 'Left at', zh: '留言时间' },
  'voicemail.callback': { en: 'Callback', zh: '回拨' },
  'voicemail.handledBy': { en: 'Handled by', zh: '处理人' },
  'voicemail.noAudio': { en: 'No audio stored', zh: '暂无录音' },
  'voicemail.mark': { en: 'Mark as handled', zh: '标记为已处理' },
  'voicemail.markSure': { en: 'Mark this message as handled?', zh: '确定将该留言标记为已处理？' },
  'voicemail.markAndCancel': {
    en: 'Mark this message as handled and cancel its callback?',
    zh: '确定将该留言标记为已处理，并取消回拨？',
  },
  'voicemail.marked': { en: 'Marked as handled', zh: '已标记为已处理' },
  'voicemailCallback.none': { en: 'Not requested', zh: '未生成' },
  'voicemailCallback.waiting': { en: 'Waiting', zh: '等待回拨' },
  'voicemailCallback.calling': { en: 'Calling', zh: '正在回拨' },
  'voicemailCallback.done': { en: 'Done', zh: '已完成' },
  'voicemailCallback.givenUp': { en: 'Not reached or cancelled', zh: '未接通或已取消' },
  'step.voicemailStarted': { en: 'Voicemail', zh: '语音留言' },
  'step.voicemailHandled': { en: 'Voicemail handled', zh: '留言已处理' },
  'recordingCause.voicemail': { en: 'Voicemail', zh: '语音留言' },
  'recordingCause.voicemailEnded': { en: 'End of the message', zh: '留言结束' },
  'audit.voicemailHandled': { en: 'Voicemail marked as handled', zh: '标记留言为已处理' },
  'voicemail.help': {
    en: 'Each message opens a ticket, requests a callback and lights the department’s message lamps. The listeners that its standing grant names can play the message; every playback is audited.',
    zh: '每条留言都会生成一张工单和一个回拨任务，并点亮科室话机的留言灯。科室长期授权中指定的调阅人可直接播放；每次播放都记入审计日志。',
  },
  'voicemail.none': {
    en: 'No messages. Turn on voicemail on a department’s page, or add a voicemail step to an IVR flow.',
    zh: '暂无留言。可在科室页面开启语音留言，或在 IVR 流程中加入留言节点。',
  },
  'voicemail.listen': { en: 'Request access', zh: '申请调阅' },
  'voicemail.play': { en: 'Play message', zh: '播放留言' },
  'voicemail.ticket': { en: 'Ticket', zh: '工单' },
  'voicemail.off': { en: 'Off', zh: '关闭' },
  'voicemail.ruleHelp': {
    en: 'Lets a caller leave a message instead of being disconnected after the announcement.',
    zh: '来电原本会在提示音后被挂断时，改为请来电者留言。',
  },
  'voicemailMode.afterHours': { en: 'After hours', zh: '下班后' },
  'voicemailMode.overflow': { en: 'After the maximum wait', zh: '排队超时后' },
  'voicemailMode.both': { en: 'After hours and after the maximum wait', zh: '下班后和排队超时后' },
  'voicemail.grants': { en: 'Standing grants', zh: '长期授权' },
  'voicemail.grantsHelp': {
    en: 'You choose the listeners and sign, and a second person approves. The listeners can then play the department’s voicemail for a year. The grant never covers a call recording.',
    zh: '由您指定调阅人并签名，经另一人审批后，调阅人在一年内可播放本科室的留言。授权不包括通话录音。',
  },
  'voicemail.noGrant': { en: 'None', zh: '未授权' },
  'voicemail.grantedBy': { en: 'Signed by {name}, valid until {date}', zh: '{name} 签署，有效期至 {date}' },
  'voicemail.renew': { en: 'Change or renew', zh: '变更或续期' },
  'voicemail.revoke': { en: 'Revoke', zh: '撤销' },
  'voicemail.revokeSure': {
    en: 'The department will no longer be able to play its messages. Revoke the grant?',
    zh: '撤销后，该科室将不能再播放留言。确定撤销？',
  },
  'voicemail.request': { en: 'Request', zh: '申请授权' },
  'voicemail.grantTitle': { en: 'Standing grant for {department}', zh: '{department}留言长期授权' },
  'voicemail.listeners': { en: 'Listeners', zh: '调阅人' },
  'voicemail.listenersHelp': {
    en: 'Before you add a new or reset account, check with its owner that they can log in. The present grant stays in force until this one is approved.',
    zh: '添加新建或重置过的账号前，请向本人确认其能够登录。新授权获批前，原授权继续有效。',
  },
  'voicemail.noMembers': {
    en: 'No agent or supervisor account belongs to this department. The security administrator can add one.',
    zh: '该科室没有坐席或主管账号，请联系安全管理员添加。',
  },
  'nav.missedCalls': { en: 'Missed calls', zh: '未接来电' },
  'missedCalls.help': {
    en: 'Callers of the last 7 days who did not reach an agent. A caller leaves the list after getting through or answering a call back.',
    zh: '最近 7 天未能接通坐席的来电者。来电者再次打通或回拨接通后，会自动从列表中移除。',
  },
  'missedCalls.more': {
    en: 'Only the latest 1,000 emergency callers and the latest 1,000 others are listed. Earlier ones appear as these are dealt with, and are all under Contacts.',
    zh: '急救来电和其他来电各只列出最近的 1000 个。处理后会显示更早的来电，全部记录可在“联络记录”中查看。',
  },
  'missedCalls.none': { en: 'No caller is waiting for a call back.', zh: '没有待回拨的来电。' },
  'missedCalls.time': { en: 'Latest call', zh: '最近来电' },
  'missedCalls.calls': { en: 'Missed calls', zh: '未接次数' },
  'missedCalls.attempts': { en: 'Attempts to call back', zh: '已回拨次数' },
  'missedCalls.dismiss': { en: 'Dismiss', zh: '无需回拨' },
  'missedCalls.dismissSure': {
    en: 'Remove this caller from the list without calling back?',
    zh: '不回拨，直接从列表中移除？',
  },
  'step.announcementExit': { en: 'Closing announcement ended', zh: '结束语播报结束' },
  'step.voicemailExit': { en: 'Left the mailbox', zh: '离开语音信箱' },
  'step.missedCallDismissed': { en: 'Dismissed from the missed calls', zh: '标记为无需回拨' },
  'audit.missedCallDismissed': { en: 'Missed call dismissed', zh: '将未接来电标记为无需回拨' },
  'audit.voicemailGranted': { en: 'Standing voicemail grant signed', zh: '签署科室留言长期授权' },
  'audit.voicemailGrantRevoked': { en: 'Standing voicemail grant revoked', zh: '撤销科室留言长期授权' },
  'missedCalls.search': { en: 'Number, department or reason', zh: '号码、科室或原因' },
  'missedCalls.dismissAllNote': {
    en: 'These callers leave the list without a call back. Emergency callers can only be dismissed one at a time.',
    zh: '这些来电者将从列表中移除，不再回拨。急救来电只能逐个处理。',
  },
  'missedCalls.call': { en: 'Call back', zh: '回拨' },
  'voicemailRenewal.keyRevoked': {
    en: 'A signer’s key was revoked: renew to play again',
    zh: '签署人的密钥已吊销，续期后方可播放',
  },
  'voicemailRenewal.expiring': { en: 'Expires soon', zh: '即将到期' },
  'alarm.voicemailGrantDue': {
    en: 'Standing voicemail grants need renewal',
    zh: '有科室的留言长期授权需要续期',
  },
  'alarm.voicemailGrantDue.next': {
    en: 'A duty manager or compliance officer renews them under Voicemail > Standing grants, and a second person approves.',
    zh: '请值班主任或合规专员在“语音留言 > 长期授权”中续期，并由另一人审批。',
  },
  'auditDetail.listeners': { en: 'Listeners: {value}', zh: '调阅人：{value}' },
} satisfies TextTable;

export const hints = defineHints('voicemailApi', {
  members: { en: 'Choose 1 to 300 members of the department.', zh: '请选择 1 至 300 名本科室成员。' },
});

declare module '#web-admin/ui/messages.js' {
  interface Messages extends Readonly<typeof messages> {}
}
