/** Turns the problems that other processes and panel features report into alarms. Pure. */
import type { FeatureAlarm } from '#appliance/business/base/alarm.js';
import type { ServiceAlarm } from '#cluster/contracts/recorder.js';
import type { Archives, ServiceState, Vaults } from './service-group.js';
import type { Alarm } from './site-snapshot.js';
import type { DaemonStatus } from './status-source.js';

export interface WatchedService extends ServiceState<{ readonly alarms: readonly ServiceAlarm[] }> {
  readonly name: 'recorder' | 'vault';
  readonly id: string;
  readonly location: string;
}

/** Long enough for a service to restart, and for a new vault to generate its keys. */
const UNREACHABLE_GRACE_MS = 30_000;

/** Reported problems that lose a call, audio or evidence. All others are warnings. */
const CRITICAL: ReadonlySet<string> = new Set([
  'recorder.recordingDiskFull',
  'recorder.recordingAudioLost',
  'recorder.recordingCorrupt',
  'recorder.recordingNoKey',
  'recorder.recordingCertificateInvalid',
  'vault.vaultKeyMissing',
  'vault.vaultJournalFailed',
  'vault.vaultAuditMismatch',
  'calls.emergencyUnanswered',
  'calls.externalLoops',
  'calls.notRecorded',
  'calls.recordingMissing',
  'calls.recorderUnreachable',
]);

/** The nodes of a pair tell each other of these, so both report the same problem. */
const SHARED: ReadonlySet<string> = new Set([
  'calls.externalLoops',
  'calls.externalMayLoop',
  'calls.forwardLoops',
]);

export function watchedServices(archives: Archives, vaults: Vaults): readonly WatchedService[] {
  return [
    ...archives.all.map((one) => ({ ...one, name: 'recorder' as const })),
    ...vaults.all.map((one) => ({ ...one, id: one.hostId, name: 'vault' as const })),
  ];
}

/** Merges the alarms of all panels. An alarm that several raise with the same parameters is listed once. */
export function featureAlarms(raised: readonly FeatureAlarm[]): readonly Alarm[] {
  const alarms = raised.map(({ params = {}, ...alarm }) => {
    const identifying = Object.entries(params).flatMap(([name, value]) => (name === 'detail' ? [] : value));
    return { ...alarm, alarmId: [alarm.code, ...identifying].join(' '), params };
  });
  return [...new Map(alarms.map((alarm) => [alarm.alarmId, alarm])).values()];
}

/** Returns one alarm, with the code `<process>.<code>`, for each code that a process reports. */
export function reportedAlarms(
  process: 'calls' | WatchedService['name'],
  hostId: string,
  reported: readonly ServiceAlarm[],
): readonly Alarm[] {
  return [...new Set(reported.map(({ code }) => code))].map((ownCode) => {
    const code = `${process}.${ownCode}`;
    const detail = reported.flatMap((one) => (one.code === ownCode ? one.detail : [])).join('; ');
    return {
      alarmId: `${code} ${hostId}`,
      code,
      severity: CRITICAL.has(code) ? 'critical' : 'warning',
      params: { node: hostId, detail },
    };
  });
}

/** Keeps one node's alarm of a problem that several report. Every panel picks the same one. */
export function mergeSharedAlarms(alarms: readonly Alarm[]): readonly Alarm[] {
  const isRepeat = ({ alarmId, code, params }: Alarm): boolean =>
    SHARED.has(code) &&
    alarms.some(
      (one) => one.code === code && one.params['detail'] === params['detail'] && one.alarmId < alarmId,
    );
  return alarms.filter((alarm) => !isRepeat(alarm));
}

/**
 * Returns the alarms of a recorder or vault.
 * @param expectedSinceWallMs Since when its host is known to be up. Undefined if another alarm covers the outage.
 */
export function serviceAlarms(
  { name, id, status, problem, sinceWallMs }: WatchedService,
  expectedSinceWallMs: number | undefined,
  nowWallMs: number,
): readonly Alarm[] {
  if (status !== undefined) return reportedAlarms(name, id, status.alarms);
  if (problem === undefined || expectedSinceWallMs === undefined) return [];
  if (Math.abs(nowWallMs - Math.max(sinceWallMs, expectedSinceWallMs)) < UNREACHABLE_GRACE_MS) return [];
  return [
    {
      alarmId: `${name}.unreachable ${id}`,
      code: `${name}.unreachable`,
      severity: name === 'recorder' ? 'critical' : 'warning',
      params: { node: id, detail: problem },
      sinceWallMs,
    },
  ];
}

/** Describes a recorder or vault for its node's list of services. */
export function describeService({ name, status, problem, sinceWallMs }: WatchedService): DaemonStatus {
  if (status !== undefined) return { name, state: 'up', detail: 'responding', sinceWallMs };
  return { name, state: problem === undefined ? 'starting' : 'down', detail: 'not responding', sinceWallMs };
}
