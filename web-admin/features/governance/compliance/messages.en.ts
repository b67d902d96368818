/** English UI text for the compliance checks. */
import type { zh } from './messages.zh.js';

export const en: Record<keyof typeof zh, string> = {
  'compliance.title': 'Compliance checks',
  'compliance.help':
    'These are live checks of the technical state of this system, as evidence for an assessment. They are not a certification, an assessment result or legal advice.',
  'compliance.notChecked':
    'Software cannot check: classified-protection filing and the annual assessment, the commercial-cryptography assessment, the personal-information impact assessment, physical security, written procedures, and whether one person uses several accounts.',
  'compliance.origin': 'Site {siteId}, node {node}, version {version}. Exported by {exportedBy} at {time}.',
  'compliance.checkedAt': 'Checked at {time}',
  'compliance.export': 'Export PDF',
  'compliance.check': 'Check and rule',
  'compliance.finding': 'Finding',
  'complianceState.met': 'Met',
  'complianceState.notMet': 'Not met',
  'complianceState.unknown': 'Unknown',
  'audit.complianceExported': 'Compliance checks exported',
  'auditDetail.fileDigest': 'SHA-256 of the file: {value}',
  'complianceCheck.retention': 'Retention of recordings',
  'complianceCheck.retention.rule':
    'Medical Records Management Provisions, Art. 29: outpatient 15 years, inpatient 30 years. Local ambulance rules: emergency calls 2 years.',
  'complianceCheck.retention.fix':
    'A compliance officer extends the periods under Compliance → Retention. Resolve any alarm listed here.',
  'complianceCheck.logAge': 'Age of the audit log',
  'complianceCheck.logAge.rule':
    'Cybersecurity Law (Art. 21 of the 2017 text): logs are kept for at least six months.',
  'complianceCheck.logAge.fix': 'An audit administrator verifies the log under Compliance → Audit log.',
  'complianceCheck.auditIntegrity': 'Protection of the audit log',
  'complianceCheck.auditIntegrity.rule':
    'GB/T 22239-2019 8.1.4.3: audit records are protected from deletion, change and overwriting.',
  'complianceCheck.auditIntegrity.fix':
    'An audit administrator verifies the log under Compliance → Audit log, and follows the advice for any problem.',
  'complianceCheck.twoFactor': 'Two-factor login',
  'complianceCheck.twoFactor.rule':
    'GB/T 22239-2019 8.1.4.1: two authentication methods, one of them cryptographic.',
  'complianceCheck.twoFactor.fix':
    'Have these users log in and enrol a second factor, or disable their accounts. For single sign-on, get evidence from the identity provider.',
  'complianceCheck.separation': 'Separation of duties',
  'complianceCheck.separation.rule':
    'GB/T 22239-2019 8.1.5: different people administer the system, its security and its audit.',
  'complianceCheck.separation.fix':
    'Under System → Users, give the system, security and audit administrator roles to three different people.',
  'complianceCheck.fieldEncryption': 'Encryption of stored patient data',
  'complianceCheck.fieldEncryption.rule':
    'Personal Information Protection Law, Art. 28 and 51; GB/T 22239-2019 8.1.4.8: sensitive data is stored confidentially.',
  'complianceCheck.fieldEncryption.fix': "An operator restores the node's data key as the alarm describes.",
  'complianceCheck.recordingKeys': 'Encryption of recordings and key custody',
  'complianceCheck.recordingKeys.rule':
    'Personal Information Protection Law, Art. 28 and 51: sensitive personal information is strictly protected, including by encryption.',
  'complianceCheck.recordingKeys.fix':
    'A security administrator checks the vaults under Compliance → Keys. Resolve any alarm listed here.',
  'complianceCheck.offsiteCopy': 'Real-time copy at another site',
  'complianceCheck.offsiteCopy.rule':
    'GB/T 22239-2019 8.1.4.9: important data is copied to another site in real time.',
  'complianceCheck.offsiteCopy.fix': 'An operator admits a DR node, or resolves the alarms listed here.',
  'complianceCheck.backup': 'Last backup',
  'complianceCheck.backup.rule': 'GB/T 22239-2019 8.1.4.9: data can be backed up and restored locally.',
  'complianceCheck.backup.fix':
    'Under Recovery → Backups, save the recovery kit, make a backup and set a schedule.',
  'complianceCheck.drill': 'Last DR drill',
  'complianceCheck.drill.rule': 'GB/T 22239-2019 8.1.10.13: the contingency plan is exercised regularly.',
  'complianceCheck.drill.fix': 'Run a shadow drill or a full-site drill under Recovery → Drills.',
  'complianceCheck.clock': 'Clock synchronisation',
  'complianceCheck.clock.rule':
    'Rules for Electronic Medical Records (2017): times come from an authoritative source.',
  'complianceCheck.clock.fix':
    "An operator runs chronyc tracking on each node, and makes sure that it uses the hospital's time server.",
  'complianceFinding.storeUnavailable': 'The store could not be read.',
  'complianceFinding.noVault': 'No key vault is responding.',
  'complianceFinding.retention':
    'Emergency {emergency} years, outpatient {outpatient}, inpatient {inpatient}, counted from the call.',
  'complianceFinding.auditNotVerified':
    "The audit log has not been verified since this node's panel started.",
  'complianceFinding.auditDamaged': 'Verification found damage in these logs: {logs}.',
  'complianceFinding.auditIncomplete':
    'The last verification was incomplete: a node did not answer, or entries had not been replicated yet.',
  'complianceFinding.auditIntact': '{entries} entries match their signatures (verified {days} days ago).',
  'complianceFinding.logAge':
    'Complete for the {days} days since the first entry. Entries are never deleted.',
  'complianceFinding.noSecondFactor': 'These accounts have no second factor: {names}.',
  'complianceFinding.singleSignOn':
    "These accounts use the hospital's single sign-on, whose second factor this system cannot see: {names}.",
  'complianceFinding.twoFactor':
    'All {count} active accounts have an authenticator or a passkey. API clients use keys.',
  'complianceFinding.rolesCombined': 'These accounts combine roles that must be separate: {names}.',
  'complianceFinding.rolesUnfilled': 'At least one of the three administrator roles has no active account.',
  'complianceFinding.rolesSeparate': 'Different accounts hold the three administrator roles.',
  'complianceFinding.dataKeyLoaded': 'The data key is loaded. It is kept outside the store.',
  'complianceFinding.dataKeyMissing': 'This node has no data key.',
  'complianceFinding.vaults':
    'Responding key vaults: {count}. Recordings can be decrypted only through a vault.',
  'complianceFinding.drNode': 'A DR node is configured to receive the store and the recordings continuously.',
  'complianceFinding.noDrNode': 'This site has no DR node.',
  'complianceFinding.neverRun': 'None has finished yet.',
  'complianceFinding.runFailed': 'The last one failed, {days} days ago.',
  'complianceFinding.runPassed':
    "The last one passed, {days} days ago. This system's limit is {daysMax} days.",
  'complianceFinding.clockUnknown': 'The operating system did not say whether the clock is synchronised.',
  'complianceFinding.clockSynchronised': 'This node is synchronised by NTP.',
  'complianceFinding.clockNotSynchronised': 'This node is not synchronised by NTP.',
};
