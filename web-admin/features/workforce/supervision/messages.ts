/** Texts for the supervisor console and requests for help. */
import { defineHints, type TextTable } from '#cluster/base/text-table.js';

export const messages = {
  'nav.supervisor': { en: 'Console', zh: '监控台' },
  'console.emergencyChats': { en: 'Emergency chats waiting', zh: '急救会话待回复' },
  'console.oldest': { en: 'Oldest waiting', zh: '当前最长等待' },
  'console.contacts': { en: 'Calls and chats', zh: '通话与会话' },
  'console.chats': { en: 'Chats / limit', zh: '会话 / 上限' },
  'console.force': { en: 'Set state', zh: '强制状态' },
  'console.forced': { en: '{name} has been set to “{state}”', zh: '已将 {name} 设为“{state}”' },
  'console.forcedAfterCall': {
    en: '{name} will be set to “{state}” after this call',
    zh: '{name} 将在本次通话结束后设为“{state}”',
  },
  'console.missedCalls': { en: 'Missed calls', zh: '多次未接' },
  'console.noAgents': {
    en: 'Your departments have no agents yet. Select Add agent.',
    zh: '您的科室还没有坐席。请点击“新增坐席”。',
  },
  'console.noDepartments': {
    en: 'Your account has no departments. Ask the security administrator to assign them under Settings → People.',
    zh: '您的账号尚未分配科室。请联系安全管理员在“设置 → 人员”页面分配。',
  },

  'help.ask': { en: 'Ask for help', zh: '求助主管' },
  'help.cancel': { en: 'Cancel help', zh: '取消求助' },
  'help.waiting': { en: 'Waiting for a supervisor', zh: '等待主管响应' },
  'help.asks': { en: 'Help requested: {name}', zh: '坐席求助：{name}' },
  'help.open': { en: 'Open the console', zh: '打开监控台' },
  'help.acknowledge': { en: 'Acknowledge', zh: '响应' },
  'help.acknowledgedBy': { en: 'Acknowledged by {name}', zh: '{name} 已响应' },

  'audit.agentStateForced': { en: 'Agent state forced', zh: '强制坐席状态' },
  'audit.helpRequested': { en: 'Help requested', zh: '坐席求助' },
  'audit.helpCancelled': { en: 'Help request cancelled', zh: '取消求助' },
  'audit.helpAcknowledged': { en: 'Help request acknowledged', zh: '响应求助' },
  'auditDetail.forcedState': { en: 'State: {value}', zh: '状态：{value}' },
  'emergencyAlert.ownHold': {
    en: 'Your emergency caller is still on hold. Return to the call now.',
    zh: '您的急救来电仍处于保持状态，请立即恢复通话。',
  },
  'emergencyAlert.noAudio': {
    en: 'An emergency call is connected, but the phone that answered sends no audio. Check that a person is there.',
    zh: '急救来电已接通，但接听方没有声音，请确认是否有人在接听。',
  },
  'emergencyAlert.held': {
    en: 'Ext. {seat} has kept an emergency caller on hold for over a minute. Check with the agent.',
    zh: '分机 {seat} 已将急救来电保持超过一分钟，请向坐席确认。',
  },
  'emergencyAlert.unanswered': {
    en: 'Nobody is answering an emergency call. Get someone to an emergency phone now.',
    zh: '有急救来电无人接听，请立即安排人员到急救话机接听。',
  },
} satisfies TextTable;

export const hints = defineHints('supervisionApi', {
  agentState: { en: 'Use ready, notReady or loggedOut.', zh: '请选择示闲、示忙或签出。' },
});

declare module '#web-admin/ui/messages.js' {
  interface Messages extends Readonly<typeof messages> {}
}
