/** Texts for the archive. */
import type { TextTable } from '#cluster/base/text-table.js';

export const messages = {
  'alarm.archiveDiskFull': {
    en: 'The disk of node {node} has no room for archive files',
    zh: '节点 {node} 的磁盘没有空间存放归档文件',
  },
  'alarm.archiveDiskFull.next': {
    en: 'Enlarge the disk, or move older recordings to S3 on the Storage page. Calls continue, and records stay in the database until then.',
    zh: '请扩容磁盘，或在“存储空间”页面将较早的录音转存到 S3。通话不受影响；在此之前，记录仍保留在数据库中。',
  },
  'alarm.archiveFileMissing': {
    en: 'Node {node} lacks an intact copy of an archive file',
    zh: '节点 {node} 缺少完好的归档文件',
  },
  'alarm.archiveFileMissing.next': {
    en: 'Bring the other nodes and the S3 server online, and the file is repaired automatically. If no copy is left, restore it from the backup target.',
    zh: '请确认其他节点和 S3 服务器在线，文件随后会自动修复。如已没有任何副本，请从备份目标恢复。',
  },
  'alarm.archiveFailing': { en: 'Archiving fails on node {node}', zh: '节点 {node} 的归档任务失败' },
  'alarm.archiveFailing.next': {
    en: 'Remove the cause shown below. The job is retried automatically, and no record is lost.',
    zh: '请排除下方所示的原因，任务会自动重试。记录不会丢失。',
  },
  'alarm.archiveWaiting': {
    en: 'Archiving is waiting for a copy on node {node}',
    zh: '归档正在等待节点 {node} 的副本',
  },
  'alarm.archiveWaiting.next': {
    en: 'Bring the node back or replace it, and check its disk space. Until then records stay in the database, which keeps growing.',
    zh: '请恢复或更换该节点，并检查其磁盘空间。在此之前，记录仍保留在数据库中，数据库会持续增长。',
  },
  'backupKind.archive': { en: 'Archive files', zh: '归档文件' },
} satisfies TextTable;

declare module '#web-admin/ui/messages.js' {
  interface Messages extends Readonly<typeof messages> {}
}
