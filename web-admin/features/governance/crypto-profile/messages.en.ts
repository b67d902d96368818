/** English UI text for the cryptography profile. */
import type { zh } from './messages.zh.js';

export const en: Record<keyof typeof zh, string> = {
  'nav.cryptoProfile': 'Cryptography',
  'cryptoProfile.help':
    'The SM profile is for hospitals that must pass a commercial-cryptography assessment. Its algorithms run in software, which is not a certified cryptographic module.',
  'cryptoProfile.international': 'International',
  'cryptoProfile.sm': 'SM',
  'cryptoProfile.active': 'Profile: {profile}',
  'cryptoProfile.inUse': 'In use',
  'cryptoProfile.data': 'Data',
  'cryptoProfile.switch.sm': 'Switch to SM',
  'cryptoProfile.switch.international': 'Switch to international',
  'cryptoProfile.sure.sm':
    'Calls continue, and all stored data stays readable. Patient data and attachments are re-encrypted in the background. Releases without the SM profile can no longer be used at this site.',
  'cryptoProfile.sure.international':
    'Patient data and attachments are re-encrypted with AES in the background. Existing SM recordings keep their envelope and stay playable.',
  'cryptoProfile.whoSwitches': 'A security administrator can switch the profile.',
  'cryptoProfile.blocked': 'The site cannot switch to SM yet',
  'cryptoProfile.neverSwitched': 'This site has always used the international profile.',
  'cryptoProfile.switchedAt':
    'Switched at {time}. TLS, SRTP, backups, lookup hashes and the hash tree of the audit log use international algorithms in both profiles.',
  'cryptoProfile.sm2Signed': 'SM2 signature',
  'profileData.fields': 'Patient data and attachments',
  'profileData.recordings': 'Recordings and transcripts',
  'profileData.recordingKeys': 'Keys of recordings',
  'profileData.auditHeads': 'Signatures of the audit log',
  'profileObstacle.upgrading': 'An upgrade is running. Wait until it has finished.',
  'profileObstacle.nodeSilent':
    'The recorder of node {id} is not responding, so its release is unknown. Start the node.',
  'profileObstacle.nodeTooOld': 'Node {id} runs a release that cannot read SM objects. Upgrade it.',
  'profileObstacle.vaultNotReady': 'Vault {id} is sealed or not responding. See Compliance → Keys.',
  'profileObstacle.vaultTooOld': 'Vault {id} supplies no SM2 key. Upgrade its host, or check its token.',
  'reencryption.title': 'Re-encryption',
  'reencryption.complete': 'Complete',
  'reencryption.incomplete': 'Not complete',
  'reencryption.repeat': 'Check again',
  'reencryption.waiting': 'The re-encryption starts within a minute, once every node has the new profile.',
  'reencryption.counts': 'Rows examined: {rows}. Values re-encrypted: {values}.',
  'reencryption.finishedAt': 'Finished at {time}.',
  'reencryption.unreadable':
    'Values that the site data key cannot decrypt were left as they are: {count}. Have an operator add the missing key, then check again.',
  'reencryption.newRecordings': 'New recordings',
  'reencryption.attachmentsLeft': 'Attachments left',
  'reencryption.notCounted': 'Not counted yet',
  'reencryption.help':
    'Existing recordings are signed evidence, so they keep the algorithms with which they were made.',
  'audit.cryptoProfileSwitched': 'Cryptography profile switched',
  'audit.reencryptionRepeated': 'Re-encryption started again',
  'error.PROFILE_SITE_NOT_READY':
    'Nothing was changed. Every node must be running and upgraded, and every key vault must be unsealed.',
  'alarm.reencryptionFailing': 'Node {node} cannot re-encrypt the stored data',
  'alarm.reencryptionFailing.next':
    'The data stays readable. Check the store and the site data key; the work then continues by itself.',
  'alarm.recorder.recordingSm2KeyMissing': 'Node {node} is storing recording keys without the SM2 envelope',
  'alarm.recorder.recordingSm2KeyMissing.next':
    'Recording continues. Make sure that every key vault is unsealed and reachable. See Compliance → Keys.',
  'complianceState.notApplicable': 'Not applicable',
  'complianceCheck.smProfile': 'Commercial cryptography (SM)',
  'complianceCheck.smProfile.rule':
    'Cryptography Law, Art. 27; GB/T 39786-2021: approved algorithms protect stored data and logs, where an assessment is required.',
  'complianceCheck.smProfile.fix':
    'A security administrator selects the profile and follows its progress under Compliance → Cryptography.',
  'complianceFinding.smOff': 'The site uses the international profile.',
  'complianceFinding.smIncomplete':
    'The SM profile is selected, but some stored data or a recorder does not use it yet.',
  'complianceFinding.smApplied':
    'Patient data, attachments, new recordings and new audit heads use SM2, SM3 and SM4. They run in software, which is not a certified module.',
};
