import type { zh } from './messages.zh.js';

export const en: Record<keyof typeof zh, string> = {
  'alarm.archiveDiskFull': 'The disk of node {node} has no room for archive files',
  'alarm.archiveDiskFull.next':
    'Enlarge the disk, or move older recordings to S3 on the Recording storage page. Calls continue, and records stay in the database until then.',
  'alarm.archiveFileMissing': 'Node {node} lacks an intact copy of an archive file',
  'alarm.archiveFileMissing.next':
    'Bring the other nodes and the S3 server online, and the file is repaired automatically. If no copy is left, restore it from the backup target.',
  'alarm.archiveFailing': 'Archiving fails on node {node}',
  'alarm.archiveFailing.next':
    'Remove the cause shown below. The job is retried automatically, and no record is lost.',
  'alarm.archiveWaiting': 'Archiving is waiting for a copy on node {node}',
  'alarm.archiveWaiting.next':
    'Bring the node back or replace it, and check its disk space. Until then records stay in the database, which keeps growing.',
  'backupKind.archive': 'Archive files',
};
