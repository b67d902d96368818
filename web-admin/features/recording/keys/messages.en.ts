/** English UI text for keys, and for the alarms of the recorders and vaults. */
import type { zh } from './messages.zh.js';

export const en: Record<keyof typeof zh, string> = {
  'nav.keys': 'Keys',
  'vault.help':
    'Each recording is encrypted to both key vaults, so either can serve playback. Their private keys never leave their tokens.',
  'vault.title': 'Key vault {id}',
  'vault.software': 'Software token',
  'vault.hardware': 'Hardware token',
  'vault.softwareHelp':
    'Its files and its PIN together reveal every key. Use an HSM where certified hardware is required.',
  'vault.noBacklog': 'This vault can decrypt every recording.',
  'vault.backlog':
    'Recording parts that this vault cannot decrypt yet: {count}. Their keys are added from the other vault every 10 minutes.',
  'vault.ageDays': 'Age (days)',
  'vault.encryptsUntil': 'Encrypts until',
  'vault.fingerprint': 'Fingerprint',
  'vault.download': 'Download certificate',
  'vault.rotate': 'Rotate keys',
  'vault.rotateSure': 'Generate new keys for new recordings? Existing recordings stay readable.',
  'vault.rotated': 'New keys generated',
  'vaultCertificate.emergency': 'Encryption: emergency',
  'vaultCertificate.outpatient': 'Encryption: outpatient',
  'vaultCertificate.inpatient': 'Encryption: inpatient',
  'vaultCertificate.signing': 'Verifies exports',
  'vaultCertificate.destruction': 'Verifies destruction certificates',
  'vaultKeyState.current': 'In use',
  'vaultKeyState.retired': 'Decrypt only',
  'vaultKeyState.destroyed': 'Destroyed',
  'vaultState.unsealed': 'Unsealed',
  'vaultState.sealed': 'Sealed',
  'vaultState.uninitialised': 'Not initialised',
  'vaultState.tokenMissing': 'Token missing',
  'vaultState.wrongPin': 'Wrong PIN',
  'vaultState.unreachable': 'Unreachable',
  'vaultNext.sealed': 'Run “wardline vault unseal” on the vault host.',
  'vaultNext.uninitialised':
    'Hold the key ceremony: two custodians run “wardline vault init” on the vault host.',
  'vaultNext.tokenMissing':
    'Connect or restore the token, and check the module and token label in the site config.',
  'vaultNext.wrongPin':
    'Run “wardline vault unseal” with the correct PIN. A hardware token locks after a few attempts.',
  'vaultNext.unreachable': 'Check the vault host, its wardline-vault service and its cluster certificate.',

  'approvalKey.title': 'Approval keys',
  'approvalKey.help':
    'An approval key signs your requests for recordings, your approvals and break-glass access. A new key becomes active once two other people have endorsed it under Compliance → Keys.',
  'approvalKey.passkeyHelp': 'You can also use a passkey that you have added below.',
  'approvalKey.noPasskeys':
    'A browser key works only in this browser, at this address. Passkeys need a host name and a trusted certificate.',
  'approvalKey.consoleHelp':
    'If only one colleague can endorse, that colleague does so first. Two key custodians then take the fingerprint from the key’s owner, and run this on every vault host. The very first key needs only this command:',
  'approvalKey.none': 'No approval keys. Enrol one under Settings > My account.',
  'approvalKey.owner': 'Owner',
  'approvalKey.key': 'Key',
  'approvalKey.thisBrowser': 'This browser',
  'approvalKey.onlyInVault': 'Not in the panel’s records',
  'approvalKey.endorsedBy': 'Endorsed by {names}',
  'approvalKey.enrolBrowser': 'Enrol a key in this browser',
  'approvalKey.enrolPasskey': 'Use passkey “{name}”',
  'approvalKey.endorse': 'Endorse',
  'approvalKey.endorseTitle': 'Endorse the key of {name}',
  'approvalKey.endorseHelp':
    'Ask the owner, in person or by phone, to read out the fingerprint under Settings > My account.',
  'approvalKey.compared': 'The owner has confirmed this fingerprint',
  'approvalKey.compareFirst': 'Compare the fingerprint first.',
  'approvalKey.revoke': 'Revoke',
  'approvalKey.revokeSure': 'Revoke this key permanently? Grants that it has signed stop working.',
  'approvalKey.needed': 'You need an approval key to sign, and have none in this browser.',
  'approvalKey.waiting': 'Your approval key {fingerprint} is not active yet.',
  'approvalKey.noVault': 'Waiting for a key vault to confirm your approval key.',
  'approvalKey.howActivated':
    'Two duty managers, compliance officers or security administrators activate a new key by endorsing it under Compliance → Keys. If there is only one, see Settings > My account.',
  'approvalKeyKind.browserKey': 'Browser key',
  'approvalKeyKind.passkey': 'Passkey',
  'approvalKeyState.pinned': 'Active',
  'approvalKeyState.pending': 'Pending',
  'approvalKeyState.revoked': 'Revoked',
  'approvalKeyState.missing': 'Not received yet',
  'approvalKeyState.unknown': 'Unknown',

  'audit.approvalKeyEnrolled': 'Approval key enrolled',
  'audit.approvalKeyEndorsed': 'Approval key endorsed',
  'audit.approvalKeyRevoked': 'Approval key revoked',
  'audit.keysRotated': 'Encryption keys rotated',
  'audit.keyPacketsAdded': 'Missing recording keys added to a vault',

  'error.APPROVAL_KEY_INVALID': '{message}. {action}',
  'error.APPROVAL_KEY_REQUIRED':
    'You need an active approval key. Enrol one under Settings > My account, and have two people endorse it.',
  'error.APPROVAL_KEY_OWN': 'You cannot endorse your own key.',
  'error.KEYS_NO_VAULT': 'No key vault is responding. Check Compliance → Keys and try again.',

  'alarm.keyPacketsMissing':
    'Key vault {node} cannot decrypt some recordings, and their keys could not be added',
  'alarm.keyPacketsMissing.next':
    'Remove the cause below; the job runs every 10 minutes. See Keys for the backlog.',
  'alarm.vault.vaultUninitialised': 'Key vault {node} has no keys yet',
  'alarm.vault.vaultUninitialised.next':
    'Hold the key ceremony: two custodians run “wardline vault init” on the vault host.',
  'alarm.vault.vaultSealed': 'Key vault {node} is sealed: it cannot serve playback',
  'alarm.vault.vaultSealed.next': 'Recording continues. Run “wardline vault unseal” on the vault host.',
  'alarm.vault.vaultWrongPin': 'The token of key vault {node} rejected its PIN',
  'alarm.vault.vaultWrongPin.next':
    'Recording continues. Run “wardline vault unseal” with the correct PIN; a hardware token locks after a few attempts.',
  'alarm.vault.vaultTokenMissing': 'Key vault {node} cannot find its token',
  'alarm.vault.vaultTokenMissing.next':
    'Recording continues. Connect or restore the token, and check the module and token label in the site config.',
  'alarm.vault.vaultKeyMissing': 'The token of key vault {node} has lost a key',
  'alarm.vault.vaultKeyMissing.next':
    'Tell the security administrator, and restore the token from its backup. Until then only the other vault can decrypt those recordings.',
  'alarm.vault.vaultKeyExpiring': 'The encryption keys of key vault {node} expire soon',
  'alarm.vault.vaultKeyExpiring.next':
    'Unseal the vault so that it can rotate its keys, or rotate them under Compliance → Keys.',
  'alarm.vault.vaultKeyExpired': 'The encryption keys of key vault {node} have expired',
  'alarm.vault.vaultKeyExpired.next':
    'Recording continues with the old keys. Unseal the vault and rotate its keys under Compliance → Keys.',
  'alarm.vault.vaultJournalFailed': 'Key vault {node} cannot use its journal: it releases no keys',
  'alarm.vault.vaultJournalFailed.next':
    'Free disk space on the vault host. If the journal is damaged, tell the security administrator and restore it.',
  'alarm.vault.vaultCertificateExpiring': 'The cluster certificate of key vault {node} is expiring',
  'alarm.vault.vaultCertificateExpiring.next':
    'Issue a new one with “wardline ca issue”, copy it to the vault host, and restart the vault.',
  'alarm.vault.vaultAuditMismatch': 'Key vault {node} was shown an audit log that contradicts an earlier one',
  'alarm.vault.vaultAuditMismatch.next':
    'The log may have been altered. Tell the audit administrator, and verify the audit log.',
  'alarm.recorder.recordingDiskLow': 'Node {node} is running out of space for recordings',
  'alarm.recorder.recordingDiskLow.next':
    'Add disk space, or move older recordings to S3 under System → Recording storage.',
  'alarm.recorder.recordingDiskFull': 'Node {node} cannot write recordings to its disk',
  'alarm.recorder.recordingDiskFull.next':
    'Free disk space now: audio is buffered in memory for a short time only. Calls continue.',
  'alarm.recorder.recordingAudioLost': 'Node {node} has lost recorded audio in the last 24 hours',
  'alarm.recorder.recordingAudioLost.next':
    'Make sure that the disk has space and the node is not overloaded, and tell the compliance officer. The recordings show their gaps.',
  'alarm.recorder.recordingPeerUnreachable': 'The recorder on node {node} cannot reach another recorder',
  'alarm.recorder.recordingPeerUnreachable.next':
    'Check the other node, the network and both cluster certificates. Copying resumes automatically.',
  'alarm.recorder.recordingReplicationBehind':
    'Recordings of node {node} have not been copied to every other node',
  'alarm.recorder.recordingReplicationBehind.next':
    'Check the WAN and the other nodes’ disks. See Recording storage for the backlog.',
  'alarm.recorder.recordingCorrupt':
    'A recording on node {node} is damaged, and no intact copy has been found yet',
  'alarm.recorder.recordingCorrupt.next':
    'Bring the other nodes online so that it can be repaired, and check this node’s disk.',
  'alarm.recorder.recordingRepaired': 'A damaged recording on node {node} was repaired from another copy',
  'alarm.recorder.recordingRepaired.next': 'Check this node’s disk, which may be failing.',
  'alarm.recorder.recordingS3Failing': 'Node {node} cannot use the S3 server',
  'alarm.recorder.recordingS3Failing.next':
    'Recordings stay on the local disk. Check the server, and test its settings under System → Recording storage.',
  'alarm.recorder.recordingIndexBehind': 'New recordings of node {node} cannot be searched yet',
  'alarm.recorder.recordingIndexBehind.next': 'The recordings are safe. Restore the database; see Nodes.',
  'alarm.recorder.recordingNoKey': 'Node {node} is not recording calls: it has no encryption key',
  'alarm.recorder.recordingNoKey.next':
    'Start a key vault, and hold its key ceremony if it is new. See Keys.',
  'alarm.recorder.recordingVaultMissing': 'Node {node} encrypts recordings to only one key vault',
  'alarm.recorder.recordingVaultMissing.next':
    'Start or initialise the other vault; see Keys. Its keys are added to these recordings afterwards.',
  'alarm.recorder.recordingKeyExpired': 'Node {node} is recording with an expired key',
  'alarm.recorder.recordingKeyExpired.next':
    'Check that the vault is unsealed and that this node can reach it. See Keys.',
  'alarm.recorder.recordingCertificateExpiring':
    'The cluster certificate of the recorder on node {node} expires within 30 days',
  'alarm.recorder.recordingCertificateExpiring.next':
    'Issue a new one with “wardline ca issue”, copy it to the node, and restart the recorder.',
  'alarm.recorder.recordingCertificateInvalid':
    'The recorder on node {node} has no valid cluster certificate: its recordings are not copied',
  'alarm.recorder.recordingCertificateInvalid.next':
    'Issue a new one with “wardline ca issue”, copy it to the node, and restart the recorder.',
  'alarm.recorder.recordingMirrorDown': 'Node {node} cannot mirror live audio to its partner',
  'alarm.recorder.recordingMirrorDown.next':
    'If this node failed, its recordings would lose a few seconds. Check the partner’s recorder and the network.',
  'alarm.vault.vaultConsolePin': 'An approval key was activated at the console of key vault {node}',
  'alarm.vault.vaultConsolePin.next':
    'Find this fingerprint under Compliance → Keys and check it with its owner. If the owner does not know it, revoke the key. The alarm ends after 7 days.',
  'auditDetail.problem': 'Cause: {value}',
};
