/** Which roles are shown an alarm, and on which page they act on it. Pure. */
import { AGENT_ROLES, NODE_OPERATOR_ROLES, OPERATOR_ROLES } from '#appliance/business/base/model/roles.js';
import { SUPERVISOR_ROLES } from '#appliance/business/base/model/supervised.js';
import type { Role } from '#cluster/schema/roles.js';
import type { Alarm } from '../site-snapshot.js';

/**
 * The page to act on, and the roles that can act there. Of several routes, a user gets the first that is allowed. Only an
 * emergency is for everyone.
 */
type Audience = readonly [routes: string, roles: readonly Role[] | 'everyone'];

const OPERATORS_AND_SUPERVISORS = [...OPERATOR_ROLES, 'supervisor'] as const;
const OPERATORS_AND_SECURITY = [...OPERATOR_ROLES, 'securityAdministrator'] as const;
const OFFICERS = ['dutyManager', 'complianceOfficer'] as const;

/**
 * A key lists prefixes of alarm codes, and the longest one that matches decides. Every row needs one of the founders'
 * roles, because a site may have no other. The duty manager, who may be alone at night, gets every outage.
 */
const AUDIENCES: Readonly<Record<string, Audience>> = {
  'emergencyOpen emergencyOutcomeDue emergencyPossibleCopy emergencyRejected': ['emergencies', 'everyone'],
  'emergency calls.emergency': ['supervisor', 'everyone'],

  'calls.callbacksFull': ['supervisor', SUPERVISOR_ROLES],
  'business.surge': ['surge', SUPERVISOR_ROLES],
  tickets: ['tickets', SUPERVISOR_ROLES],
  'licence noQualifiedAgent': ['qualifications', [...OFFICERS, 'supervisor']],
  'business.campaignNoticesWithheld': ['programmes', ['dutyManager']],
  'business.clinicSessionStopped': ['programmes', ['dutyManager']],
  voicemailGrantDue: ['tasks', OFFICERS],

  phonesUnreachable: ['phones', OPERATORS_AND_SUPERVISORS],
  'allTrunksDown callersCannotGetThrough testCallFails trunkFull': ['trunks', OPERATORS_AND_SUPERVISORS],
  'trunk testsOverdue line calls.external calls.forwardLoops': ['trunks', OPERATOR_ROLES],
  'audioBlocked phoneMedia mediaSource calls.devices calls.phones trunkChangeUndone': [
    'phones',
    OPERATOR_ROLES,
  ],
  routing: ['routing', OPERATOR_ROLES],
  'calls.ivr': ['flows', OPERATOR_ROLES],
  'calls.notice': ['prompts', OPERATOR_ROLES],
  'business.sms business.campaignSms smsCallback': ['sms', OPERATOR_ROLES],
  'business.survey': ['questionnaire-settings', OPERATOR_ROLES],
  'business.his': ['interfaces', [...OPERATOR_ROLES, 'complianceOfficer']],
  'business.consents': ['consents', [...OPERATOR_ROLES, 'complianceOfficer']],
  'business.model': ['models', OPERATOR_ROLES],
  speech: ['speech', OPERATOR_ROLES],

  'address nodeOffline drOffline witnessOffline noRedundancy takenOver fenced isolated noQuorum storeUnavailable callsDown engineDown mediaDown overloaded draining':
    ['nodes', OPERATOR_ROLES],
  'calls.notRecorded calls.record recorder.unreachable recorder.recordingAudioLost': [
    'nodes',
    OPERATOR_ROLES,
  ],
  'notReplicated notHeld heartbeatLost nodeStalling daemonDown storeBehind panel hostService serviceFrozen firewall restartDue rebootRequired runningOut':
    ['nodes', NODE_OPERATOR_ROLES],
  'clusterCertificate dataKey sealKey mediaNetworks partnerApi attachmentsMissing auditUnwritable auditNot calls.mixer calls.tie business.businessNoStore business.publicListener recorder.recordingCertificate recorder.recordingOpus':
    ['nodes', NODE_OPERATOR_ROLES],
  'clockSkew network start.noTime start.time start.dns start.name start.port': [
    'network',
    NODE_OPERATOR_ROLES,
  ],
  'certificate siteSettings': ['certificates', OPERATOR_ROLES],
  'disk raid start. ups': ['hardware', NODE_OPERATOR_ROLES],
  'upsOnBattery upsBatteryCritical': ['hardware', OPERATOR_ROLES],
  'archive diskFull storageLow recorder.': ['storage', NODE_OPERATOR_ROLES],
  'primarySiteDown drServing workHeld': ['recovery/promotion', OPERATOR_ROLES],
  'replica snapshot storeSplit storeCopyLost': ['recovery/replicas', OPERATOR_ROLES],
  drill: ['recovery', OPERATOR_ROLES],
  // Agents must know that calls will arrive on the DR line.
  drillAnnounced: ['recovery', [...OPERATOR_ROLES, ...AGENT_ROLES]],
  backup: ['backups', OPERATOR_ROLES],
  recoveryKit: ['backups', ['securityAdministrator']],
  syslog: ['syslog-snmp', NODE_OPERATOR_ROLES],
  alert: ['alerts', OPERATOR_ROLES],

  'accounts approval consoleOverride setUpUnfinished': [
    'approvals',
    [...OPERATORS_AND_SECURITY, 'complianceOfficer', 'auditAdministrator'],
  ],
  breakGlass: ['approvals', ['securityAdministrator']],
  'auditDamaged auditForked vault.vaultAuditMismatch': [
    'audit compliance',
    ['auditAdministrator', 'securityAdministrator'],
  ],
  sealBroken: ['compliance/integrity', ['securityAdministrator']],
  'vault. keyPackets reencryption recorder.recordingKey recorder.recordingNoKey recorder.recordingSm2 recorder.recordingVault':
    ['keys', OPERATORS_AND_SECURITY],
  rotation: ['keys/site', OPERATORS_AND_SECURITY],
  'retention clockJumped': ['retention', [...OFFICERS, 'securityAdministrator']],
  'risk business.chatCode business.codeGuessing business.phoneCode': [
    'risk',
    [...OFFICERS, 'operations', 'securityAdministrator'],
  ],
};

const BY_PREFIX = Object.entries(AUDIENCES)
  .flatMap(([prefixes, audience]) => prefixes.split(' ').map((prefix) => ({ prefix, audience })))
  .sort((a, b) => b.prefix.length - a.prefix.length);

export function findAudience(code: string): Audience | undefined {
  return BY_PREFIX.find(({ prefix }) => code.startsWith(prefix))?.audience;
}

/** During an upgrade, a newer node may raise an alarm that this release does not know. */
export function audienceOf(code: string): Audience {
  return findAudience(code) ?? ['alerts', OPERATOR_ROLES];
}

export interface Viewer {
  readonly roles: readonly string[];
  readonly departments: readonly string[];
}

/** Returns the alarms that the viewer can act on. A supervisor gets no other department's, except its emergencies. */
export function alarmsFor({ roles, departments }: Viewer, alarms: readonly Alarm[]): readonly Alarm[] {
  return alarms.filter(({ code, params: { department } }) => {
    const [, wanted] = audienceOf(code);
    const isOwn = department === undefined || departments.includes(department);
    return (
      wanted === 'everyone' || wanted.some((role) => roles.includes(role) && (isOwn || role !== 'supervisor'))
    );
  });
}
