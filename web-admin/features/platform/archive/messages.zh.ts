export const zh = {
  'alarm.archiveDiskFull': '节点 {node} 的磁盘没有空间存放归档文件',
  'alarm.archiveDiskFull.next':
    '请扩容磁盘，或在“录音存储”页面将较早的录音转存到 S3。通话不受影响；在此之前，记录仍保留在数据库中。',
  'alarm.archiveFileMissing': '节点 {node} 缺少完好的归档文件',
  'alarm.archiveFileMissing.next':
    '请确认其他节点和 S3 服务器在线，文件随后会自动修复。如已没有任何副本，请从备份目标恢复。',
  'alarm.archiveFailing': '节点 {node} 的归档任务失败',
  'alarm.archiveFailing.next': '请排除下方所示的原因，任务会自动重试。记录不会丢失。',
  'alarm.archiveWaiting': '归档正在等待节点 {node} 的副本',
  'alarm.archiveWaiting.next':
    '请恢复或更换该节点，并检查其磁盘空间。在此之前，记录仍保留在数据库中，数据库会持续增长。',
  'backupKind.archive': '归档文件',
} as const;
