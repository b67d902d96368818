/** Texts for voicemail. */
import { defineHints, type TextTable } from '#cluster/base/text-table.js';

export const messages = {
  'nav.voicemail': { en: 'Voicemail', zh: '语音留言' },
  'voicemail.callback': { en: 'Callback', zh: '自动回拨' },
  'voicemail.noAudio': { en: 'No audio stored', zh: '暂无录音' },
  'voicemail.length': { en: '{seconds} s', zh: '{seconds} 秒' },
  'voicemail.callLost': { en: 'The call was cut off', zh: '通话中断' },
  'voicemailCallback.waiting': { en: 'Waits for a free agent', zh: '等待空闲坐席' },
  'voicemailCallback.done': { en: 'The caller has been reached since', zh: '留言后已通过话' },
  'voicemailCallback.givenUp': { en: 'Callback not reached or cancelled', zh: '自动回拨未接通或已取消' },
  'missedCalls.call': { en: 'Call back', zh: '回拨' },
  'missedCalls.calls': { en: 'Missed {count} times', zh: '未接 {count} 次' },
  'missedCalls.attempts': { en: 'Attempts to call back: {count}', zh: '已回拨 {count} 次' },
  'step.voicemailStarted': { en: 'Voicemail', zh: '语音留言' },
  'step.voicemailHandled': { en: 'Voicemail handled', zh: '留言已处理' },
  'recordingCause.voicemail': { en: 'Voicemail', zh: '语音留言' },
  'recordingCause.voicemailEnded': { en: 'End of the message', zh: '留言结束' },
  'audit.voicemailHandled': { en: 'Voicemail marked as handled', zh: '标记留言为已处理' },
  'voicemail.listen': { en: 'Request access', zh: '申请调阅' },
  'voicemail.play': { en: 'Play message', zh: '播放留言' },
  'voicemail.mayNotPlay': {
    en: 'To play it, ask a duty manager or compliance officer for a grant',
    zh: '无权播放，请值班主任或合规专员授权',
  },
  'voicemail.off': { en: 'Off', zh: '关闭' },
  'voicemail.ruleHelp': {
    en: 'Lets a caller leave a message instead of being disconnected after the announcement.',
    zh: '来电原本会在提示音后被挂断时，改为请来电者留言。',
  },
  'voicemailMode.afterHours': { en: 'After hours', zh: '下班后' },
  'voicemailMode.overflow': { en: 'After the maximum wait', zh: '排队超时后' },
  'voicemailMode.both': { en: 'After hours and after the maximum wait', zh: '下班后和排队超时后' },
  'voicemail.grants': { en: 'Voicemail grants', zh: '留言授权' },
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
  'nav.missedCalls': { en: 'Missed call', zh: '未接来电' },
  'step.announcementExit': { en: 'Closing announcement ended', zh: '结束语播报结束' },
  'step.voicemailExit': { en: 'Left the mailbox', zh: '离开语音信箱' },
  'step.missedCallExpired': {
    en: 'Left the task list without a call back',
    zh: '超期未回拨，已移出任务列表',
  },
  'step.missedCallDismissed': { en: 'Dismissed from the missed calls', zh: '标记为无需回拨' },
  'audit.missedCallDismissed': { en: 'Missed call dismissed', zh: '将未接来电标记为无需回拨' },
  'audit.voicemailGranted': { en: 'Standing voicemail grant signed', zh: '签署科室留言长期授权' },
  'audit.voicemailGrantRevoked': { en: 'Standing voicemail grant revoked', zh: '撤销科室留言长期授权' },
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
    en: 'A duty manager or compliance officer renews them under Tasks > Voicemail grants, and a second person approves.',
    zh: '请值班主任或合规专员在“任务 > 留言授权”中续期，并由另一人审批。',
  },
  'auditDetail.listeners': { en: 'Listeners: {value}', zh: '调阅人：{value}' },
} satisfies TextTable;

export const hints = defineHints('voicemailApi', {
  members: { en: 'Choose 1 to 300 members of the department.', zh: '请选择 1 至 300 名本科室成员。' },
});

declare module '#web-admin/ui/messages.js' {
  interface Messages extends Readonly<typeof messages> {}
}
