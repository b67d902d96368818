/** Texts for the storage page and its alarms. */
import type { TextTable } from '#cluster/base/text-table.js';

const FIXES = {
  recordings: {
    en: 'Set up S3 or move recordings to it sooner (Site → Storage), or enlarge the disk.',
    zh: '请在“站点 → 存储空间”页配置 S3 或缩短迁移天数，或扩容磁盘。',
  },
  backups: {
    en: 'Keep fewer backups on the nodes (Site → Backups), or enlarge the disk.',
    zh: '请在“站点 → 备份与恢复”页减少节点上保留的备份，或扩容磁盘。',
  },
  disk: {
    en: 'Enlarge the disk, or remove files that are not Wardline’s.',
    zh: '请扩容磁盘，或清理不属于 Wardline 的文件。',
  },
};

export const messages = {
  'nav.storage': { en: 'Storage', zh: '存储空间' },
  'diskUse.help': {
    en: 'Each node is measured every hour. A disk counts as full when backups or recordings would stop, and an alarm warns 60 days ahead. To add space, fit larger disks or a further pair, and choose Disks at the console of that node.',
    zh: '各节点每小时统计一次。备份或录音无法继续即视为写满，提前 60 天告警。如需扩容，请换装更大的磁盘或加装一对磁盘，再在该节点的控制台选择 Disks。',
  },
  'diskUse.unmeasured': {
    en: 'Not measured yet. A node reports within two minutes of its start; if it does not, check it on the Nodes page.',
    zh: '尚未统计。节点启动后两分钟内上报；如未上报，请在“节点”页检查该节点。',
  },
  'diskUse.measured': { en: 'As of {time}', zh: '统计于 {time}' },
  'diskUse.used': {
    en: 'Data disk: {used} of {total} used, {reserved} reserved',
    zh: '数据盘：已用 {used}，共 {total}，预留 {reserved}',
  },
  'diskUse.volume': {
    en: 'Recording volume: {used} used, {free} free',
    zh: '录音卷：已用 {used}，可用 {free}',
  },
  'diskUse.daysLeft': { en: 'Full in about {count} days ({date})', zh: '约 {count} 天后写满（{date}）' },
  'diskUse.full': { en: 'Full within a day', zh: '已写满或即将写满' },
  'diskUse.steady': { en: 'Not filling up', zh: '暂无写满风险' },
  'diskUse.tooEarly': { en: 'The forecast needs four days', zh: '运行四天后给出预测' },
  'diskUse.advice': { en: '{problem}. {fix}', zh: '{problem}。{fix}' },
  'diskUse.byKind': { en: 'Use and growth', zh: '用量与增长' },
  'diskUse.kind': { en: 'Kind', zh: '类别' },
  'diskUse.size': { en: 'Size', zh: '用量' },
  'diskUse.daily': { en: 'Per day', zh: '每日增长' },
  'diskUse.chart': { en: 'Use by kind on each day', zh: '每日分类用量' },
  'storageKind.recordings': { en: 'Recordings', zh: '录音' },
  'storageKind.database': { en: 'Database', zh: '数据库' },
  'storageKind.archive': { en: 'Archive', zh: '归档文件' },
  'storageKind.attachments': { en: 'Attachments', zh: '附件' },
  'storageKind.backups': { en: 'Backups', zh: '本机备份' },
  'storageKind.audit': { en: 'Audit log', zh: '审计日志' },
  'storageKind.other': { en: 'Other', zh: 'Raft 日志及其他文件' },
  'diskUse.backups': { en: 'Backup off the nodes', zh: '节点之外的备份' },
  'diskUse.target.none': {
    en: 'There is no backup target. If all nodes are lost, so is the data. Set up a target under Site → Backups.',
    zh: '尚未配置备份目标，所有节点损毁时数据将丢失。请在“站点 → 备份与恢复”页配置。',
  },
  'diskUse.target.failing': {
    en: 'The backup target is not being updated. Find the cause under Site → Backups.',
    zh: '备份目标未在更新，请在“站点 → 备份与恢复”页查看原因。',
  },
  'diskUse.backup.none': { en: 'No backup', zh: '无备份' },
  'diskUse.backup.copied': { en: 'Backed up', zh: '已备份' },
  'diskUse.backup.unknown': { en: 'Not confirmed', zh: '未确认' },
  'diskUse.backup.waiting': { en: 'Not copied yet: {count}', zh: '待复制：{count}' },
  'diskUse.waitingSince': { en: 'since {time}', zh: '自 {time} 起' },
  'alarm.storageLow.recordings': {
    en: 'Recordings are filling the disk of node {node}',
    zh: '节点 {node} 的磁盘即将被录音写满',
  },
  'alarm.storageLow.recordings.next': {
    en: `${FIXES.recordings.en} Site → Storage shows the days left.`,
    zh: `${FIXES.recordings.zh}剩余天数见“站点 → 存储空间”页。`,
  },
  'diskUse.fix.recordings': FIXES.recordings,
  'alarm.storageLow.backups': {
    en: 'Backups are filling the data disk of node {node}',
    zh: '节点 {node} 的数据盘即将被本机备份写满',
  },
  'alarm.storageLow.backups.next': {
    en: `${FIXES.backups.en} Site → Storage shows the days left.`,
    zh: `${FIXES.backups.zh}剩余天数见“站点 → 存储空间”页。`,
  },
  'diskUse.fix.backups': FIXES.backups,
  'alarm.storageLow.disk': {
    en: 'The data disk of node {node} is filling up',
    zh: '节点 {node} 的数据盘即将写满',
  },
  'alarm.storageLow.disk.next': {
    en: `${FIXES.disk.en} Site → Storage shows what is growing and the days left.`,
    zh: `${FIXES.disk.zh}增长来源和剩余天数见“站点 → 存储空间”页。`,
  },
  'diskUse.fix.disk': FIXES.disk,
} satisfies TextTable;

declare module '#web-admin/ui/messages.js' {
  interface Messages extends Readonly<typeof messages> {}
}
