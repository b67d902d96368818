/** English UI text for sealed rows. */
import type { zh } from './messages.zh.js';

export const en: Record<keyof typeof zh, string> = {
  'nav.seals': 'Store integrity',
  'seals.help':
    'Accounts, approvals, legal holds and other records that grant rights are sealed by the panel. A change that was made directly in the store is ignored and listed here.',
  'seals.intact': 'No change outside the panel has been found',
  'seals.silent': 'No answer from node {node}. Its findings are not shown.',
  'seals.next':
    'Find out who or what wrote to the store before you clear the alarm. Call configuration is not sealed, so check its history too.',
  'seals.time': 'Found',
  'seals.table': 'Kind of record',
  'seals.id': 'Record',
  'seals.problem': 'What happened',
  'seals.clear': 'Repair and clear the alarm',
  'seals.clearSure': 'Forged records will be deleted. Make a backup first to keep them as evidence.',
  'sealProblem.forged': 'Added or altered',
  'sealProblem.older': 'Replaced with an older version',
  'sealProblem.missing': 'Deleted',
  'sealProblem.unknownKey': 'Sealed with a key that this node lacks',
  'sealedTable.accounts': 'Account or API key',
  'sealedTable.panel_nodes': 'Panel identity',
  'sealedTable.session_revocations': 'Ended session',
  'sealedTable.approvals': 'Approval',
  'sealedTable.approval_keys': 'Approval key',
  'sealedTable.legal_holds': 'Legal hold',
  'sealedTable.raised_classes': 'Longer retention',
  'sealedTable.sharing_partners': 'Sharing partner',
  'sealedTable.sharing_agreements': 'Sharing agreement',
  'sealedTable.sharing_consents': 'Consent to sharing',
  'sealedTable.voicemail_grants': 'Voicemail grant',
  'sealedTable.phone_approvals': 'Phone approval',
  'sealedTable.operations': 'Operation',
  'sealedTable.drill_schedules': 'Drill schedule',
  'sealedTable.backup_schedule': 'Backup schedule',
  'sealedTable.backup_target': 'Backup target',
  'sealedTable.alert_channels': 'Alert channel',
  'alarm.sealBroken': 'Records that grant rights were changed directly in the store',
  'alarm.sealBroken.next':
    'The changes are ignored, and calls are not affected. A security administrator must review them under Store integrity.',
  'alarm.sealKeyMissing': 'Node {node} has no seal key',
  'alarm.sealKeyMissing.next':
    'Run "wardline apply" there, or issue its files again with "wardline ca issue". Then restart its panel.',
  'alarm.sealsOpen': 'Accounts and approvals are not sealed yet',
  'alarm.sealsOpen.next':
    'Finish the upgrade. The panels of all nodes must run the new release, respond and have the same seal key.',
  'audit.sealBroken': 'Change in the store ignored',
  'audit.sealAlarmCleared': 'Store integrity alarm cleared',
  'audit.rowsSealed': 'Records sealed after the upgrade',
  'error.SEAL_KEY_MISSING': 'This node has no seal key. Use another node, and tell an administrator.',
  'error.SEAL_KEYS_DIFFER':
    'The nodes have different seal keys. Finish the key rotation, or have an administrator issue their files again.',
  'error.SEAL_NOT_REPAIRED':
    'The store does not keep the valid records. Have an administrator stop what is writing to it, then try again.',
};
