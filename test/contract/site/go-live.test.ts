/** Breaks each line of the go-live check on a simulated site. test/faults/site/go-live.test.ts breaks real parts. */
import { readFileSync } from 'node:fs';
import { baseErrors } from '#cluster/base/base-errors.js';
import { DAY_MS, HOUR_MS } from '#cluster/base/durations.js';
import type { BlockedAudio } from '#cluster/contracts/call-control-devices.js';
import { makeHa1 } from '#firmware-config/secrets/telephony-secrets.js';
import { backupErrors } from '#ops/backup/errors.js';
import { coverageOf } from '#ops/backup/target/target-status.js';
import type { GoLiveLine } from '#ops/drill/go-live-contract.js';
import { membershipErrors } from '#ops/membership/errors.js';
import { readChecklist } from '#web-admin/features/console/go-live/checklist.js';
import { goLiveErrors } from '#web-admin/features/console/go-live/errors.js';
import { describeLines, LINES, type LineId } from '#web-admin/features/console/go-live/model/lines.js';
import { describeStep } from '#web-admin/features/platform/operations/model/describe-operation.js';
import { textsOf } from '#web-admin/features/platform/operations/texts.js';
import type { SnapshotTrunk } from '#web-admin/site-state/site-snapshot.js';
import { en, zh } from '#test/support/panel/panel-texts.js';
import { createTestCa } from '#test/support/pki/test-credentials.js';
import { projectRoot } from '#test/support/project-files.js';
import { linesOf, NOW, NUMBER, SimulatedGoLiveSite as Site } from '#test/support/site/go-live-site.js';
import { assert, spec } from '#test/support/spec.js';
import { createApprover } from '#test/support/vault/test-approver.js';
import { pinKey, startTestVault, type TestVault } from '#test/support/vault/test-vault.js';

interface Fault {
  readonly line: LineId;
  /** Without the prefix `GO_LIVE_`. */
  readonly code: string;
  readonly cause: (site: Site) => unknown;
  /** Matches the English text. */
  readonly advice: RegExp;
  readonly page: string;
  readonly isUntested?: true;
  /** The other lines that the fault affects. */
  readonly also?: readonly LineId[];
}

const unreachable = baseErrors.RPC_UNREACHABLE({ path: 'admin.sock', problem: 'refused' });

function reportTrunk(site: Site, change: Partial<SnapshotTrunk>): void {
  const status = { isUp: true, lastStatus: 200, isUntrusted: false, sinceWallMs: 0, fullSinceWallMs: null };
  site.snapshot = {
    ...site.snapshot,
    trunks: [{ trunkId: 'main', node: 'b', registrations: [], ...status, ...change }],
  };
}

/** Each node's registration is listed alone. */
function listOneRegistration(site: Site, accepts: Site['carrierAccepts'], testedWallMs = NOW): void {
  const registrations = ['a', 'b'].map((homeNodeId) => ({
    homeNodeId,
    isRegistered: true,
    lastStatus: 200,
    sinceWallMs: 0,
    listsOthers: false,
  }));
  reportTrunk(site, { registrations });
  const test = {
    number: NUMBER,
    trunkId: 'main',
    status: null,
    returnedMs: 9,
    failuresInARow: 0,
    isOverdue: false,
  };
  site.snapshot = { ...site.snapshot, tests: [{ ...test, outcome: 'ok', atWallMs: testedWallMs }] };
  site.carrierAccepts = accepts;
}

function ignoreOptions(site: Site): void {
  site.config.trunks = site.config.trunks.map((trunk) => ({ ...trunk, optionsEverySeconds: 0 }));
  site.statuses.set('a main', 408);
}

function moveAddressOfB(site: Site): void {
  const addresses = site.snapshot.addresses.map((one) =>
    one.holder === 'b' ? { ...one, holder: 'a' } : one,
  );
  site.snapshot = { ...site.snapshot, addresses };
}

function raiseAlarm(site: Site, code: string, severity: 'warning' | 'critical', params = {}): void {
  const alarm = { alarmId: code, code, severity, params: { node: 'b', ...params }, sinceWallMs: NOW };
  site.snapshot = { ...site.snapshot, alarms: [alarm] };
}

function block(site: Site, node: string, setting: BlockedAudio['setting'], party: string): void {
  site.blockedAudio.set(node, [{ setting, party, address: '10.9.0.7' }]);
}

function rejectMedia(site: Site, isTrunk: boolean): void {
  const ends = { source: '10.9.0.7:4002', expected: '10.9.0.7:4000' };
  site.changeNode('b', {
    rejectedMedia: [{ ...ends, reason: 'sdpMismatch', partyId: 'x', isTrunk, sinceWallMs: NOW }],
  });
  raiseAlarm(site, 'mediaSourceMismatch', 'warning', ends);
}

