/** Groups alarms by their cause, so that one incident is one card. Every alarm is in exactly one group. Pure. */
import type { Alarm, SnapshotIncident } from '../site-snapshot.js';

export interface AlarmGroup {
  readonly cause: Alarm;
  /** The alarms that follow from the cause, or that repeat it on another node. */
  readonly related: readonly Alarm[];
  /** Critical if any alarm of the group is. */
  readonly severity: Alarm['severity'];
}

/** Each is a list of whole codes. With `same`, that parameter of the cause must equal that parameter of the effect. */
type Rule = readonly [causes: string, effects: string, same?: readonly [cause: string, effect: string]];

const SITE_DOWN = 'primarySiteDown drServingAlone';
const OFFLINE = 'nodeOffline drOffline witnessOffline';
const NO_CALLS = 'nodeOffline callsDown engineDown mediaDown';
const NO_STORE = 'noQuorum storeUnavailable';
/** The stages of an incident. Each has the one action that leads to the next. */
const STAGES = `${SITE_DOWN} drServing fenced nodeOffline callsDown addressFailedOver`;
/** What an outage leaves behind. Most of it catches up by itself. */
const AFTERMATH = [
  'takenOver workHeld testsOverdue notReplicated notHeld storeBehind replicaCheckIncomplete',
  'auditNotReplicated auditNotVerified backupNotCopied archiveWaiting business.businessNoStore business.hisUnindexed smsCallbackFailed',
  'recorder.recordingIndexBehind recorder.recordingMirrorDown recorder.recordingPeerUnreachable recorder.recordingReplicationBehind',
].join(' ');

/**
 * The first rule that matches decides, and no chain of rules may lead back to its start. An emergency, or a sign of
 * tampering, is never an effect: it needs its own response, whatever has caused it.
 */
const RULES: readonly Rule[] = [
  [NO_CALLS, 'addressFailedOver addressUnassigned', ['node', 'homeNodeId']],
  [NO_CALLS, 'takenOver', ['node', 'from']],
  ['addressFailedOver', 'takenOver', ['address', 'address']],
  [OFFLINE, 'recorder.unreachable vault.unreachable archiveWaiting', ['node', 'node']],
  ['nodeOffline callsDown', 'noRedundancy notHeld'],
  ['nodeOffline', 'notReplicated recorder.recordingMirrorDown'],
  [SITE_DOWN, 'takenOver vault.unreachable archiveWaiting testsOverdue'],
  ['primarySiteDown', 'testCallFails'],
  // A node that returns after a promotion stops its store to replace it.
  ['fenced', 'daemonDown', ['node', 'node']],
  ['drServing', 'fenced isolated nodeOffline callsDown addressFailedOver addressUnassigned'],
  [
    `${SITE_DOWN} ${OFFLINE}`,
    'noQuorum auditNotVerified replicaCheckIncomplete backupNotCopied recorder.recordingPeerUnreachable recorder.recordingReplicationBehind',
  ],
  ['storeUnavailable', 'replicaCheckIncomplete'],
  [
    NO_STORE,
    'storeBehind auditNotReplicated auditNotVerified business.businessNoStore business.hisUnindexed recorder.recordingIndexBehind',
  ],
  ['allTrunksDown', 'testCallFails trunkUntrusted callersCannotGetThrough'],
  ['trunkDown trunkUntrusted trunkUnregistered', 'testCallFails', ['trunk', 'trunk']],
  [
    'diskFull',
    'storageLow.disk storageLow.backups archiveDiskFull recorder.recordingDiskLow',
    ['node', 'node'],
  ],
  ['upsBatteryCritical', 'upsOnBattery', ['node', 'node']],
  ['recorder.unreachable', 'calls.recorderUnreachable calls.notRecorded', ['node', 'node']],
];

/** While an incident is open, its stage explains these too. At other times they need a response of their own. */
const INCIDENT_RULES: readonly Rule[] = [
  ...RULES,
  [STAGES, `${AFTERMATH} noQuorum noRedundancy panelUnreachable`],
];

const has = (codes: string, { code }: Alarm): boolean => codes.split(' ').includes(code);

export const isStage = ({ cause }: AlarmGroup): boolean => has(STAGES, cause);

/** Whether an incident that has ended lists this group as left to do. */
export const isAftermath = ({ cause, severity }: AlarmGroup): boolean =>
  severity === 'warning' && has(`${AFTERMATH} consoleOverride`, cause);

function findCause(effect: Alarm, alarms: readonly Alarm[], rules: readonly Rule[]): Alarm | undefined {
  return rules
    .filter(([, effects]) => has(effects, effect))
    .flatMap(([causes, , same]) =>
      alarms.filter(
        (one) => has(causes, one) && (same === undefined || one.params[same[0]] === effect.params[same[1]]),
      ),
    )[0];
}

/** Equal for the reports of one problem by several nodes. */
function problemOf({ code, params }: Alarm): string {
  return JSON.stringify([code, { ...params, node: undefined, detail: undefined }]);
}

/** Returns the groups, critical ones first, and otherwise in the order of their first alarms. */
export function groupAlarms(
  alarms: readonly Alarm[],
  incident?: SnapshotIncident | null,
): readonly AlarmGroup[] {
  const rules = incident?.endedWallMs === null ? INCIDENT_RULES : RULES;
  const rootOf = (alarm: Alarm): Alarm => {
    const cause = findCause(alarm, alarms, rules);
    return cause === undefined ? alarm : rootOf(cause);
  };
  const groups = new Map<string, AlarmGroup>();
  for (const alarm of alarms) {
    const root = rootOf(alarm);
    const { cause, related, severity } = groups.get(problemOf(root)) ?? {
      cause: root,
      related: [],
      severity: root.severity,
    };
    groups.set(problemOf(root), {
      cause,
      related: alarm === cause ? related : [...related, alarm],
      severity: alarm.severity === 'critical' ? 'critical' : severity,
    });
  }
  return [...groups.values()].sort(
    (a, b) => Number(b.severity === 'critical') - Number(a.severity === 'critical'),
  );
}
