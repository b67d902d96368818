/** Texts for sealed rows. */
import type { TextTable } from '#cluster/base/text-table.js';

export const messages = {
  'nav.seals': { en: 'Store integrity', zh: '数据完整性' },
  'seals.help': {
    en: 'Accounts, approvals, settings, backup keys and other records that grant rights or name a destination are protected. A change that was made directly in the store is ignored and listed here.',
    zh: '账号、审批、设置、备份密钥等授予权限或指定目的地址的记录均受保护。直接在数据库中做的修改不会生效，并会在此列出。',
  },
  'seals.intact': { en: 'No change outside the panel has been found', zh: '未发现绕过管理面板的修改' },
  'seals.silent': {
    en: 'No answer from node {node}. Its findings are not shown.',
    zh: '节点 {node} 无响应，未显示其检查结果。',
  },
  'seals.next': {
    en: 'Find out who or what wrote to the store before you clear the alarm. Call configuration is not sealed, so check its history too.',
    zh: '清除告警前，请先查明是谁或哪个程序写入了数据库。话务配置未加封，请同时检查其变更历史。',
  },
  'seals.time': { en: 'Found', zh: '发现时间' },
  'seals.table': { en: 'Kind of record', zh: '记录类型' },
  'seals.id': { en: 'Record', zh: '记录' },
  'seals.problem': { en: 'What happened', zh: '情况' },
  'seals.clear': { en: 'Repair and clear the alarm', zh: '修复并清除告警' },
  'seals.clearSure': {
    en: 'Forged records will be deleted. Make a backup first to keep them as evidence.',
    zh: '伪造的记录将被删除。如需留存证据，请先备份。',
  },
  'sealProblem.forged': { en: 'Added or altered', zh: '被添加或篡改' },
  'sealProblem.older': { en: 'Replaced with an older version', zh: '被替换为旧版本' },
  'sealProblem.missing': { en: 'Deleted', zh: '被删除' },
  'sealProblem.unknownKey': {
    en: 'Sealed with a key that this node lacks',
    zh: '加封所用的密钥不在本节点上',
  },
  'sealedTable.accounts': { en: 'Account or API key', zh: '账号或 API 密钥' },
  'sealedTable.panel_nodes': { en: 'Panel identity', zh: '管理面板身份' },
  'sealedTable.session_revocations': { en: 'Ended session', zh: '已注销的会话' },
  'sealedTable.approvals': { en: 'Approval', zh: '审批' },
  'sealedTable.approval_keys': { en: 'Approval key', zh: '审批密钥' },
  'sealedTable.legal_holds': { en: 'Legal hold', zh: '法律保全' },
  'sealedTable.raised_classes': { en: 'Longer retention', zh: '延长保存期限' },
  'sealedTable.sharing_partners': { en: 'Sharing partner', zh: '共享机构' },
  'sealedTable.sharing_agreements': { en: 'Sharing agreement', zh: '共享协议' },
  'sealedTable.sharing_consents': { en: 'Consent to sharing', zh: '共享同意' },
  'sealedTable.voicemail_grants': { en: 'Voicemail grant', zh: '留言授权' },
  'sealedTable.standing_grants': { en: 'Standing grant', zh: '长期授权' },
  'sealedTable.phone_approvals': { en: 'Phone approval', zh: '话机批准' },
  'sealedTable.operations': { en: 'Operation', zh: '运维操作' },
  'sealedTable.drill_schedules': { en: 'Drill schedule', zh: '演练计划' },
  'sealedTable.backup_schedule': { en: 'Backup schedule', zh: '备份计划' },
  'sealedTable.backup_target': { en: 'Backup target', zh: '备份目标' },
  'sealedTable.alert_channels': { en: 'Alert channel', zh: '通知渠道' },
  'sealedTable.active_settings': { en: 'Latest settings', zh: '最新设置' },
  'sealedTable.backup_keys': { en: 'Backup key', zh: '备份密钥' },
  'sealedTable.config_versions': { en: 'Settings', zh: '设置' },
  'sealedTable.campaigns': { en: 'Campaign', zh: '外呼与通知任务' },
  'sealedTable.follow_up_versions': { en: 'Approved follow-up plan', zh: '已审核的随访方案' },
  'sealedTable.follow_up_contacts': { en: 'Follow-up questionnaire', zh: '随访问卷' },
  'sealedTable.report_schedules': { en: 'Scheduled report', zh: '定时报表' },
  'sealedTable.his_identity_checks': { en: 'Identity check in self-service', zh: '自助服务身份核验' },
  'sealedTable.desk_identity_checks': { en: 'Identity check by an agent', zh: '坐席身份核验' },
  'sealedTable.consent_links': { en: 'Signing link', zh: '签署链接' },
  'sealedTable.sms_messages': { en: 'SMS', zh: '短信' },
  'sealedTable.outbound_calls': { en: 'Automated call', zh: '自动外呼' },
  'sealedTable.his_outbox': { en: 'Write to the HIS', zh: 'HIS 回写' },
  'alarm.sealBroken': {
    en: 'Protected records or settings were changed directly in the store',
    zh: '受保护的记录或设置在数据库中被直接修改',
  },
  'alarm.sealBroken.next': {
    en: 'The changes are ignored, and calls are not affected. A security administrator must review them under Store integrity.',
    zh: '这些修改不会生效，通话不受影响。请安全管理员在“合规 → 合规自查 → 数据完整性”页面核查。',
  },
  'alarm.sealKeyMissing': { en: 'Node {node} has no seal key', zh: '节点 {node} 缺少加封密钥' },
  'alarm.sealKeyMissing.next': {
    en: 'Choose Maintenance → Apply the configuration again at the machine’s console. If the site was installed by hand, use “wardline ca issue”. Then restart its panel.',
    zh: '请在该主机的控制台选择“Maintenance → Apply the configuration again”；手工安装的站点请使用“wardline ca issue”。然后重启其管理面板。',
  },
  'audit.sealBroken': { en: 'Change in the store ignored', zh: '已忽略数据库中的直接修改' },
  'audit.sealAlarmCleared': { en: 'Store integrity alarm cleared', zh: '清除数据完整性告警' },
  'audit.rowsSealed': { en: 'Records sealed after the upgrade', zh: '升级后加封记录' },
} satisfies TextTable;

declare module '#web-admin/ui/messages.js' {
  interface Messages extends Readonly<typeof messages> {}
}