const FAULTS: readonly Fault[] = [
  {
    line: 'theft',
    code: 'THEFT_UNDECIDED',
    page: 'go-live',
    advice: /these machines: b/,
    cause: (site) => site.machines.set('b', { unlocking: 'tpmUnlocks' }),
  },
  {
    line: 'theft',
    code: 'THEFT_UNDECIDED',
    page: 'go-live',
    advice: /these machines: v/,
    cause: (site) => site.machines.set('v', { unlocking: 'notEncrypted' }),
  },
  {
    line: 'theft',
    code: 'UNLOCKING_FAILS',
    page: 'hardware',
    advice: /Machine d may not unlock/,
    cause: (site) => site.machines.set('d', { unlocking: 'tangSilent' }),
  },
  {
    line: 'theft',
    code: 'UNLOCKING_UNKNOWN',
    page: 'hardware',
    advice: /Machine a has not reported/,
    isUntested: true,
    cause: (site) => site.machines.set('a', { unlocking: 'unchecked' }),
  },
  {
    line: 'speech',
    code: 'NO_SPEECH',
    page: 'speech',
    advice: /not running on node d/,
    cause: (site) => site.changeNode('d', { speech: 'failed' }),
  },
  {
    line: 'speech',
    code: 'SPEECH_IGNORED',
    page: 'routing',
    advice: /Node b did not escalate.*孩子今天/,
    cause: (site) => (site.deafNode = 'b'),
  },
  {
    line: 'emergencyKey',
    code: 'KEY_IGNORED',
    page: 'routing',
    advice: /does nothing in the queue on .*\+861065129000/,
    cause: (site) => (site.keyOutcome = 'ignored'),
  },
  {
    line: 'emergencyKey',
    code: 'KEY_UNANNOUNCED',
    page: 'flows',
    advice: /not told the emergency key in the queue/,
    cause: (site) => (site.keyOutcome = 'unannounced'),
  },
  {
    line: 'emergencyKey',
    code: 'KEY_PROMPT',
    page: 'prompts',
    advice: /en\/ivrKeys/,
    cause: (site) => (site.mayLackEmergencyKey = true),
  },
  {
    line: 'emergency',
    code: 'AUDIO_BLOCKED',
    page: 'phones',
    advice: /not admitted: 8001 \(10\.9\.0\.7\)/,
    also: ['phones'],
    cause: (site) => block(site, 'a', 'phoneNetworks', '8001'),
  },
  {
    line: 'phones',
    code: 'AUDIO_BLOCKED',
    page: 'phones',
    advice: /not admitted: 8007 \(10\.9\.0\.7\)/,
    cause: (site) => block(site, 'd', 'unpinnedNetworks', '8007'),
  },
  {
    line: 'trunks',
    code: 'AUDIO_BLOCKED',
    page: 'phones',
    advice: /not admitted: main \(10\.9\.0\.7\)/,
    also: ['emergency'],
    cause: (site) => block(site, 'b', 'mediaNetworks', 'main'),
  },
  {
    line: 'phones',
    code: 'ALARM',
    page: 'alerts',
    advice: /audio comes from 10\.9\.0\.7:4002/,
    cause: (site) => rejectMedia(site, false),
  },
  {
    line: 'trunks',
    code: 'ALARM',
    page: 'alerts',
    advice: /audio comes from 10\.9\.0\.7:4002/,
    cause: (site) => rejectMedia(site, true),
  },
  {
    line: 'emergency',
    code: 'EXTERNAL_UNDECIDED',
    page: 'phones',
    advice: /neither entered nor declined/,
    cause: ({ config }) => (config.options.emergencyExternal = { trunkIds: [], number: '120' }),
  },
  {
    line: 'emergency',
    code: 'EXTERNAL_LOOPS',
    page: 'phones',
    advice: /01065129120 leads back/,
    cause: ({ config }) => (config.options.emergencyExternal = { trunkIds: ['main'], number: '01065129120' }),
  },
  {
    line: 'emergency',
    code: 'UNDIALABLE',
    page: 'routing',
    advice: /^110 cannot be dialled/,
    cause: ({ config }) =>
      (config.routing = {
        ...config.routing,
        outbound: [...config.routing.outbound, { id: 'barred', number: '110', trunkIds: [] }],
      }),
  },
  {
    line: 'emergency',
    code: 'ALARM',
    advice: /…0077\) is forwarded back/,
    page: 'alerts',
    also: ['alarms'],
    cause: (site) => raiseAlarm(site, 'calls.externalLoops', 'critical', { detail: '…0077' }),
  },
  {
    line: 'emergency',
    code: 'ALARM',
    advice: /may be forwarded back/,
    page: 'alerts',
    cause: (site) => raiseAlarm(site, 'calls.externalMayLoop', 'warning', { detail: '…0077' }),
  },
  {
    line: 'alarms',
    code: 'ALARM',
    page: 'alerts',
    advice: /Nobody answered an emergency call on node b/,
    cause: (site) => raiseAlarm(site, 'calls.emergencyUnanswered', 'critical'),
  },
  {
    line: 'nodes',
    code: 'NODE_DRAINING',
    page: 'nodes',
    advice: /Node d is draining/,
    cause: (site) => site.changeNode('d', { isDraining: true }),
  },
  {
    line: 'nodes',
    code: 'ALARM',
    page: 'alerts',
    advice: /does not use the latest phones/,
    cause: (site) => raiseAlarm(site, 'calls.devicesNotApplied', 'warning'),
  },
  {
    line: 'nodes',
    code: 'ALARM',
    page: 'alerts',
    advice: /routing/,
    cause: (site) => raiseAlarm(site, 'routingRefused', 'warning'),
  },
  {
    line: 'nodes',
    code: 'ALARM',
    page: 'alerts',
    advice: /no heartbeat/,
    cause: (site) => raiseAlarm(site, 'heartbeatLost', 'warning'),
  },
  {
    line: 'firewall',
    code: 'ALARM',
    page: 'alerts',
    advice: /cannot be updated/,
    cause: (site) => raiseAlarm(site, 'mediaNetworksNotApplied', 'warning'),
  },
  {
    line: 'store',
    code: 'ALARM',
    page: 'alerts',
    advice: /have not reached the database/,
    cause: (site) => raiseAlarm(site, 'storeBehind', 'warning'),
  },
  {
    line: 'recordings',
    code: 'ALARM',
    page: 'alerts',
    advice: /cannot reach another recorder/,
    cause: (site) => raiseAlarm(site, 'recorder.recordingPeerUnreachable', 'warning'),
  },
  {
    line: 'custodians',
    code: 'KEY_HOLDER_ROLES',
    page: 'keys',
    advice: /cannot both request and approve/,
    cause: (site) => (site.roles = { li: ['supervisor'], wang: ['supervisor'] }),
  },
  {
    line: 'drill',
    code: 'DRILL_FAILED',
    page: 'recovery',
    advice: /for the same node/,
    cause: ({ drills }) => drills.push({ ...drills[0]!, params: { node: 'b' }, state: 'failed' }),
  },
  {
    line: 'nodes',
    code: 'ALARM',
    page: 'alerts',
    advice: /disk on node b is 99% full/,
    also: ['alarms'],
    cause: (site) => raiseAlarm(site, 'diskFull', 'critical', { percent: '99' }),
  },
  {
    line: 'nodes',
    code: 'ALARM',
    page: 'alerts',
    advice: /Node b .*the longest 2\.5 s/,
    cause: (site) => raiseAlarm(site, 'nodeStalling', 'warning', { count: '3', longest: '2.5' }),
  },
  {
    line: 'recordings',
    code: 'ALARM',
    page: 'alerts',
    advice: /Node b cannot write recordings to its disk/,
    also: ['alarms'],
    cause: (site) => raiseAlarm(site, 'recorder.recordingDiskFull', 'critical'),
  },
  {
    line: 'certificates',
    code: 'NODE_SILENT',
    page: 'nodes',
    advice: /Node d does not respond.*WAN/,
    isUntested: true,
    also: [
      'speech',
      'nodes',
      'trunks',
      'phones',
      'emergency',
      'clock',
      'firewall',
      'theft',
      'store',
      'alarms',
    ],
    cause: (site) => site.changeNode('d', { state: 'silent', certificates: [] }),
  },
  {
    line: 'nodes',
    code: 'DRILL_NODE_UNHEALTHY',
    page: 'nodes',
    advice: /Node b is not healthy: Media relay \(rtpengine\)/,
    cause: (site) => site.changeNode('b', { isMediaReachable: false }),
  },
  {
    line: 'nodes',
    code: 'NODE_DRAINING',
    page: 'nodes',
    advice: /Node b is draining.*End the drain/,
    cause: (site) => site.changeNode('b', { isDraining: true }),
  },
  {
    line: 'nodes',
    code: 'DRILL_ADDRESS_MISPLACED',
    page: 'nodes',
    advice: /not on node b.*fail it back/,
    also: ['trunks', 'phones', 'emergency'],
    cause: moveAddressOfB,
  },
  {
    line: 'trunks',
    code: 'NO_ADDRESS',
    page: 'nodes',
    advice: /Node b holds no service address/,
    isUntested: true,
    also: ['nodes', 'phones', 'emergency'],
    cause: moveAddressOfB,
  },
  {
    line: 'trunks',
    code: 'NO_TRUNK',
    page: 'trunks',
    advice: /Add the trunk/,
    also: ['emergency'],
    cause: (site) => (site.config.trunks = []),
  },
  {
    line: 'trunks',
    code: 'TRUNK_SILENT',
    page: 'trunks',
    advice: /backup does not answer node d.*host and port/,
    cause: (site) => site.statuses.set('d backup', 503),
  },
  {
    line: 'trunks',
    code: 'TRUNK_UNTRUSTED',
    page: 'trunks',
    advice: /certificate of trunk main.*Settings → Host name/,
    cause: (site) => {
      site.statuses.set('b main', 503);
      reportTrunk(site, { isUntrusted: true });
    },
  },
  {
    line: 'trunks',
    code: 'TRUNK_UNREGISTERED',
    page: 'trunks',
    advice: /node b \(status 403\).*password/,
    cause: (site) =>
      reportTrunk(site, {
        registrations: [{ homeNodeId: 'b', isRegistered: false, lastStatus: 403, sinceWallMs: 0 }],
      }),
  },
  {
    line: 'trunks',
    code: 'TRUNK_ONE_REGISTRATION',
    page: 'trunks',
    advice: /registered last.*Dedicated line/,
    cause: (site) => listOneRegistration(site, 'lastRegistered'),
  },
  {
    line: 'trunks',
    code: 'TRUNK_ONE_LISTED',
    page: 'trunks',
    advice: /only one of the two registrations.*Dedicated line/,
    isUntested: true,
    cause: (site) => listOneRegistration(site, 'neither'),
  },
  {
    line: 'trunks',
    code: 'TRUNK_NOT_PROBED',
    page: 'trunks',
    advice: /Place a test call/,
    isUntested: true,
    cause: ignoreOptions,
  },
  {
    line: 'phones',
    code: 'NO_PHONE',
    page: 'phones',
    advice: /Add the phones/,
    cause: (site) => (site.config.phones = []),
  },
  {
    line: 'phones',
    code: 'PHONES_UNREGISTERED',
    page: 'phones',
    advice: /not registered: 8007\. Check their power/,
    cause: (site) => site.statuses.set('seat-8007', null),
  },
  {
    line: 'phones',
    code: 'PHONES_SILENT',
    page: 'phones',
    advice: /do not answer: 8007\..*NAT/,
    cause: (site) => site.statuses.set('seat-8007', 408),
  },
  {
    line: 'phones',
    code: 'PHONE_UNCHECKED',
    isUntested: true,
    page: 'phones',
    advice: /same model as 8007 \(Fanvil X4U\)/,
    cause: (site) => site.userAgents.set('seat-8007', 'Fanvil X4U 2.12.20 0c383e008007'),
  },
  {
    line: 'phones',
    code: 'PHONES_GUESSABLE',
    page: 'phones',
    advice: /easy to guess: 8001\./,
    cause: ({ config }) =>
      (config.phones = [{ ...config.phones[0]!, ha1: makeHa1('8001', config.realm, '1234') }]),
  },
  {
    line: 'phones',
    code: 'NOT_TESTED',
    page: 'nodes',
    advice: /could not be tested on machine a/,
    isUntested: true,
    also: ['emergency'],
    cause: (site) => site.errors.set('a testPhones', unreachable),
  },
  {
    line: 'emergency',
    code: 'NO_EMERGENCY_NUMBER',
    page: 'routing',
    advice: /a rule of its own/,
    cause: ({ config }) => (config.routing = { ...config.routing, numbers: config.routing.numbers.slice(1) }),
  },
  {
    line: 'emergency',
    code: 'UNDIALABLE',
    page: 'routing',
    advice: /^110, 119 cannot be dialled/,
    cause: ({ config }) => (config.routing = { ...config.routing, outbound: [] }),
  },
  {
    line: 'emergency',
    code: 'EMERGENCY_UNSTAFFED',
    page: 'phones',
    advice: /would ring for \+861065129120, 120\./,
    cause: (site) => (site.snapshot = { ...site.snapshot, seats: [] }),
  },
  {
    line: 'emergency',
    code: 'EMERGENCY_UNSTAFFED',
    page: 'phones',
    advice: /at a working phone/,
    also: ['phones'],
    cause: (site) => site.statuses.set('seat-8001', 408),
  },
  {
    line: 'emergency',
    code: 'EMERGENCY_ONE_SIDED',
    page: 'phones',
    advice: /belong to node a/,
    cause: (site) => (site.oneSided = [{ departmentId: 'emergency', node: 'a', isOfEmergencies: true }]),
  },
  {
    line: 'emergency',
    code: 'DRILL_TEST_CALL_FAILED',
    page: 'nodes',
    advice: /through node a failed \(no audio\)/,
    cause: (site) => (site.mediaFault = 'no audio'),
  },
  {
    line: 'emergency',
    code: 'TEST_CALL_FAILED',
    page: 'trunks',
    advice: /failed: No inbound audio.*media networks/,
    cause: (site) => (site.testOutcome = 'silentIn'),
  },
  {
    line: 'emergency',
    code: 'LAST_TEST_CALL_FAILED',
    page: 'trunks',
    advice: /failed: Call did not loop back/,
    cause: (site) => (site.lastTest = { outcome: 'notReturned', atWallMs: NOW }),
  },
  {
    line: 'emergency',
    code: 'TEST_CALL_UNPROVEN',
    page: 'trunks',
    advice: /Warn the emergency seats/,
    isUntested: true,
    cause: (site) => (site.lastTest = {}),
  },
  {
    line: 'emergency',
    code: 'TRUNK_BUSY',
    page: 'trunks',
    advice: /quieter time/,
    isUntested: true,
    cause: (site) => (site.usedChannels = 198),
  },
  {
    line: 'clock',
    code: 'CLOCK_ADRIFT',
    page: 'network',
    advice: /machine v is not synchronised.*time server that answers/,
    cause: (site) => site.machines.set('v', { isClockSynchronised: false }),
  },
  {
    line: 'clock',
    code: 'CLOCK_UNKNOWN',
    page: 'nodes',
    advice: /timedatectl/,
    isUntested: true,
    cause: (site) => site.machines.set('a', { isClockSynchronised: null }),
  },
  {
    line: 'clock',
    code: 'CLOCK_OFFSET',
    page: 'nodes',
    advice: /b and a differ by 0\.6 s/,
    cause: (site) => site.clockOffsetsMs.set('b', 600),
  },
  {
    line: 'clock',
    code: 'CLOCK_OFFSET',
    page: 'nodes',
    advice: /d and a differ by 90 s/,
    cause: (site) => site.clockOffsetsMs.set('d', -90_000),
  },
  {
    line: 'clock',
    code: 'CLOCK_NOT_COMPARED',
    page: 'nodes',
    advice: /answers too slowly/,
    isUntested: true,
    cause: (site) => (site.delayMs = 900),
  },
  {
    line: 'certificates',
    code: 'CLUSTER_CERTIFICATE',
    page: 'nodes',
    advice: /machine v .*: vault\.pem, host\.pem\./,
    cause: (site) =>
      site.machines.set('v', {
        certificates: [
          { name: 'vault.pem', expiresWallMs: NOW + 29 * DAY_MS },
          { name: 'host.pem', expiresWallMs: null },
        ],
      }),
  },
  {
    line: 'certificates',
    code: 'SERVED_CERTIFICATE',
    page: 'nodes',
    advice: /panel’s port on node d expires in 3 days/,
    cause: (site) =>
      site.changeNode('d', { certificates: [{ of: 'panel', expiresWallMs: NOW + 3.5 * DAY_MS }] }),
  },
  {
    line: 'certificates',
    code: 'NO_HANDSHAKE',
    page: 'nodes',
    advice: /SIP TLS port on node b makes no TLS handshake/,
    cause: (site) =>
      site.changeNode('b', { certificates: [{ of: 'panel', expiresWallMs: NOW + 99 * DAY_MS }] }),
  },
  {
    line: 'firewall',
    code: 'FIREWALL_UNUSED',
    page: 'nodes',
    advice: /without a firewall/,
    cause: (site) =>
      site.machines.set('a', { firewall: { isUnused: true, problem: null, repairedWallMs: null } }),
  },
  {
    line: 'firewall',
    code: 'FIREWALL_FAILED',
    page: 'nodes',
    advice: /machine v cannot be loaded: syntax error/,
    cause: (site) => site.machines.set('v', { firewall: { problem: 'syntax error', repairedWallMs: null } }),
  },
  {
    line: 'firewall',
    code: 'FIREWALL_CHANGED',
    page: 'nodes',
    advice: /ufw or firewalld/,
    cause: (site) =>
      site.machines.set('d', { firewall: { problem: null, repairedWallMs: NOW - HOUR_MS / 2 } }),
  },
  {
    line: 'firewall',
    code: 'HOST_UNMANAGED',
    page: 'nodes',
    advice: /Check it by hand/,
    isUntested: true,
    also: ['clock', 'certificates', 'theft'],
    cause: (site) => site.errors.set('v', membershipErrors.SITE_NOT_MANAGED()),
  },
  ...['8', 'v8.26.8', 'v8.30.4'].map((version): Fault => ({
    line: 'store',
    code: 'STORE_FAULTY',
    page: 'upgrade',
    advice: new RegExp(`Machine d runs rqlited ${version},.* or later`),
    cause: (site) => site.machines.set('d', { store: { version, isQualified: true } }),
  })),
  ...['v9.4.1', 'v10.0.1'].map((version): Fault => ({
    line: 'store',
    code: 'STORE_UNSUPPORTED',
    page: 'upgrade',
    advice: new RegExp(`Machine d runs rqlited ${version},.* only version 8`),
    cause: (site) => site.machines.set('d', { store: { version, isQualified: true } }),
  })),
  ...[{ version: 'v8.43.4', isQualified: false }, { version: 'v8.31.0' }].map((store): Fault => ({
    line: 'store',
    code: 'STORE_UNQUALIFIED',
    page: 'upgrade',
    advice: new RegExp(`rqlited ${store.version},.* has not passed the store qualification`),
    cause: (site) => site.machines.set('d', { store }),
  })),
  {
    line: 'store',
    code: 'NOT_TESTED',
    page: 'nodes',
    advice: /reports no version/,
    isUntested: true,
    cause: (site) => site.machines.set('b', { store: { version: '' } }),
  },
  {
    line: 'store',
    code: 'DRILL_REPLICA_BEHIND',
    page: 'nodes',
    advice: /did not reach the store on node d/,
    cause: (site) => site.staleReplicas.add('d'),
  },
  {
    line: 'recordings',
    code: 'DRILL_RECORDINGS_BEHIND',
    page: 'storage',
    advice: /waiting 3600 s/,
    cause: (site) => (site.recordingWaitMs = HOUR_MS),
  },
  {
    line: 'backup',
    code: 'NO_BACKUP',
    page: 'backups',
    advice: /Make one now/,
    cause: (site) =>
      (site.backups = {
        ...site.backups,
        backups: [{ ...site.backups.backups[0]!, createdWallMs: NOW - 3 * DAY_MS }],
      }),
  },
  {
    line: 'backup',
    code: 'BACKUP_UNSCHEDULED',
    page: 'backups',
    advice: /Turn it on/,
    cause: (site) =>
      (site.backups = { ...site.backups, schedule: { ...site.backups.schedule!, every: 'never' } }),
  },
  {
    line: 'backup',
    code: 'NO_RECOVERY_KIT',
    page: 'backups',
    advice: /console/,
    cause: (site) => (site.backups = { ...site.backups, kitWallMs: null }),
  },
  {
    line: 'backup',
    code: 'BACKUP_UNUSABLE',
    page: 'backups',
    advice: /cannot be restored.*make a new backup/,
    cause: (site) => site.errors.set('a verify', backupErrors.BACKUP_DAMAGED({ problem: 'bad checksum' })),
  },
  {
    line: 'backup',
    code: 'NO_BACKUP_TARGET',
    page: 'backups',
    advice: /Set up a backup target/,
    cause: (site) => (site.target = undefined),
  },
  {
    line: 'backup',
    code: 'BACKUP_TARGET_FAILED',
    page: 'backups',
    advice: /does not work: access denied/,
    cause: (site) =>
      (site.target = { ...site.target!, failure: { code: '', message: 'access denied', action: '' } }),
  },
  {
    line: 'backup',
    code: 'BACKUP_TARGET_FAILED',
    page: 'backups',
    advice: /does not work: a file is damaged/,
    cause: (site) => (site.targetTrial = { wallMs: NOW, problem: 'a file is damaged' }),
  },
  {
    line: 'backup',
    code: 'BACKUP_TARGET_IDLE',
    page: 'backups',
    advice: /last two hours/,
    isUntested: true,
    cause: (site) => (site.target = { ...site.target!, checkedWallMs: NOW - 3 * HOUR_MS }),
  },
  {
    line: 'backup',
    code: 'BACKUP_TARGET_BEHIND',
    page: 'backups',
    advice: /out of date: Database/,
    cause: (site) => (site.target = { ...site.target!, storeWallMs: null }),
  },
  {
    line: 'backup',
    code: 'BACKUP_TARGET_BEHIND',
    page: 'backups',
    advice: /out of date: Recordings/,
    cause: (site) =>
      (site.target = {
        ...site.target!,
        kinds: [{ ...site.target!.kinds[0]!, oldestWallMs: NOW - 3 * DAY_MS }],
      }),
  },
  {
    line: 'backup',
    code: 'BACKUP_TARGET_BEHIND',
    page: 'backups',
    advice: /out of date: .*keys/i,
    cause: (site) =>
      (site.target = {
        ...site.target!,
        kinds: [coverageOf('keys', [], 'vault V: the target has older keys that the vault lacks')],
      }),
  },
  {
    line: 'custodians',
    code: 'NO_VAULT',
    page: 'nodes',
    advice: /Add a vault host/,
    cause: (site) => (site.hasVault = false),
  },
  {
    line: 'custodians',
    code: 'NO_CEREMONY',
    page: 'keys',
    advice: /wardline vault init/,
    cause: (site) => (site.vault = { state: 'uninitialised' }),
  },
  {
    line: 'custodians',
    code: 'VAULT_SEALED',
    page: 'keys',
    advice: /wardline vault unlock/,
    cause: (site) => (site.vault = { state: 'sealed' }),
  },
  {
    line: 'custodians',
    code: 'DRILL_VAULT_NOT_READY',
    page: 'keys',
    advice: /token missing.*Key vault → Status/,
    cause: (site) => (site.vault = { state: 'tokenMissing' }),
  },
  {
    line: 'custodians',
    code: 'TOO_FEW_KEY_HOLDERS',
    page: 'keys',
    advice: /vault v knows 1\./,
    cause: (site) => (site.roles = { li: ['dutyManager'] }),
  },
  {
    line: 'alerts',
    code: 'NO_ALERT_CHANNEL',
    page: 'alerts',
    advice: /Add a channel/,
    cause: (site) => (site.channels = [{ name: 'Duty phone', isEnabled: false }]),
  },
  {
    line: 'alerts',
    code: 'ALERT_UNDELIVERED',
    page: 'alerts',
    advice: /Node d .*“Duty phone”\. The login was refused/,
    cause: (site) => site.deliveryProblems.set('d', { kind: 'login', detail: '535' }),
  },
  {
    line: 'alerts',
    code: 'NOT_TESTED',
    page: 'nodes',
    advice: /on machine b/,
    isUntested: true,
    cause: (site) => site.deliveryProblems.set('b', { kind: 'node', detail: 'timeout' }),
  },
  {
    line: 'drill',
    code: 'NO_DRILL',
    page: 'recovery',
    advice: /“Shadow drill” has not been run/,
    cause: (site) => site.drills.pop(),
  },
  {
    line: 'drill',
    code: 'NO_DRILL',
    page: 'recovery',
    advice: /“Node failover” has not been run/,
    cause: (site) => (site.drills[0]!.startedWallMs = NOW - 31 * DAY_MS),
  },
  {
    line: 'drill',
    code: 'DRILL_FAILED',
    page: 'recovery',
    advice: /“Node failover” failed/,
    cause: (site) => (site.drills[0]!.state = 'failed'),
  },
];

