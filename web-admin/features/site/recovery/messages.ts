/** Texts for the Recovery page. */
import { defineHints, type TextTable } from '#cluster/base/text-table.js';

export const messages = {
  'nav.recovery': { en: 'Recovery', zh: '容灾' },
  'recovery.rto': { en: 'RTO: time until calls are answered', zh: 'RTO：多久恢复接听' },
  'recovery.rpo': { en: 'RPO: data that would be lost', zh: 'RPO：会丢失多少数据' },
  'recovery.rtoHelp': {
    en: 'A drill excludes the time that people take to notice and confirm.',
    zh: '演练结果不含人员发现故障和确认切换的时间。',
  },
  'recovery.current': {
    en: 'Now: database {store}, recordings {recordings}',
    zh: '当前：数据库 {store}，录音 {recordings}',
  },
  'recovery.proved': { en: 'Proved on {time}: {kind}', zh: '{time} 经{kind}验证' },
  'recovery.neverProved': { en: 'Never proved', zh: '从未验证' },
  'recovery.unknown': { en: 'Unknown', zh: '未知' },
  'recovery.target': { en: 'Target: {time}', zh: '目标：{time}' },
  'recovery.noTarget': { en: 'No target is set', zh: '尚未设定目标' },
  'recovery.verdict.met': { en: 'Meets the target', zh: '达标' },
  'recovery.verdict.missed': { en: 'Misses the target', zh: '未达标' },
  'recovery.verdict.lagging': { en: 'Over the target now', zh: '当前已超出目标' },
  'recovery.verdict.failedSince': { en: 'A later attempt failed', zh: '此后的演练或切换失败' },
  'recovery.verdict.unmeasured': { en: 'Unknown now', zh: '当前无法测量' },
  'recovery.verdict.old': { en: 'Over 30 days old', zh: '已超过 30 天未验证' },
  'recovery.setTargets': { en: 'Set targets', zh: '设定目标' },
  'recovery.seconds': { en: '{name} target in seconds', zh: '{name} 目标（秒）' },
  'recovery.next': { en: 'Next drill', zh: '下次演练' },
  'recovery.notMeasuring': {
    en: 'No scheduled drill measures RTO and RPO.',
    zh: '尚未安排测量 RTO 和 RPO 的定时演练。',
  },
  'recovery.measure': { en: 'Run a shadow drill now', zh: '立即发起影子演练' },
  'audit.recoveryTargetsChanged': { en: 'Recovery targets changed', zh: '修改容灾目标' },
  'auditDetail.recoveryTargets': { en: 'RTO / RPO in seconds: {value}', zh: 'RTO / RPO（秒）：{value}' },
} satisfies TextTable;

export const hints = defineHints('recoveryApi', {
  target: { en: 'Enter 1 to 86,400 seconds, or nothing.', zh: '请填写 1 至 86400 秒，或留空。' },
});

declare module '#web-admin/ui/messages.js' {
  interface Messages extends Readonly<typeof messages> {}
}
