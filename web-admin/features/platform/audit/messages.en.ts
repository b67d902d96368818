/** English UI text for the audit page. Each feature defines the texts `audit.<action>` of its own actions. */
import type { zh } from './messages.zh.js';

export const en: Record<keyof typeof zh, string> = {
  'auditPage.title': 'Audit log',
  'auditPage.search': 'Search',
  'auditPage.access': 'Recording access',
  'auditPage.verification': 'Verification and export',
  'auditPage.time': 'Time',
  'auditPage.actor': 'User',
  'auditPage.system': 'System',
  'auditPage.subject': 'Target',
  'auditPage.subjectHelp': 'Exact name or call ID',
  'auditPage.entry': 'Entry',
  'auditPage.place': 'Entry {index} of log {logId}',
  'auditPage.signed': 'Signed',
  'auditPage.unsigned': 'Not trustworthy',
  'auditPage.someUnsigned':
    'Some of these entries are not covered by their node’s signature and may be forged. Run a verification.',
  'auditPage.noEntries': 'No entries match. Try a longer period or fewer filters.',
  'auditPage.lookUp': 'Look up',
  'auditPage.accessHelp':
    'Enter a call ID to see who has accessed its recording or monitored it live. The key vault releases a key only after the access has been logged.',
  'auditPage.never': 'Never accessed',
  'auditPage.neverHelp':
    'As of {time}, the verified logs below contain no access to this recording and no live monitoring.',
  'auditPage.accessed': 'Accesses: {count}',
  'auditPage.accessedHelp': 'As of {time}, this list is complete according to the verified logs below.',
  'auditPage.unproven': 'No access was found, but this cannot be proven',
  'auditPage.partial': 'Accesses found: {count}. There may be more.',
  'auditPage.unprovenHelp':
    'A log is damaged or behind, or its co-signers did not answer. See the details below.',
  'auditPage.checking': 'The logs are still being verified. This page updates automatically.',
  'auditPage.unknownCall': 'There is no call record with this ID',
  'auditPage.unknownCallHelp': 'Check the ID. The call record may also have passed its retention period.',
  'auditPage.verify': 'Verify now',
  'auditPage.verifyHelp':
    'Compares every entry with the signed heads that the nodes and key vaults remember. Each node also does this every night.',
  'auditPage.progress': '{done} of {total} entries verified',
  'auditPage.notVerified': 'No verification has run since this panel started.',
  'auditPage.failed': 'The verification could not finish',
  'auditPage.allIntact': 'All logs are intact (checked {time})',
  'auditPage.damaged':
    'A log is damaged. Export it as evidence and inform the security administrator. (Checked {time})',
  'auditPage.incomplete': 'No damage was found, but entries may be missing (checked {time})',
  'auditPage.unreachable': 'No answer from: {names}. What only they have seen could not be compared.',
  'auditPage.log': 'Log',
  'auditPage.head': 'Verified head',
  'auditPage.size': 'Entries: {size}',
  'auditPage.cosigners': 'Co-signed by',
  'auditPage.noCosigner': 'No co-signature',
  'auditPage.node': 'Node {id}',
  'auditPage.vault': 'Key vault {id}',
  'auditPage.intact': 'Intact',
  'auditPage.exportHelp':
    'An export contains all logs with their signatures, and is itself logged. Anyone can verify it offline:',
  'auditPage.repairSure':
    'Overwrite this log in the store with the copy on its node’s disk? Export it first to keep the evidence.',
  'auditPage.acknowledge': 'Acknowledge',
  'auditPage.acknowledgeTitle': 'Acknowledge the damage and end its alarm',
  'auditPage.acknowledged': 'Acknowledged',
  'auditPage.reason': 'Finding or incident number',

  'auditProblem.edited': 'Entry {index} was edited',
  'auditProblem.deleted': 'Entry {index} was deleted',
  'auditProblem.inserted': 'Entry {index} was inserted',
  'auditProblem.reordered': 'Reordered from entry {index}',
  'auditProblem.truncated': 'Truncated: entries from {index} on are missing',
  'auditProblem.forked': 'Forked at entry {index}: the node signed two histories',
  'auditProblem.uncovered': 'No signed head covers the entries from {index} on',
  'auditProblem.behind': 'Behind: entries from {index} on are not replicated yet',

  'audit.auditExported': 'Audit log exported',
  'audit.auditLogRepaired': 'Audit log restored from its node',
  'audit.auditProblemAcknowledged': 'Audit log damage acknowledged',
  'audit.auditEntriesLost': 'Audit entries lost while the disk was unwritable',
  'audit.unreadableEntry': 'Unreadable entry',

  'auditDetail.unlistedRefusals': '{value} earlier refusals of this kind have no entry of their own',
  'auditDetail.importedFrom': 'Imported: written outside the panel, and signed on import',
  'auditDetail.credentialId': 'Approval key: {value}',
  'auditDetail.parts': 'Recording parts: {value}',
  'auditDetail.retentionClass': 'Retention class: {value}',
  'auditDetail.calls': 'Calls: {value}',
  'auditDetail.sha256': 'SHA-256: {value}',
  'auditDetail.callsKept': '{from} → {to}: calls preserved {kept}, dropped {lost}, {tookMs} ms',

  'alarm.auditUnwritable': 'Node {node} cannot write its audit log',
  'alarm.auditUnwritable.next':
    'Free space on its data disk or repair it, without restarting the panel: new entries are held in memory. Play recordings through another node.',
  'alarm.auditNotReplicated': 'The audit log of node {node} is not being replicated',
  'alarm.auditNotReplicated.next':
    'Check the store and the node’s cluster certificate. The entries are safe on the node’s disk, but cannot be searched yet.',
  'alarm.auditForked': 'The audit log {logId} of node {node} was rolled back or forked',
  'alarm.auditForked.next':
    'Inform the security administrator, and find out who restored or changed the node’s disk. Then start a new log as the audit guide describes.',
  'alarm.auditDamaged': 'The audit log {logId} failed verification at entry {index}',
  'alarm.auditDamaged.next':
    'Inform the security administrator. The audit administrator can export the evidence and restore the log on the audit page.',
  'alarm.auditNotVerified': 'Node {node} could not verify the audit log',
  'alarm.auditNotVerified.next':
    'Check the store and the node’s cluster certificate. The node tries again every five minutes.',

  'error.AUDIT_UNWRITABLE': 'This node cannot write its audit log. Use the panel of another node.',
  'error.AUDIT_ROLLED_BACK':
    'This node’s audit log was rolled back. Inform the security administrator, and use the panel of another node.',
  'error.AUDIT_NOT_REPAIRABLE':
    'The log cannot be restored: its node must still have it on disk, and another node must confirm that copy.',
};