const shortCodeOf = (code: string): string => code.replace(/^GO_LIVE_/, '');
const notPassed = (lines: readonly GoLiveLine[]): readonly string[] =>
  lines.flatMap(({ id, state }) => (state === 'passed' ? [] : id)).toSorted();

spec('the go-live check', { deadlineMs: 60_000 }, (it, before) => {
  let vault: TestVault;

  before(async (t) => {
    vault = await startTestVault(t, { issue: createTestCa() });
    for (const name of ['li', 'wang']) await pinKey(vault, createApprover(name).credential);
  });

  it('passes on a healthy site, and dials over each trunk from the primary nodes only', async () => {
    const site = new Site(vault);
    const operation = await site.run();
    const lines = linesOf(operation, en);
    assert.equal(
      lines.flatMap(({ problems }) => problems),
      [],
    );
    assert.is(operation.state, 'passed');
    assert.ok(lines.every(({ state, findings }) => state === 'passed' && findings.length > 0));
    assert.equal(site.dialled, ['a main', 'a backup', 'b main', 'b backup']);
    assert.is(vault.journalEvents().at(-1)?.type, 'drillKeyUsed');
  });

  for (const { line, code, cause, advice, page, isUntested, also = [] } of FAULTS)
    it(`reports ${code} on the line "${line}", with ${String(advice)}`, async () => {
      const site = new Site(vault);
      cause(site);
      const operation = await site.run();
      const lines = linesOf(operation, en);
      assert.is(operation.state, 'failed');
      assert.equal(notPassed(lines), [line, ...also].toSorted());
      const { state, problems } = lines.find(({ id }) => id === line)!;
      assert.is(state, isUntested ? 'untested' : 'failed');
      assert.equal([...new Set(problems.map((one) => shortCodeOf(one.code)))], [code]);
      assert.match(problems[0]!.text, advice);
      assert.is(problems[0]!.page, page);
      assert.match(linesOf(operation, zh).find(({ id }) => id === line)!.problems[0]!.text, /[一-龥]/);
    });

  it('passes without speech once the site has declined it, and says so', async () => {
    const site = new Site(vault);
    site.changeNode('a', { speech: 'failed' });
    site.isSpeechDeclined = true;
    const lines = linesOf(await site.run(), en);
    assert.equal(notPassed(lines), []);
    assert.match(lines.find(({ id }) => id === 'speech')!.findings.join(), 'has been declined');
  });

  it('passes without Tang once the hospital has accepted the risk, and names the machines', async () => {
    const site = new Site(vault);
    site.machines.set('b', { unlocking: 'tpmUnlocks' }).set('v', { unlocking: 'notManaged' });
    site.isTheftRiskAccepted = true;
    const lines = linesOf(await site.run(), en);
    assert.equal(notPassed(lines), []);
    assert.match(lines.find(({ id }) => id === 'theft')!.findings.join(), /accepted: b,.*the hospital: v$/);
  });

  it('blames only the node that is off, and does not advise a failback to it', async () => {
    const site = new Site(vault);
    moveAddressOfB(site);
    site.changeNode('b', { state: 'silent' });
    site.changeNode('a', { aloneSinceWallMs: NOW });
    const lines = linesOf(await site.run(), en);
    const [nodes, ...others] = ['nodes', 'trunks', 'phones'].map((id) =>
      lines.find((line) => line.id === id)!.problems.map(({ text }) => text.slice(0, 23)),
    );
    assert.equal(nodes, ['Node b is not healthy: ']);
    assert.equal(others, [['Node b does not respond'], ['Node b does not respond']]);
  });

  it('names the faulty parts of a node in Chinese', async () => {
    const site = new Site(vault);
    site.changeNode('b', { isMediaReachable: false, aloneSinceWallMs: NOW, unheldSinceWallMs: NOW });
    const [problem] = linesOf(await site.run(), zh).find(({ id }) => id === 'nodes')!.problems;
    assert.equal(problem!.text.match(/[a-z]{2,}/g), ['rtpengine']);
  });

  it('has a fault above for each of its error codes and lines', () => {
    const untried = Object.keys(goLiveErrors).filter(
      (one) => !FAULTS.some(({ code }) => code === shortCodeOf(one)),
    );
    assert.equal(untried, []);
    assert.equal(new Set(FAULTS.map(({ line }) => line)), new Set(LINES.map(({ id }) => id)));
  });

  it('dials only where a recent test call came back as one, and a channel stays free', async () => {
    for (const lastTest of [
      {},
      { outcome: 'notAnswered', atWallMs: NOW },
      { outcome: 'notReturned', atWallMs: NOW },
      { outcome: 'ok', atWallMs: NOW - 2 * DAY_MS },
    ]) {
      const site = new Site(vault);
      site.lastTest = lastTest;
      await site.run();
      assert.equal(site.dialled, [], JSON.stringify(lastTest));
    }
    const busy = new Site(vault);
    busy.usedChannels = 198;
    await busy.run();
    assert.equal(busy.dialled, ['a backup', 'b backup']);
  });

  it('accepts a recent test call for a trunk that ignores OPTIONS, and rqlited 8.30.5', async () => {
    const site = new Site(vault);
    ignoreOptions(site);
    const test = {
      number: NUMBER,
      trunkId: 'main',
      status: null,
      returnedMs: 9,
      failuresInARow: 0,
      isOverdue: false,
    };
    site.snapshot = { ...site.snapshot, tests: [{ ...test, outcome: 'ok', atWallMs: NOW }] };
    site.machines.set('a', { store: { version: 'v8.30.5', isQualified: true } });
    const lines = linesOf(await site.run(), en);
    assert.equal(notPassed(lines), []);
    assert.equal(lines.find(({ id }) => id === 'trunks')!.findings, [
      'Answered: backup',
      'No answer to OPTIONS, so tested only by a call from the primary site: main',
    ]);
  });

  it('accepts a carrier that lists one registration once a call has passed, and dials only where no phone can ring', async () => {
    const check = async (testedWallMs: number) => {
      const site = new Site(vault);
      listOneRegistration(site, 'both', testedWallMs);
      return [notPassed(linesOf(await site.run(), en)), site.dialled.includes('a line')];
    };
    assert.equal(await check(NOW - HOUR_MS), [[], true]);
    assert.equal(await check(NOW - DAY_MS - HOUR_MS), [['trunks'], false]);
  });

  it("names the trunks that can carry the SIP engine's fallback, and warns if none can", async () => {
    const check = async (...changes: readonly object[]) => {
      const site = new Site(vault);
      site.config.trunks = site.config.trunks.map((trunk, index) => ({ ...trunk, ...changes[index] }));
      const { state, hasWarning, findings } = linesOf(await site.run(), en).find(
        ({ id }) => id === 'emergency',
      )!;
      return [state, hasWarning, findings.at(-1)].join(' ');
    };
    const account = { user: 'hospital', password: 'secret' };
    assert.match(await check(), /^passed false .*: main, backup$/);
    assert.match(await check(account, { forwardedCallerId: 'diversion' }), /^passed false .*: backup$/);
    assert.match(await check(account, { forwardedCallerId: 'hospital' }), /^passed true Warning: no trunk/);
    const line = { port: 'eth1', address: '10.79.5.2/29' };
    assert.match(await check({ line, isEmergencyTrunk: true }), /^passed false .*: main, backup$/);
  });

  it('accepts a declined external number, a warning, and a failed drill that was repeated', async () => {
    const site = new Site(vault);
    site.config.options.emergencyExternal = { trunkIds: [], number: '120', isDeclined: true };
    raiseAlarm(site, 'trunkFull', 'warning');
    site.drills.push({ ...site.drills[0]!, state: 'failed' });
    const lines = linesOf(await site.run(), en);
    assert.equal(notPassed(lines), []);
    assert.is(
      lines.find(({ id }) => id === 'emergency')!.findings.at(-1),
      'The external number has been declined',
    );
  });

  it('lists every problem of a line, also in the report, and counts a line with any real fault as failed', async () => {
    const site = new Site(vault);
    site.statuses.set('a main', 408).set('b backup', 408);
    site.errors.set('d testDevice', unreachable);
    const operation = await site.run();
    const { state, problems } = linesOf(operation, en).find(({ id }) => id === 'trunks')!;
    assert.is(state, 'failed');
    assert.equal(
      problems.map(({ code }) => shortCodeOf(code)),
      ['NOT_TESTED', 'TRUNK_SILENT', 'TRUNK_SILENT'],
    );
    assert.is(describeStep(operation.steps[1]!, textsOf(en, 'UTC')).failure.split('\n').length, 3);
  });

  it("does not ask the DR node to reach the primary site's cable, if its backup leads there", async () => {
    for (const [drWay, state] of [
      ['overflow', 'passed'],
      ['manual', 'failed'],
    ] as const) {
      const site = new Site(vault);
      const line = { port: 'eth1', address: '10.79.5.2/29' };
      site.config.trunks = site.config.trunks.map((one) =>
        one.id === 'main' ? { ...one, line } : { ...one, drWay },
      );
      site.statuses.set('d main', 408);
      assert.is(linesOf(await site.run(), en).find(({ id }) => id === 'trunks')!.state, state);
    }
  });

  it('accepts that the keys in a hardware token are not on the backup target', async () => {
    const site = new Site(vault);
    const remark = "vault V: the keys in its hardware token need the vendor's backup";
    site.target = { ...site.target!, kinds: [coverageOf('keys', [], remark)] };
    assert.is((await site.run()).state, 'passed');
  });

  const changeSeats = (site: Site, change: object): void => {
    site.snapshot = { ...site.snapshot, seats: site.snapshot.seats.map((seat) => ({ ...seat, ...change })) };
  };
  const UNDONE: readonly (readonly [
    when: string,
    cause: (site: Site) => unknown,
    open: readonly string[],
  ])[] = [
    ['the site is set up, although no check has run', () => undefined, []],
    ['the trunk is down', (site) => reportTrunk(site, { isUp: false }), ['trunks']],
    ['nothing is known about the trunk', (site) => reportTrunk(site, { isUp: null }), ['trunks']],
    ['only the DR node reaches the trunk', (site) => reportTrunk(site, { node: 'd' }), ['trunks']],
    ['there is no trunk', ({ config }) => (config.trunks = []), ['trunks']],
    ['the phone is unplugged', (site) => changeSeats(site, { isReachable: false }), ['phones', 'emergency']],
    ['no agent is logged in', (site) => changeSeats(site, { agentId: null }), ['emergency']],
    [
      'the external number is undecided',
      ({ config }) => (config.options.emergencyExternal = { trunkIds: [], number: '120' }),
      ['emergency'],
    ],
    ['speech fails on one node', (site) => site.changeNode('d', { speech: 'failed' }), ['speech']],
    ['no key is pinned', (site) => (site.vault = { approvers: [] }), ['custodians']],
    ['there is no backup target', (site) => (site.target = undefined), ['backup']],
    [
      'the recovery kit is not saved',
      (site) => (site.backups = { ...site.backups, kitWallMs: null }),
      ['backup'],
    ],
    ['there is no alert channel', (site) => (site.channels = []), ['alerts']],
    ['no drill has run', (site) => (site.drills = []), ['drill']],
    [
      'call control does not respond',
      (site) => site.errors.set('a exportConfig', unreachable),
      ['trunks', 'emergency'],
    ],
  ];
  for (const [when, cause, open] of UNDONE)
    it(`ticks the checklist from the live state when ${when}`, async () => {
      const site = new Site(vault);
      site.config.trunks = site.config.trunks.filter(({ id }) => id === 'main');
      reportTrunk(site, {});
      cause(site);
      const rows = await readChecklist(site.open());
      assert.equal(
        rows.flatMap(({ id, isDone }) => (isDone ? [] : id)),
        [...open, 'check'],
      );
      assert.equal(site.dialled, []);
    });

  it('gives way to a DR promotion', () => {
    assert.is(new Site(vault).plan().isPreemptible, true);
  });

  it('points each line to a section of the guide', () => {
    for (const { guide } of describeLines(undefined, textsOf(en, 'UTC'))) {
      const [path = '', section = ''] = guide.split('#');
      assert.match(
        readFileSync(`${projectRoot}/${path}`, 'utf8'),
        new RegExp(`^#+ ${section.replaceAll('-', ' ')}$`, 'im'),
      );
    }
  });
});
