import type { zh } from './messages.zh.js';

const FIXES = {
  recordings: 'Set up S3 or move recordings to it sooner (System → Recording storage), or enlarge the disk.',
  backups: 'Keep fewer backups on the nodes (Recovery → Backups), or enlarge the disk.',
  disk: 'Enlarge the disk, or remove files that are not Wardline’s.',
};

export const en: Record<keyof typeof zh, string> = {
  'nav.storage': 'Storage',
  'diskUse.help':
    'Each node is measured every hour. A disk counts as full when backups or recordings would stop, and an alarm warns 60 days ahead.',
  'diskUse.unmeasured':
    'Not measured yet. A node reports within two minutes of its start; if it does not, check it on the Nodes page.',
  'diskUse.measured': 'As of {time}',
  'diskUse.used': 'Data disk: {used} of {total} used, {reserved} reserved',
  'diskUse.volume': 'Recording volume: {used} used, {free} free',
  'diskUse.daysLeft': 'Full in about {count} days ({date})',
  'diskUse.full': 'Full within a day',
  'diskUse.steady': 'Not filling up',
  'diskUse.tooEarly': 'The forecast needs four days',
  'diskUse.advice': '{problem}. {fix}',
  'diskUse.byKind': 'Use and growth',
  'diskUse.kind': 'Kind',
  'diskUse.size': 'Size',
  'diskUse.daily': 'Per day',
  'diskUse.chart': 'Use by kind on each day',
  'storageKind.recordings': 'Recordings',
  'storageKind.database': 'Database',
  'storageKind.archive': 'Archive',
  'storageKind.attachments': 'Attachments',
  'storageKind.backups': 'Backups',
  'storageKind.audit': 'Audit log',
  'storageKind.other': 'Other',
  'diskUse.backups': 'Backup off the nodes',
  'diskUse.target.none':
    'There is no backup target. If all nodes are lost, so is the data. Set up a target under Recovery → Backups.',
  'diskUse.target.failing':
    'The backup target is not being updated. Find the cause under Recovery → Backups.',
  'diskUse.backup.none': 'No backup',
  'diskUse.backup.copied': 'Backed up',
  'diskUse.backup.unknown': 'Not confirmed',
  'diskUse.backup.waiting': 'Not copied yet: {count}',
  'diskUse.waitingSince': 'since {time}',
  'alarm.storageLow.recordings': 'Recordings are filling the disk of node {node}',
  'alarm.storageLow.recordings.next': `${FIXES.recordings} System → Storage shows the days left.`,
  'diskUse.fix.recordings': FIXES.recordings,
  'alarm.storageLow.backups': 'Backups are filling the data disk of node {node}',
  'alarm.storageLow.backups.next': `${FIXES.backups} System → Storage shows the days left.`,
  'diskUse.fix.backups': FIXES.backups,
  'alarm.storageLow.disk': 'The data disk of node {node} is filling up',
  'alarm.storageLow.disk.next': `${FIXES.disk} System → Storage shows what is growing and the days left.`,
  'diskUse.fix.disk': FIXES.disk,
};
