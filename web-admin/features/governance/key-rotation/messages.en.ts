/** English UI text for rotating the site's keys. */
import type { zh } from './messages.zh.js';

export const en: Record<keyof typeof zh, string> = {
  'nav.siteKeys': 'Site keys',
  'siteKeys.current': 'Keys in use',
  'siteKeys.dataKey': 'Data key ID',
  'siteKeys.ca': 'Cluster CA (SHA-256)',
  'siteKeys.downloadCa': 'Download ca.pem',
  'siteKeys.rotated': 'Last rotation',
  'siteKeys.never': 'Never',
  'siteKeys.help':
    'A rotation replaces the data key, the cluster CA with its certificates, the seal key and the backup key. It does not change passwords, two-factor secrets, interface credentials or recording keys. See "After a node is stolen" in the administrator’s guide.',
  'siteKeys.request': 'Request a rotation',
  'siteKeys.continue': 'Request to continue',
  'siteKeys.requestHelp':
    'The rotation starts when a second person approves it. Calls continue. The panel and the store of each node restart three times, one node at a time.',
  'siteKeys.recipients':
    'These machines take part: {hosts}. If one of them was stolen, copied or broken into, replace it first under System → Nodes. Otherwise the attacker gets the new keys too.',
  'siteKeys.unmanaged':
    'This site was not set up with "wardline init" (the demo, for example), so its keys cannot be rotated here.',
  'siteKeys.stopped':
    'The rotation has stopped before its end. The site works, but the old keys may still be in use. Repair or replace any failed machine, and continue.',
  'siteKeys.replaced':
    'A machine was replaced after these keys were created. Rotate them unless its disk has been erased.',
  'siteKeys.needsKit':
    'Have a security administrator save a new recovery kit under Recovery → Backups. An older kit cannot open new backups.',
  'siteKeys.steps': 'Steps of a rotation',
  'siteKeys.latest': 'Latest rotation',
  'approvalAction.keyRotation': 'Replace the site data key and the cluster CA (rotation {subject})',
  'operationKind.keyRotation': 'Rotation of the site keys',
  'operationStep.trustKeys': 'Make {node} accept the new keys',
  'operationStep.useKeys': 'Switch {node} to the new keys',
  'operationStep.rotateBackupKey': 'Create a new backup key',
  'operationStep.resealRows': 'Seal the accounts and approvals with the new key',
  'operationStep.retireKeys': 'Make {node} refuse the old certificates',
  'operationStep.reencryptStore': 'Re-encrypt the stored data and rebuild the number indexes',
  'operationStep.finishRotation': 'Confirm the result on every machine',
  'finding.backupKeyId': 'Backup key: {value}',
  'finding.dataKeyId': 'Data key: {value}',
  'finding.examinedPercent': 'Progress: {value}%',
  'finding.convertedValues': 'Values re-encrypted: {value}',
  'finding.unreadableValues.reencryptStore':
    'Values that no key of the site decrypts, left as they were: {value}',
  'auditDetail.rotation': 'Rotation: {value}',
  'auditDetail.rotationHosts': 'Machines: {value}',
  'alarm.rotationStopped': 'The rotation of the site keys is unfinished',
  'alarm.rotationStopped.next':
    'Calls are not affected, but the old keys may still be in use. Continue under System → Site keys.',
  'error.ROTATION_HOST_NOT_READY': '{message}. {action}',
  'error.ROTATION_OUT_OF_ORDER': '{message}. {action}',
};
