import { ALARM_CODES } from '#test/support/panel/alarm-codes.js';
import { assert, spec } from '#test/support/spec.js';
import { groupAlarms } from '#web-admin/site-state/model/group-alarms.js';
import type { Alarm, SnapshotIncident } from '#web-admin/site-state/site-snapshot.js';

/** Reads `code name=value`. An exclamation mark after the code makes the alarm critical. */
function parseAlarm(alarmId: string): Alarm {
  const [name = '', ...pairs] = alarmId.split(' ');
  const code = name.replace('!', '');
  assert.ok(ALARM_CODES.includes(code), code);
  const params = Object.fromEntries(pairs.map((pair) => pair.split('=') as [string, string]));
  return { alarmId, code, severity: name.endsWith('!') ? 'critical' : 'warning', params };
}

/** Each case lists the expected groups, each with its cause first. */
const CASES: Readonly<Record<string, readonly (readonly string[])[]>> = {
  'no alarm': [],
  'a power cut of one node': [
    [
      'nodeOffline! node=a',
      'noRedundancy! node=b',
      'addressFailedOver address=1 homeNodeId=a holder=b',
      'takenOver address=1 from=a to=b',
      'recorder.recordingMirrorDown node=b',
      'recorder.recordingPeerUnreachable node=b',
      'recorder.recordingPeerUnreachable node=d',
      'auditNotVerified node=b',
      'archiveWaiting node=a',
    ],
  ],
  'the node is back, but its address is not': [
    ['addressFailedOver address=1 homeNodeId=a holder=b', 'takenOver address=1 from=a to=b'],
    ['takenOver address=2 from=b to=a'],
  ],
  'a power cut of the server room, seen from the DR site': [
    [
      'primarySiteDown!',
      'noQuorum',
      'storeBehind node=d',
      'business.businessNoStore node=d',
      'vault.unreachable node=v',
      'testsOverdue',
      'testCallFails! trunk=main',
    ],
  ],
  'one node back while the DR site serves': [
    ['drServing', 'fenced! node=a', 'nodeOffline! node=b', 'addressFailedOver homeNodeId=b'],
  ],
  'a returned node that replaces its store': [
    ['drServing', 'fenced! node=a', 'daemonDown node=a daemon=rqlited'],
    ['daemonDown node=d daemon=rqlited'],
  ],
  'a server room on battery': [['upsOnBattery node=a', 'upsOnBattery node=b']],
  'a battery that runs out': [['upsBatteryCritical! node=a', 'upsOnBattery node=a'], ['upsOnBattery node=b']],
  'a WAN outage': [
    ['drOffline node=d', 'recorder.recordingReplicationBehind node=a', 'backupNotCopied node=a'],
  ],
  'a crashed call control': [
    ['callsDown! node=a', 'noRedundancy! node=b', 'addressUnassigned! homeNodeId=a'],
  ],
  'a database that is down': [['storeUnavailable', 'replicaCheckIncomplete', 'auditNotReplicated node=a']],
  'a lost carrier': [['allTrunksDown!', 'testCallFails! trunk=main', 'callersCannotGetThrough!']],
  'one trunk down, and failed tests on another': [
    ['trunkDown trunk=main', 'testCallFails! trunk=main'],
    ['testCallFails! trunk=backup'],
  ],
  'two trunks down': [['trunkDown trunk=main'], ['trunkDown trunk=backup']],
  'a full disk': [
    ['diskFull node=a', 'storageLow.disk node=a', 'recorder.recordingDiskLow node=a'],
    ['storageLow.disk node=b'],
  ],
  'a stopped recorder': [['recorder.unreachable! node=a', 'calls.recorderUnreachable! node=a']],
  'one gateway, with a different error on each node': [
    ['business.smsGatewayDown node=a detail=timeout', 'business.smsGatewayDown node=b detail=refused'],
  ],
  'faults that a power cut does not explain': [
    ['nodeOffline! node=a'],
    ['emergencyWaiting!'],
    ['auditDamaged! logId=1'],
    ['isolated! node=b'],
    ['recorder.unreachable! node=b'],
    ['addressFailedOver homeNodeId=b'],
    ['diskFailing node=b'],
  ],
  'a DR outage, which does not explain the pair': [['noRedundancy! node=a'], ['drOffline node=d']],
};

const OPEN = { scope: 'node', sinceWallMs: 0, endedWallMs: null, calls: null } as const;

const idsOf = (alarms: readonly Alarm[], incident?: SnapshotIncident): string[][] =>
  groupAlarms(alarms, incident).map(({ cause, related }) =>
    [cause, ...related].map(({ alarmId }) => alarmId),
  );

spec('grouping alarms by cause', (it) => {
  for (const [name, groups] of Object.entries(CASES))
    it(`gives ${String(groups.length)} for ${name}`, () => {
      const alarms = groups.flat().map(parseAlarm);
      assert.equal(idsOf(alarms), groups);
      assert.is(groupAlarms(alarms.toReversed()).length, groups.length);
    });

  it('folds what a returning node still lacks only while its incident is open', () => {
    const own = ['addressFailedOver homeNodeId=a', 'notReplicated node=a', 'storeBehind node=a', 'workHeld'];
    const alarms = [...own, 'diskFailing node=a'].map(parseAlarm);
    assert.equal(idsOf(alarms, OPEN), [own, ['diskFailing node=a']]);
    assert.is(idsOf(alarms, { ...OPEN, endedWallMs: 1 }).length, alarms.length);
  });

  it('puts a group first and makes it critical if only a related alarm is', () => {
    const alarms = [
      'backupsOff',
      'trunkDown trunk=main',
      'testCallFails! trunk=main',
      'testCallFails trunk=main',
    ];
    assert.equal(
      groupAlarms(alarms.map(parseAlarm)).map(({ cause, severity }) => `${cause.code} ${severity}`),
      ['trunkDown critical', 'backupsOff warning'],
    );
  });

  it('has every alarm exactly once, and never puts an emergency below another cause', (t) => {
    const all = ALARM_CODES.flatMap((code) =>
      ['a', 'b'].map((id) => parseAlarm(`${code} node=${id} homeNodeId=${id} from=${id}`)),
    );
    for (let percent = 100; percent > 0; percent -= 2) {
      const alarms = all.filter(() => t.rng.fraction() < percent / 100);
      assert.equal(idsOf(alarms, OPEN).flat().sort(), alarms.map(({ alarmId }) => alarmId).sort());
      for (const { cause, related } of groupAlarms(alarms, OPEN))
        assert.not.ok(related.some(({ code }) => /emergency/i.test(code) && code !== cause.code));
    }
  });
});
