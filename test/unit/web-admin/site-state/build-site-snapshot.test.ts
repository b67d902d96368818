import type { ControlEntry, ControlSnapshot, ControlTrunk } from '#cluster/contracts/call-control-status.js';
import { exampleSite } from '#ops/tooling/lab/example-site.js';
import { parseSite } from '#firmware-config/load/parse-site.js';
import { callerScopeOf } from '#appliance/business/base/model/roles.js';
import { decideReadOnly } from '#web-admin/site-state/model/decide-read-only.js';
import { EventStream } from '#web-admin/http/event-stream.js';
import { describeSite, snapshotFor, type SeenNode } from '#web-admin/site-state/build-site-snapshot.js';
import type { NodeSnapshot } from '#web-admin/site-state/node-snapshot.js';
import type { SiteSnapshot, SnapshotSeat } from '#web-admin/site-state/site-snapshot.js';
import {
  countTrunks,
  mayTestEmergencyNumbers,
  taskAddressesOf,
} from '#web-admin/site-state/model/serving-site.js';
import { decideExecutingNode } from '#web-admin/http/primary-site-commands.js';
import { parseNodeReport } from '#web-admin/site-state/status-source.js';
import { decideLight } from '#web-admin/site-state/model/decide-light.js';
import { decideFailureImpact } from '#web-admin/site-state/model/decide-failure-impact.js';
import { EXAMPLE_DIRECTORY } from '#test/support/browser/example-snapshot.js';
import { IDLE_PANEL, SEAT_DEFAULTS } from '#test/support/panel/open-panel.js';
import { findRestartRisks } from '#web-admin/features/site/machines/node-drain.js';
import { assert, spec } from '#test/support/spec.js';

const NOW = 1_800_000_000_000;
const SITE = parseSite(exampleSite());

const control = (fields: Partial<ControlSnapshot> = {}): ControlSnapshot => ({
  status: { calls: 0, opened: 5, waiting: 0, seatsReady: 0, isMediaReachable: true, isEngineConnected: true },
  seatsRevision: '',
  calls: [],
  seats: [],
  trunks: [],
  queue: [],
  ...fields,
});

const HELD: Readonly<Record<string, string>> = { a: '10.77.0.11', b: '10.77.0.12', d: '10.78.0.11' };

const NO_DEPARTMENTS = { departmentIds: [], emergencyDepartmentIds: [], seatsBefore: [] };

function snapshot(
  nodeId: string,
  fields: Partial<NodeSnapshot> = {},
  held = [HELD[nodeId] ?? ''],
): NodeSnapshot {
  return {
    nodeId,
    atWallMs: NOW,
    control: control(),
    ...IDLE_PANEL,
    report: {
      state: 'fresh',
      reportedAtMs: NOW,
      report: {
        daemons: ['rqlited', 'redis-partner'].map((name) => ({ name, state: 'up' })),
        serviceAddresses: Object.values(HELD).map((address) => ({ address, isHeld: held.includes(address) })),
      },
    },
    ...fields,
  };
}

function siteSnapshot(
  snapshots: readonly NodeSnapshot[],
  silent: readonly string[] = [],
  emergencyDepartmentIds: readonly string[] = [],
  seatsBefore: readonly SnapshotSeat[] = [],
): SiteSnapshot {
  const seen = new Map(
    snapshots.map((one): [string, SeenNode] => [
      one.nodeId,
      { snapshot: one, seenWallMs: NOW, isAnswering: !silent.includes(one.nodeId) },
    ]),
  );
  return describeSite({
    site: SITE,
    node: 'a',
    seen,
    nowWallMs: NOW,
    trunkLines: 400,
    approvals: [],
    departmentIds: ['reception', 'emergency'],
    emergencyDepartmentIds,
    seatsBefore,
  });
}

const ALL = ['a', 'b', 'd'].map((id) => snapshot(id));

const waiting = (callId: string, departmentId: string, arrivedWallMs: number, trigger?: string) => ({
  entry: {
    callId,
    departmentId,
    priority: 0,
    arrivedWallMs,
    ...(trigger === undefined
      ? {}
      : { emergency: { sinceWallMs: arrivedWallMs, trigger, isExternalRinging: false } }),
  },
  call: {
    callId,
    name: 'waiting',
    direction: 'inbound',
    dialled: '010',
    homeNodeId: 'a',
    openedWallMs: arrivedWallMs,
    caller: { kind: 'trunk' as const, trunkId: 'main', number: '139' },
  },
});

const withWaiting = (...all: readonly ReturnType<typeof waiting>[]): SiteSnapshot => {
  const fields = control({ calls: all.map(({ call }) => call), queue: all.map(({ entry }) => entry) });
  return siteSnapshot([snapshot('a', { control: fields }), ...ALL.slice(1)]);
};

const calledBack = (
  callId: string,
  reason: 'requested' | 'lost' | 'abandoned',
  fields: Partial<ControlEntry> = {},
) => ({
  ...waiting(callId, 'reception', NOW - 11_000).entry,
  mediaNode: 'a',
  callback: { number: '139', trunkId: 'main', reason },
  ...fields,
});

/** Returns a snapshot in which every node reports the same callback requests. */
const withCallbacks = (...queue: readonly ControlEntry[]): SiteSnapshot =>
  siteSnapshot(ALL.map((one) => ({ ...one, control: control({ queue }) })));

const codes = ({ alarms }: SiteSnapshot): readonly string[] => alarms.map(({ code }) => code);

/** Returns the DR node's view while no other panel answers, and its node service reaches the stores in `running`. */
function seenFromDr(running: readonly string[]): SiteSnapshot {
  const replicas = ['a', 'b'].map((nodeId) => ({ nodeId, isResponding: running.includes(nodeId) }));
  const serviceAddresses = [{ address: HELD['d'], isHeld: true }];
  const report = parseNodeReport({ daemons: [{ name: 'rqlited', state: 'up' }], serviceAddresses, replicas });
  const own = snapshot('d', { report: { state: 'fresh', reportedAtMs: NOW, report } });
  return siteSnapshot([...ALL.slice(0, 2), own], ['a', 'b']);
}

spec('node health without a panel', (it) => {
  it('reports no outage while the stores of the primary site respond', () => {
    assert.equal(codes(seenFromDr(['a', 'b'])), ['panelUnreachable', 'panelUnreachable']);
  });

  it('reports the nodes whose stores are silent too', () => {
    assert.equal(codes(seenFromDr(['b'])), ['nodeOffline', 'addressFailedOver', 'panelUnreachable']);
    assert.equal(codes(seenFromDr([])), ['primarySiteDown']);
  });
});

spec('site snapshot', (it) => {
  it('has no alarms when all nodes are healthy and every address is on its home node', () => {
    const { nodes, addresses, alarms } = siteSnapshot(ALL);
    assert.equal(alarms, []);
    assert.equal(
      nodes.map(({ state }) => state),
      ['fresh', 'fresh', 'fresh'],
    );
    assert.equal(
      addresses.map(({ homeNodeId, holder }) => [homeNodeId, holder]),
      [
        ['a', 'a'],
        ['b', 'b'],
        ['d', 'd'],
      ],
    );
  });

  it('reports a failed node and the new owner of its address, most severe alarm first', () => {
    const b = snapshot('b', {}, ['10.77.0.11', '10.77.0.12']);
    const dead = siteSnapshot([snapshot('a'), b, snapshot('d')], ['a']);
    assert.equal(codes(dead), ['nodeOffline', 'addressFailedOver']);
    assert.is(dead.addresses[0]?.holder, 'b');
    assert.is(dead.nodes[0]?.calls, 0, 'the call count of a failed node is unknown');
  });

  it('prefers the newer report of an address over the last report of a node that has since failed', () => {
    const b = snapshot('b', {}, ['10.77.0.11', '10.77.0.12']);
    const seen = new Map<string, SeenNode>([
      ['a', { snapshot: snapshot('a'), seenWallMs: NOW - 900, isAnswering: true }],
      ['b', { snapshot: b, seenWallMs: NOW, isAnswering: true }],
    ]);
    const input = { site: SITE, node: 'b', seen, nowWallMs: NOW, trunkLines: undefined };
    assert.is(
      describeSite({
        ...input,
        approvals: [],
        ...NO_DEPARTMENTS,
      }).addresses[0]?.holder,
      'b',
    );
  });

  it('raises one alarm when the whole primary site is down, and only a DR alarm when the DR site is down', () => {
    const atDr = siteSnapshot([snapshot('a'), snapshot('b'), snapshot('d')], ['a', 'b']);
    assert.equal(
      atDr.alarms.map(({ code, sinceWallMs }) => [code, sinceWallMs]),
      [['primarySiteDown', NOW]],
    );
    assert.is(decideReadOnly(atDr), undefined, 'the store is healthy in this snapshot');
    assert.equal(codes(siteSnapshot(ALL, ['d'])), ['drOffline']);
  });

  it('raises one alarm per failed trunk, and a critical one when no trunk is left', () => {
    const withTrunks = (...isUp: readonly boolean[]): SiteSnapshot => {
      const trunks = isUp.map((up, index) => ({ trunkId: `t${String(index)}`, isUp: up, sinceWallMs: NOW }));
      return siteSnapshot(ALL.map((one) => ({ ...one, control: control({ trunks }) })));
    };
    const shown = withTrunks(true, false).alarms.map(({ severity, params }) => [severity, params['nodes']]);
    assert.equal(shown, [['warning', 'A, B, D']]);
    assert.equal(
      withTrunks(false, false).alarms.map(({ code, severity }) => [code, severity]),
      [['allTrunksDown', 'critical']],
    );
  });

  it('does not count a PBX that serves only the wards as a trunk that is left', () => {
    const tests = [{ number: '+861065129120', trunkId: 'main', failuresInARow: 0, isOverdue: false }];
    const alarmsOf = (main: boolean, pbx: boolean): readonly string[] => {
      const trunks = Object.entries({ main, pbx }).map(([trunkId, isUp]) => ({
        trunkId,
        isUp,
        sinceWallMs: NOW,
      }));
      const own = control({ trunks, status: { ...control().status, tests } });
      return codes(siteSnapshot(ALL.map((one) => ({ ...one, control: own }))));
    };
    assert.equal(alarmsOf(false, true), ['allTrunksDown']);
    assert.equal(alarmsOf(true, false), ['trunkDown']);
  });

  it('reports a trunk with an untrusted certificate, even when no other trunk is left', () => {
    const trunk = { sinceWallMs: NOW, isUp: false };
    const [main, backup] = [
      { ...trunk, trunkId: 'main', isUntrusted: true },
      { ...trunk, trunkId: 'backup' },
    ];
    const alarmsOf = (...trunks: readonly ControlTrunk[]): readonly string[] =>
      codes(siteSnapshot(ALL.map((one) => ({ ...one, control: control({ trunks }) }))));
    assert.equal(alarmsOf(main, { ...backup, isUp: true }), ['trunkUntrusted']);
    assert.equal(alarmsOf(main, backup), ['allTrunksDown', 'trunkUntrusted']);
  });

  it('raises one alarm when a trunk has been full for ten seconds', () => {
    const alarmsOf = (fullSinceWallMs: number): readonly string[] => {
      const trunks = [{ trunkId: 'main', isUp: true, sinceWallMs: NOW, fullSinceWallMs }];
      return codes(siteSnapshot(ALL.map((one) => ({ ...one, control: control({ trunks }) }))));
    };
    assert.equal(alarmsOf(NOW - 9000), []);
    assert.equal(alarmsOf(NOW - 10_000), ['trunkFull']);
  });

  it('raises an alarm when a carrier rejects a registration, unless the trunk is down altogether', () => {
    const withAnswer = (
      lastStatus: number,
      isUp = true,
      sinceWallMs = NOW - 10_000,
    ): readonly (readonly [string, string])[] => {
      const registrations = [{ homeNodeId: 'a', isRegistered: lastStatus === 200, lastStatus, sinceWallMs }];
      const trunks = [{ trunkId: 'main', isUp, sinceWallMs: NOW, registrations }];
      const [a, ...others] = ALL.map((one) => ({ ...one, control: control() }));
      const shown = siteSnapshot([{ ...a!, control: control({ trunks }) }, ...others]);
      return shown.alarms.map(({ code, params }) => [code, params['status'] ?? ''] as const);
    };
    assert.equal(withAnswer(403), [['trunkUnregistered', '403']]);
    assert.equal(withAnswer(200), []);
    assert.equal(withAnswer(0), [], 'registration has not been attempted yet');
    assert.equal(withAnswer(503, true, NOW - 9999), [], 'registration is retried before the alarm is raised');
    assert.equal(withAnswer(408, false), [['allTrunksDown', '']]);
  });

  it('raises alarms for an address without an owner and for unreachable call control or media', () => {
    const down = snapshot('b', { control: null }, []);
    const deaf = control({ status: { ...control().status, isMediaReachable: false } });
    assert.equal(codes(siteSnapshot([snapshot('a', { control: deaf }), down, snapshot('d')])), [
      'addressUnassigned',
      'mediaDown',
      'callsDown',
    ]);
  });

  it('lists every restartable process of a node and raises an alarm at once when one is down', () => {
    const withReport = (report: NodeSnapshot['report'], others: object = {}): SiteSnapshot =>
      siteSnapshot([snapshot('a', { report, ...others }), ...ALL.slice(1)]);
    const { report } = ALL[0]!;
    assert.ok(report.state === 'fresh');
    const daemons = [...report.report.daemons, { name: 'sip-engine', state: 'down' }];
    const { nodes, alarms } = withReport({ ...report, report: { ...report.report, daemons } });
    assert.equal(
      nodes[0]?.daemons.map(({ name, state }) => `${name} ${state}`),
      ['rqlited up', 'redis-partner up', 'sip-engine down', 'calls up', 'node up', 'admin up'],
    );
    assert.equal(
      alarms.map(({ alarmId, severity }) => [alarmId, severity]),
      [['engineDown a', 'critical']],
    );
    assert.equal(codes(withReport(report, { control: null })), ['callsDown'], 'one failure raises one alarm');
  });

  it('keeps the owner of an address when the node service that reports it has crashed', () => {
    const silent = snapshot('a', { report: { state: 'stale', reportedAtMs: NOW - 9000 } });
    const { addresses, alarms } = siteSnapshot([silent, ...ALL.slice(1)]);
    assert.is(addresses[0]?.holder, 'a');
    assert.equal(
      alarms.map(({ alarmId }) => alarmId),
      ['daemonDown a node'],
    );
  });

  it('reports a lost partner link, rejected routing, missing replication, isolation and loss of quorum', () => {
    const withStatus = (fields: object): SiteSnapshot => {
      const reported = control({ status: { ...control().status, ...fields } });
      return siteSnapshot([snapshot('a', { control: reported }), ...ALL.slice(1)]);
    };
    const since = (sinceWallMs: number): object => ({ partner: { isLinked: false, sinceWallMs } });
    assert.equal(codes(withStatus(since(NOW - 2000))), []);
    assert.equal(codes(withStatus(since(NOW - 4000))), ['noRedundancy']);
    assert.equal(codes(withStatus({ partner: null })), []);
    assert.equal(codes(withStatus({ isDraining: true })), ['draining']);
    assert.equal(codes(withStatus({ isOverloaded: true })), ['overloaded']);
    const rejected = {
      source: '10.1.0.9:4000',
      expected: '10.1.0.8:4000',
      partyId: 'main',
      sinceWallMs: NOW,
    };
    const rejectedMedia = [
      { ...rejected, reason: 'firewall', isTrunk: true },
      { ...rejected, reason: 'sdpMismatch', isTrunk: false, source: '10.1.0.7:4000' },
    ];
    assert.equal(
      withStatus({ rejectedMedia }).alarms.map(({ code, params }) => [code, params['address']]),
      [
        ['trunkMediaBlocked', '10.1.0.9'],
        ['mediaSourceMismatch', '10.1.0.7'],
      ],
    );
    assert.equal(codes(withStatus({ routing: { version: 2, refused: 3 } })), ['routingRefused']);
    const daemons = (redis: string, rqlited: string): NodeSnapshot['report'] => ({
      state: 'fresh',
      reportedAtMs: NOW,
      report: {
        daemons: [
          { name: 'redis-partner', state: redis },
          { name: 'rqlited', state: rqlited },
        ],
        serviceAddresses: Object.values(HELD).map((address) => ({ address, isHeld: address === HELD['a'] })),
      },
    });
    const a = (redis: string, rqlited: string): SiteSnapshot =>
      siteSnapshot([snapshot('a', { report: daemons(redis, rqlited) }), ...ALL.slice(1)]);
    const isolatedSince = (sinceWallMs: number, isFenced = false): SiteSnapshot => {
      const { report } = ALL[0]!;
      const reportBody =
        report.state === 'fresh'
          ? { ...report.report, isolatedSinceWallMs: sinceWallMs, isFenced }
          : undefined;
      const reported = { ...report, report: reportBody } as NodeSnapshot['report'];
      return siteSnapshot([snapshot('a', { report: reported }), ...ALL.slice(1)]);
    };
    assert.equal(codes(isolatedSince(NOW - 9999)), [], 'the DR site is still starting');
    assert.equal(codes(isolatedSince(NOW - 10_000)), ['isolated']);
    assert.equal(codes(isolatedSince(NOW, true)), ['fenced']);
    assert.equal(
      codes(isolatedSince(NOW + 3_600_000)),
      ['isolated'],
      "the node's clock has since been set back an hour",
    );
    assert.equal(codes(a('starting', 'up')), ['notReplicated']);
    assert.equal(codes(a('up', 'starting')), [], 'the other nodes have a quorum');
    const all = ['a', 'b', 'd'].map((id) => {
      const { report } = snapshot(id);
      const stuck = [{ name: 'rqlited', state: 'starting' }];
      return snapshot(id, {
        report: {
          ...report,
          ...(report.state === 'fresh' ? { report: { ...report.report, daemons: stuck } } : {}),
        },
      });
    });
    assert.equal(codes(siteSnapshot(all)), ['storeUnavailable'], 'all nodes respond');
    assert.ok(codes(siteSnapshot(all, ['b', 'd'])).includes('noQuorum'));
    assert.equal(decideReadOnly(siteSnapshot(all)), { code: 'store', nodes: [] });
    assert.equal(decideReadOnly(siteSnapshot(all, ['b', 'd'])), { code: 'nodes', nodes: ['b', 'd'] });
    assert.equal(decideReadOnly(siteSnapshot(all, ['a', 'b'])), { code: 'primarySite', nodes: ['a', 'b'] });
    assert.equal(decideReadOnly(isolatedSince(NOW - 10_000)), { code: 'isolated', nodes: ['a'] });
  });

  it('lists a forwarding loop that both nodes know once, and other reported alarms for each node', () => {
    const reporting = (nodeId: string, forwarded: string): NodeSnapshot => {
      const alarms = [
        { code: 'externalLoops', detail: '…0077' },
        { code: 'forwardLoops', detail: forwarded },
        { code: 'notRecorded', detail: '' },
      ];
      return snapshot(nodeId, { control: control({ status: { ...control().status, alarms } }) });
    };
    const { alarms } = siteSnapshot([reporting('b', '…0002'), reporting('a', '…0001'), snapshot('d')]);
    assert.equal(alarms.map(({ alarmId }) => alarmId).toSorted(), [
      'calls.externalLoops a',
      'calls.forwardLoops a',
      'calls.forwardLoops b',
      'calls.notRecorded a',
      'calls.notRecorded b',
    ]);
  });

  it('raises alarms before a disk fills up or a certificate expires', () => {
    const machine = {
      disk: { usedPercent: 96, freeBytes: 1e9 },
      certificates: [
        { of: 'panel', expiresWallMs: NOW + 29.5 * 86_400_000 },
        { of: 'phones', expiresWallMs: NOW + 31 * 86_400_000 },
      ],
    } as const;
    const { alarms } = siteSnapshot([snapshot('a', { machine }), ...ALL.slice(1)]);
    assert.equal(
      alarms.map(({ alarmId, severity }) => [alarmId, severity]),
      [
        ['diskFull a 96', 'critical'],
        ['certificateExpiring a panel 29', 'warning'],
      ],
    );
  });

  it('raises a critical alarm for an expired certificate, dated from its expiry', () => {
    const certificates = [{ of: 'panel', expiresWallMs: NOW - 1000 }] as const;
    const { alarms } = siteSnapshot([
      snapshot('a', { machine: { disk: null, certificates } }),
      ...ALL.slice(1),
    ]);
    assert.equal(
      alarms.map(({ severity, sinceWallMs }) => [severity, sinceWallMs]),
      [['critical', NOW - 1000]],
    );
  });

  it('shows the latest test call per number and trunk, and raises an alarm on the second consecutive failure', () => {
    const withTests = (node: string, atWallMs: number, failuresInARow: number): NodeSnapshot => {
      const outcome = failuresInARow === 0 ? 'ok' : 'notReturned';
      const tests = [{ number: '+120', trunkId: 'main', outcome, atWallMs, failuresInARow }];
      return snapshot(node, { control: control({ status: { ...control().status, tests } }) });
    };
    const first = siteSnapshot([withTests('a', NOW - 9, 1), withTests('b', NOW - 99, 5), snapshot('d')]);
    assert.equal([first.tests.length, first.tests[0]?.failuresInARow, codes(first)], [1, 1, []]);
    const second = siteSnapshot([withTests('a', NOW - 9, 2), withTests('b', NOW - 99, 0), snapshot('d')]);
    assert.equal(codes(second), ['testCallFails']);
  });

  it('raises an alarm when test calls are overdue', () => {
    const tests = [{ number: '+120', trunkId: 'main', failuresInARow: 0, isOverdue: true }];
    const status = { ...control().status, tests };
    const all = ['a', 'b', 'd'].map((id) => snapshot(id, { control: control({ status }) }));
    assert.equal(codes(siteSnapshot(all)), ['testsOverdue']);
  });

  it('does not miss a partner that the site config no longer has', () => {
    const lost = {
      partner: { isLinked: false, sinceWallMs: 1 },
      replicas: { isHeld: false, sinceWallMs: 1 },
    };
    const alone = snapshot('d', { control: control({ status: { ...control().status, ...lost } }) });
    const node = siteSnapshot([...ALL.slice(0, 2), alone]).nodes.at(-1);
    assert.equal([node?.aloneSinceWallMs, node?.unheldSinceWallMs], [null, null]);
  });

  it('distinguishes an unreachable panel from a failed node', () => {
    const others = ALL.slice(1);
    const status = { ...control().status, partner: { isLinked: true, sinceWallMs: NOW } };
    const reported = others.map((one) => ({ ...one, control: control({ status }) }));
    assert.equal(codes(siteSnapshot(reported)), ['panelUnreachable']);
    assert.is(siteSnapshot(reported).addresses[0]?.holder, 'a');
    assert.ok(codes(siteSnapshot(others)).includes('nodeOffline'));
  });

  it('lists each callback request once, on the node that owns it', () => {
    const { queues, calls, emergencies } = withCallbacks(
      calledBack('k', 'requested'),
      calledBack('l', 'lost', { offer: { seatIds: ['s1'], sinceWallMs: NOW } }),
    );
    assert.equal([queues[0]?.callbacks, queues[0]?.waiting, emergencies.waiting], [2, 0, 0]);
    assert.equal(
      calls.map((one) => [one.callId, one.node, one.callback, one.caller.number, one.position]),
      [
        ['k', 'a', 'requested', '139', 1],
        ['l', 'a', 'lost', '139', 2],
      ],
    );
    assert.equal(calls[1]?.ringingSeatIds, ['s1']);
  });

  it('counts a dropped emergency call as waiting since the original call', () => {
    // The emergency was marked again at the latest callback attempt.
    const emergency = { sinceWallMs: NOW, trigger: 'lost', isExternalRinging: false };
    const shown = withCallbacks(calledBack('k', 'lost', { emergency }));
    assert.equal(shown.emergencies, { waiting: 1, talking: 0, oldestWallMs: NOW - 11_000 });
    const [queue] = shown.queues;
    assert.equal([queue?.waiting, queue?.emergencies, queue?.callbacks], [1, 1, 0]);
    assert.equal(codes(shown), ['emergencyWaiting']);
    assert.is(decideLight(shown).severity, 'emergency');
  });

  it('does not count the conversation before a cut as waiting', () => {
    const codesAfter = (waitedMs: number) => {
      const emergency = { sinceWallMs: NOW - waitedMs, trigger: 'lost', isExternalRinging: false };
      const cut = calledBack('k', 'lost', { emergency, arrivedWallMs: NOW - 300_000 });
      return codes(withCallbacks({ ...cut, callback: { ...cut.callback, isLast: true } }));
    };
    assert.equal([codesAfter(1000), codesAfter(11_000)], [[], ['emergencyWaiting']]);
  });

  it('reports the callback to an abandoned emergency after a minute, apart from waiting callers', () => {
    const emergency = { sinceWallMs: NOW, trigger: 'number', isExternalRinging: false };
    const codesAfter = (waitedMs: number) =>
      codes(withCallbacks(calledBack('k', 'abandoned', { emergency, arrivedWallMs: NOW - waitedMs })));
    assert.equal([codesAfter(59_000), codesAfter(61_000)], [[], ['emergencyCallbackWaiting']]);
  });

  it('does not count an emergency whose callback failed as waiting', () => {
    const emergency = { sinceWallMs: NOW, trigger: 'lost', isExternalRinging: false };
    const given = calledBack('k', 'lost', { emergency });
    const callback = { ...given.callback, isGivenUp: true } as const;
    const shown = withCallbacks({ ...given, callback }, calledBack('l', 'requested'));
    assert.equal(shown.alarms, []);
    assert.equal(
      shown.calls.map((one) => [one.callback, one.position]),
      [
        ['givenUp', null],
        ['requested', 1],
      ],
    );
    assert.equal(shown.emergencies, { waiting: 0, talking: 0, oldestWallMs: null });
  });

  it("reports each caller's position in the department queue, and the longest wait", () => {
    // The calls are listed in the order in which they are served.
    const { calls, queues } = withWaiting(
      waiting('y', 'reception', NOW - 9000),
      waiting('x', 'reception', NOW - 5000),
      waiting('z', 'emergency', NOW - 9000),
    );
    assert.equal(
      calls.map(({ callId, position }) => [callId, position]),
      [
        ['y', 1],
        ['z', 1],
        ['x', 2],
      ],
    );
    assert.equal([queues[0]?.waiting, queues[0]?.oldestWallMs], [2, NOW - 9000]);
  });

  it('marks a call that a DTMF digit or keyword has moved, so that the move can be undone', () => {
    const { entry, call } = waiting('x', 'emergency', NOW);
    const moved = { ...call, queuePosition: { ...entry, movedFrom: { departmentId: 'reception' } } };
    const fields = control({ calls: [call, moved], queue: [entry] });
    const { calls } = siteSnapshot([snapshot('a', { control: fields }), ...ALL.slice(1)]);
    assert.equal(
      calls.map(({ isMoved }) => isMoved),
      [false, true],
    );
  });

  it('raises an alarm only after an emergency has waited for ten seconds', () => {
    assert.equal(codes(withWaiting(waiting('x', 'emergency', NOW - 9000, 'word 胸痛'))), []);
    assert.equal(codes(withWaiting(waiting('x', 'emergency', NOW - 11_000, 'word 胸痛'))), [
      'emergencyWaiting',
    ]);
  });

  it('raises an alarm when no agent is logged in for an emergency department', () => {
    const withSeat = (seat: object, nodes: readonly string[] = ['a', 'b', 'd']): readonly string[] => {
      const duties = { departmentIds: ['emergency'], takesEmergencies: true, dispatchNode: 'a' };
      const known = {
        seatId: 's',
        extension: '8001',
        ...SEAT_DEFAULTS,
        state: 'notReady',
        isReachable: true,
        ...duties,
      };
      const fields = { control: control({ seats: [{ ...known, ...seat }] }) };
      const silent = ['a', 'b', 'd'].filter((id) => !nodes.includes(id));
      return codes(
        siteSnapshot(
          ['a', 'b', 'd'].map((id) => snapshot(id, fields)),
          silent,
          ['emergency'],
        ),
      );
    };
    assert.equal(withSeat({ agentId: '1001' }), [], 'emergencies also ring agents who are not ready');
    assert.equal(withSeat({}), ['emergencyUnstaffed']);
    assert.not.ok(
      withSeat({}, ['d']).includes('emergencyUnstaffed'),
      'agent logins are unknown while the primary site is down',
    );
  });

  it('raises an alarm when the phones of logged-in agents are unreachable for longer than a node takes to start', () => {
    const seat = (number: number, isReachable: boolean, departmentId = 'reception', agentId = 'x') => ({
      seatId: `s${String(number)}`,
      extension: `80${String(number)}`,
      ...SEAT_DEFAULTS,
      state: 'ready',
      agentId,
      departmentIds: [departmentId],
      takesEmergencies: true,
      dispatchNode: 'a',
      isReachable,
    });
    const alarmsAfter = (ms: number, ...seats: readonly ReturnType<typeof seat>[]) => {
      const at = ['a', 'b', 'd'].map((id) => snapshot(id, { control: control({ seats }) }));
      const before = siteSnapshot(at).seats.map((one) => ({ ...one, unavailableSinceWallMs: NOW - ms }));
      return siteSnapshot(at, [], ['emergency'], before).alarms.filter(
        ({ code }) => code !== 'emergencyUnstaffed',
      );
    };
    const three = [seat(1, false), seat(2, true), seat(3, true)];
    assert.equal(alarmsAfter(4000, ...three), []);
    const [one] = alarmsAfter(5000, ...three);
    assert.equal(
      [one?.alarmId, one?.severity, one?.params],
      ['phonesUnreachable', 'warning', { phones: '1', all: '3' }],
    );
    const severityOf = (...seats: readonly ReturnType<typeof seat>[]) =>
      alarmsAfter(5000, ...seats)[0]?.severity;
    assert.is(severityOf(seat(1, false), seat(2, true)), 'critical', 'half of the phones are unreachable');
    assert.is(
      severityOf(...three, seat(4, false, 'emergency'), seat(5, true)),
      'critical',
      'all phones of the emergency department are unreachable',
    );
  });

  it("raises an alarm when a node's clock offset exceeds what response latency can explain", () => {
    const withClock = (aheadMs: number) =>
      siteSnapshot([snapshot('a'), snapshot('b', { atWallMs: NOW + aheadMs }), snapshot('d')]).alarms;
    assert.equal(withClock(-3000), []);
    const [early] = withClock(-3600);
    assert.equal(early?.params, { node: 'b', from: 'a', seconds: '4' });
    assert.is(withClock(3600)[0]?.alarmId, 'clockSkew b');
  });

  it("names the node whose cable to a carrier has failed, and warns before its partner's restart", () => {
    const findingsOf = (...cables: readonly string[]) => {
      const nodes = ['a', 'b'].map((id, index) => {
        const [cable, held] = cables[index]!.split(' ');
        const lines = [{ address: '10.79.5.2', port: 'eth1', cable, isHeld: held !== undefined }];
        const report = parseNodeReport({ serviceAddresses: [{ address: HELD[id]!, isHeld: true }], lines });
        return snapshot(id, { report: { state: 'fresh', reportedAtMs: NOW, report } });
      });
      const site = siteSnapshot([...nodes, ...ALL.slice(2)]);
      return [
        ...site.alarms.map(({ code, severity, params }) => [code, severity, params['node']].join(' ')),
        ...findRestartRisks(site, 'a').filter((risk) => risk === 'partnerUnhealthy'),
      ];
    };
    assert.equal(findingsOf('ok held', 'ok'), []);
    assert.equal(findingsOf('silent held', 'silent'), []);
    assert.equal(findingsOf('ok held', 'silent'), ['lineCableDown warning b', 'partnerUnhealthy']);
    assert.equal(findingsOf('noLink', 'unusable'), [
      'lineCableDown critical a',
      'linePortUnusable critical b',
    ]);
  });

  it('names the node that stalls while takeovers are damped, but not its partner', () => {
    const alarmsOf = (count: number, cause?: string) => {
      const serviceAddresses = [{ address: HELD['a']!, isHeld: true }];
      const stalls = { count, longestMs: 1540, patienceMs: 3080, cause };
      const report = parseNodeReport({ serviceAddresses, stalls });
      const node = snapshot('a', { report: { state: 'fresh', reportedAtMs: NOW, report } });
      return siteSnapshot([node, ...ALL.slice(1)]).alarms.map(({ alarmId, params }) => [alarmId, params]);
    };
    const params = { node: 'a', count: '7', longest: '1.5' };
    assert.equal(alarmsOf(7, 'stolenCpu'), [['nodeStalling a', { ...params, stallCause: 'stolenCpu' }]]);
    assert.equal(alarmsOf(7), [['nodeStalling a', params]], 'a node of release 1.4');
    assert.equal(alarmsOf(0), []);
  });

  it('reports replication lag with its start time, an unconfirming partner and lost heartbeats', () => {
    const withNode = (
      { daemon, address, status }: Readonly<Record<'daemon' | 'address' | 'status', object>>,
      isLinked = true,
    ): SiteSnapshot => {
      const daemons = [{ name: 'redis-partner', state: 'up', ...daemon }];
      const serviceAddresses = [
        { address: HELD['a']!, isHeld: true },
        { address: HELD['b']!, isHeld: false, ...address },
      ];
      const report: NodeSnapshot['report'] = {
        state: 'fresh',
        reportedAtMs: NOW,
        report: { daemons, serviceAddresses },
      };
      const partner = { isLinked, sinceWallMs: NOW };
      const reported = control({ status: { ...control().status, partner, ...status } });
      return siteSnapshot([snapshot('a', { report, control: reported }), ...ALL.slice(1)]);
    };
    const nothing = { daemon: {}, address: {}, status: {} };
    assert.equal(codes(withNode(nothing)), []);
    const behind = withNode({ ...nothing, daemon: { state: 'starting', sinceWallMs: NOW - 12_000 } });
    assert.equal(
      behind.alarms.map(({ alarmId, sinceWallMs }) => [alarmId, sinceWallMs]),
      [['notReplicated a', NOW - 12_000]],
    );
    assert.equal(codes(withNode({ ...nothing, address: { isPathLost: true } })), ['heartbeatLost']);
    const unheld = (ms: number): object => ({ replicas: { isHeld: false, sinceWallMs: NOW - ms } });
    assert.equal(
      codes(withNode({ ...nothing, status: unheld(2999) })),
      [],
      'the partner is retried before the alarm is raised',
    );
    assert.equal(codes(withNode({ ...nothing, status: unheld(3000) })), ['notHeld']);
    assert.not.ok(codes(withNode({ ...nothing, status: unheld(9000) }, false)).includes('notHeld'));
    assert.equal(codes(withNode({ ...nothing, status: { isEngineConnected: false } })), ['engineDown']);
  });

  it("takes a seat's state from the node that dispatches it", () => {
    const duties = { departmentIds: ['reception'], takesEmergencies: false, dispatchNode: 'b' };
    const seat = { seatId: 's', extension: '8001', ...SEAT_DEFAULTS, ...duties };
    const here = control({ seats: [{ ...seat, state: 'loggedOut', isReachable: true }] });
    const there = control({ seats: [{ ...seat, state: 'ready', isReachable: true, agentId: '1001' }] });
    const { seats, queues } = siteSnapshot([
      snapshot('a', { control: here }),
      snapshot('b', { control: there }),
      snapshot('d', { control: here }),
    ]);
    assert.equal(
      seats.map(({ state, node, agentId }) => [state, node, agentId]),
      [['ready', 'b', '1001']],
    );
    assert.is(queues[0]?.seatsReady, 1);
  });

  it('takes seat states from the DR site, which claims all seats, only when the primary site is down', () => {
    const seat = {
      seatId: 's',
      extension: '8001',
      ...SEAT_DEFAULTS,
      departmentIds: ['reception'],
      takesEmergencies: false,
    };
    const at = (node: string, agentId: string): NodeSnapshot => {
      const seats = [{ ...seat, state: 'ready', isReachable: true, dispatchNode: node, agentId }];
      return snapshot(node, { control: control({ seats }) });
    };
    const whoIsThere = (...silent: readonly string[]): unknown =>
      siteSnapshot([at('a', '1001'), at('d', '1002')], silent).seats.map(({ agentId }) => agentId);
    assert.equal([whoIsThere(), whoIsThere('a')], [['1001'], ['1002']]);
  });

  it('reports single-node capacity as the lowest of the machine, media port and trunk line limits', () => {
    const capacityOf = (trunkLines: number, callsMax: number): readonly unknown[] => {
      const seen = new Map<string, SeenNode>(
        ALL.map((one, index) => {
          // The weaker node of the pair counts, and the DR node does not.
          const machine = { disk: null, certificates: [], callsMax: [callsMax + 1, callsMax, 1][index] };
          return [one.nodeId, { snapshot: { ...one, machine }, seenWallMs: NOW, isAnswering: true }];
        }),
      );
      const input = { site: SITE, node: 'a', seen, nowWallMs: NOW, ...NO_DEPARTMENTS };
      const { aloneCalls, bound } = describeSite({ ...input, trunkLines, approvals: [] }).capacity;
      return [aloneCalls, bound];
    };
    assert.equal(siteSnapshot(ALL).capacity, { aloneCalls: 400, bound: 'trunkLines', nowCalls: 0 });
    assert.equal(capacityOf(300, 200), [200, 'machine']);
    assert.equal(capacityOf(100, 200), [100, 'trunkLines']);
    assert.equal(capacityOf(9000, 9000), [2500, 'mediaPorts']);
  });

  it('counts only calls at the primary site against that capacity', () => {
    const busy = (calls: number) => ({ control: control({ status: { ...control().status, calls } }) });
    const shown = siteSnapshot([snapshot('a', busy(3)), snapshot('b', busy(4)), snapshot('d', busy(5))]);
    assert.is(shown.capacity.nowCalls, 7);
  });

  it('reports a takeover with its address, source and target node, and the calls kept and lost', () => {
    const note = { homeNodeId: 'a', from: 'a', to: 'b', generation: 2, kept: 12, lost: 0, tookMs: 340 };
    const withNotes = (isPlanned: boolean, atWallMs: number, lost = 0): SiteSnapshot => {
      const takeovers = [{ ...note, isPlanned, atWallMs, lost }];
      const reported = control({ status: { ...control().status, takeovers } });
      return siteSnapshot([snapshot('a'), snapshot('b', { control: reported }), snapshot('d')]);
    };
    const died = withNotes(false, NOW - 1000);
    assert.is(died.takeovers[0]?.address, '10.77.0.11');
    assert.equal(
      died.alarms.map(({ code, params }) => [code, params]),
      [['takenOver', { address: '10.77.0.11', from: 'a', to: 'b', kept: '12', lost: '0', seconds: '0.34' }]],
    );
    assert.equal(codes(withNotes(false, NOW - 15 * 60_000)), [], 'the alarm has aged out');
    assert.equal(codes(withNotes(true, NOW)), [], 'a planned move raises no alarm');
    assert.equal(codes(withNotes(true, NOW, 1)), ['takenOver']);
  });

  it('ends the alarm of a takeover with the failback, unless calls were lost', () => {
    const note = { homeNodeId: 'a', generation: 2, kept: 12, tookMs: 340 };
    const afterFailback = (lost: number): SiteSnapshot => {
      const takeovers = [
        { ...note, from: 'a', to: 'b', isPlanned: false, atWallMs: NOW - 60_000, lost },
        { ...note, from: 'b', to: 'a', isPlanned: true, atWallMs: NOW, lost: 0 },
      ];
      const reported = control({ status: { ...control().status, takeovers } });
      return siteSnapshot([snapshot('a'), snapshot('b', { control: reported }), snapshot('d')]);
    };
    assert.equal([0, 1].map(afterFailback).map(codes), [[], ['takenOver']]);
  });
});

spec('status light', (it) => {
  it('turns red as soon as an emergency is waiting, with the count and the oldest start time', () => {
    const waits = withWaiting(
      waiting('x', 'emergency', NOW - 1000, 'word 胸痛'),
      waiting('y', 'emergency', NOW - 400, 'key 9'),
    );
    assert.equal(codes(waits), [], 'no alarm has been raised yet');
    assert.equal(decideLight(waits), { severity: 'emergency', count: 2, sinceWallMs: NOW - 1000 });
  });

  it('otherwise shows the highest alarm severity, or unknown without a snapshot', () => {
    assert.equal(decideLight(siteSnapshot(ALL)), { severity: 'good' });
    const b = snapshot('b', {}, ['10.77.0.11', '10.77.0.12']);
    assert.equal(decideLight(siteSnapshot([snapshot('a', {}, []), b, snapshot('d')])), {
      severity: 'warn',
      count: 1,
    });
    assert.equal(decideLight(siteSnapshot([snapshot('a'), b, snapshot('d')], ['a'])), {
      severity: 'bad',
      count: 1,
    });
    assert.equal(decideLight(undefined), { severity: 'unknown' });
  });
});

spec('caller visibility', (it) => {
  const all = withWaiting(waiting('x', 'reception', NOW), waiting('z', 'emergency', NOW));
  const seenBy = (
    roles: readonly string[],
    departments: readonly string[] = [],
    of = all,
  ): readonly string[] =>
    snapshotFor(of, callerScopeOf({ roles, departments }), EXAMPLE_DIRECTORY).calls.map(
      ({ callId }) => callId,
    );

  it('covers all calls for operations, duty managers and compliance officers', () => {
    for (const role of ['operations', 'dutyManager', 'complianceOfficer'])
      assert.is(seenBy([role]).length, 2, role);
  });

  it('covers only their own departments for agents and supervisors', () => {
    for (const role of ['agent', 'supervisor']) assert.equal(seenBy([role], ['reception']), ['x'], role);
    assert.equal(seenBy(['agent']), []);
  });

  it('includes outbound calls from the agents and seats of those departments', () => {
    const dialled = (callId: string, seatId: string) => ({
      callId,
      name: 'talking',
      direction: 'outbound',
      dialled: '139',
      homeNodeId: 'a',
      openedWallMs: NOW,
      caller: { kind: 'seat' as const, seatId },
    });
    const seat = (seatId: string, agentId: string) => ({
      seatId,
      extension: seatId,
      ...SEAT_DEFAULTS,
      state: 'talking',
      agentId,
      departmentIds: [],
      takesEmergencies: false,
      isReachable: true,
    });
    const calls = [dialled('person', 's1'), dialled('phone', 'seat-8001'), dialled('other', 's3')];
    const seats = [seat('s1', '1001'), seat('seat-8001', '9'), seat('s3', '9')];
    const shown = siteSnapshot([snapshot('a', { control: control({ calls, seats }) }), ...ALL.slice(1)]);
    assert.equal(seenBy(['supervisor'], ['reception'], shown), ['person', 'phone']);
    assert.equal(seenBy(['supervisor'], ['emergency'], shown), []);
  });

  it('covers no calls for administrators and auditors, regardless of their departments', () => {
    for (const role of ['systemAdministrator', 'securityAdministrator', 'auditAdministrator', 'auditor'])
      assert.equal(seenBy([role], ['reception']), [], role);
  });
});

spec('predicted impact of a node failure', (it) => {
  const lossOf = (of: SiteSnapshot, id: string): readonly string[] => {
    const node = of.nodes.find(({ nodeId }) => nodeId === id);
    return node === undefined ? [] : decideFailureImpact(node, of).map(({ code }) => code);
  };

  it('is unnoticeable to callers while the partner is in sync', () => {
    assert.equal(lossOf(siteSnapshot(ALL), 'a'), ['addresses', 'callsMove', 'quorumKept']);
    assert.equal(lossOf(siteSnapshot(ALL), 'd'), ['quorumKept']);
  });

  it('is the loss of its calls without a partner, and of the quorum without a second voter', () => {
    assert.equal(lossOf(siteSnapshot(ALL, ['b']), 'a'), ['noPartner', 'quorumLost']);
    assert.equal(lossOf(siteSnapshot(ALL, ['b']), 'b'), ['already']);
  });

  it('is the loss of all service for a promoted DR node, because the fenced nodes have no vote', () => {
    const status = { ...control().status, isDrServing: true };
    const promoted = [...ALL.slice(0, 2), snapshot('d', { control: control({ status }) })];
    for (const silent of [[], ['a', 'b']])
      assert.equal(lossOf(siteSnapshot(promoted, silent), 'd'), ['noPartner']);
    assert.not.ok(lossOf(siteSnapshot(promoted, ['b']), 'a').includes('quorumLost'));
  });
});

spec('the count of trunks', (it) => {
  /** @param states Whether the trunk is up for A, B and D, or undefined before a node's first probe. */
  const count = (states: readonly (boolean | undefined)[], isDrServing = false) => {
    const nodes = ['a', 'b', 'd'].map((id, at) => {
      const isUp = states[at];
      const trunks = [{ trunkId: 'main', sinceWallMs: NOW, ...(isUp === undefined ? {} : { isUp }) }];
      const status = { ...control().status, isDrServing: isDrServing && id === 'd' };
      return snapshot(id, { control: control({ trunks, status }) });
    });
    return countTrunks(siteSnapshot(nodes));
  };

  it('does not take a node that has just returned for an outage', () => {
    assert.equal(count([undefined, true, false]), { up: 1, all: 1 });
    assert.equal(count([false, true, true]), { up: 0, all: 1 });
    assert.equal(count([undefined, undefined, true]), { up: 0, all: 1 });
  });

  it('is that of the DR site while it serves', () => {
    assert.equal(count([false, false, true], true), { up: 1, all: 1 });
  });
});

spec('predicted impact with an unhealthy partner', (it) => {
  const withPartner = (
    status: object,
    down: readonly string[] = [],
    isolatedSince?: number,
  ): readonly string[] => {
    const { report } = ALL[1]!;
    assert.ok(report.state === 'fresh');
    const daemons = [...report.report.daemons, ...down.map((name) => ({ name, state: 'down' }))];
    const reportBody = {
      ...report.report,
      daemons,
      ...(isolatedSince === undefined ? {} : { isolatedSinceWallMs: isolatedSince }),
    };
    const b = snapshot('b', {
      control: control({ status: { ...control().status, ...status } }),
      report: { ...report, report: reportBody },
    });
    const of = siteSnapshot([snapshot('a'), b, snapshot('d')]);
    return decideFailureImpact(of.nodes[0]!, of).map(({ code }) => code);
  };

  it('is lost calls without its SIP engine, and no audio without its rtpengine', () => {
    assert.equal(withPartner({}, ['sip-engine']), ['addresses', 'callsUnanswered', 'quorumKept']);
    assert.equal(withPartner({}, ['rtpengine']), ['addresses', 'callsSilent', 'quorumKept']);
    assert.equal(withPartner({ isMediaReachable: false }), ['addresses', 'callsSilent', 'quorumKept']);
  });

  it('is rejected calls when it is overloaded, draining or isolated', () => {
    const rest = ['addresses', 'callsMove'];
    assert.equal(withPartner({ isOverloaded: true }), [...rest, 'partnerBusy', 'quorumKept']);
    assert.equal(withPartner({ isDraining: true }), [...rest, 'partnerDraining', 'quorumKept']);
    assert.equal(withPartner({}, [], NOW - 1), [...rest, 'partnerIsolated', 'quorumKept']);
  });
});

spec('witness', (it) => {
  const site = parseSite(exampleSite('two-two-one'));
  const withWitnessReports = (...reports: readonly (boolean | undefined)[]): SiteSnapshot => {
    const seen = ['a', 'b', 'd'].map((id, index): [string, SeenNode] => {
      const one = snapshot(id);
      const isUp = reports[index];
      assert.ok(one.report.state === 'fresh');
      const voters = isUp === undefined ? {} : { voters: [{ nodeId: 'w', isUp }] };
      const report = { ...one.report, report: { ...one.report.report, ...voters } };
      return [id, { snapshot: { ...one, report }, seenWallMs: NOW, isAnswering: true }];
    });
    const input = {
      site,
      node: 'a',
      nowWallMs: NOW,
      ...NO_DEPARTMENTS,
      trunkLines: undefined,
      approvals: [],
    };
    return describeSite({ ...input, seen: new Map(seen) });
  };
  const quorumOf = (of: SiteSnapshot): string | undefined =>
    decideFailureImpact(of.nodes[0]!, of).at(-1)?.code;

  it('is up and counts as a voter while at least one node reaches it', () => {
    const reached = withWitnessReports(false, true, false);
    assert.is(reached.nodes.at(-1)?.state, 'voter');
    assert.is(quorumOf(reached), 'quorumKept');
    assert.is(withWitnessReports().nodes.at(-1)?.state, 'voter', 'no node has reported on the witness');
  });

  it('raises an alarm and does not count as a voter when no node reaches it', () => {
    const offline = withWitnessReports(false, false, undefined);
    assert.is(offline.nodes.at(-1)?.state, 'silent');
    assert.is(quorumOf(offline), 'quorumLost');
    assert.ok(codes(offline).includes('witnessOffline'));
  });
});

spec('snapshot event stream', (it) => {
  const open = () => {
    const written: string[] = [];
    let isFull = false;
    const stream = new EventStream({
      write: (text) => {
        written.push(text);
        return !isFull;
      },
    });
    return { stream, written, fill: (full: boolean) => (isFull = full) };
  };
  const topicsOf = (text = ''): readonly string[] =>
    Object.keys(JSON.parse(/^data: (.*)$/m.exec(text)?.[1] ?? '{}') as object);

  it('sends the full snapshot first and then only the changed topics', () => {
    const { stream, written } = open();
    stream.send(siteSnapshot(ALL));
    stream.send(siteSnapshot(ALL));
    stream.send(withWaiting(waiting('x', 'reception', NOW)));
    assert.is(written.length, 2);
    assert.is(topicsOf(written[0]).length, 14);
    assert.equal(topicsOf(written[1]), ['atWallMs', 'queues', 'calls']);
    assert.match(written[1] ?? '', /^id: 2\nevent: snapshot\n/);
  });

  it('pauses while the connection is congested, then sends only the latest snapshot', () => {
    const { stream, written, fill } = open();
    fill(true);
    stream.send(siteSnapshot(ALL));
    stream.send(withWaiting(waiting('x', 'reception', NOW)));
    stream.send(withWaiting(waiting('y', 'reception', NOW)));
    stream.heartbeat(NOW);
    assert.equal([written.length, stream.missedHeartbeats], [1, 1]);
    fill(false);
    stream.drained();
    assert.equal([written.length, stream.missedHeartbeats], [2, 0]);
    assert.match(written[1] ?? '', /"callId":"y"/);
    assert.not.match(written[1] ?? '', /"callId":"x"/);
  });
});

spec('a promoted DR site', (it) => {
  const withSeat = (nodeId: string, state: string, isDrServing = false): NodeSnapshot => {
    const seat = {
      seatId: 's',
      extension: '1',
      ...SEAT_DEFAULTS,
      departmentIds: [],
      takesEmergencies: false,
      isReachable: true,
    };
    const status = { ...control().status, isDrServing };
    return snapshot(nodeId, {
      control: control({ status, seats: [{ ...seat, state, dispatchNode: nodeId }] }),
    });
  };
  const site = (isDrServing: boolean, silent: readonly string[] = []): SiteSnapshot =>
    siteSnapshot([withSeat('a', 'ready'), snapshot('b'), withSeat('d', 'paused', isDrServing)], silent);
  const taskHomes = (of: SiteSnapshot): readonly string[] =>
    taskAddressesOf(of).map(({ homeNodeId }) => homeNodeId);

  it('replaces the alarm about the lost primary site and is not read-only', () => {
    assert.equal(codes(site(false, ['a', 'b'])), ['primarySiteDown']);
    assert.equal(codes(site(true, ['a', 'b'])), ['drServingAlone']);
    assert.equal(codes(site(true)), ['drServing']);
    assert.is(decideReadOnly(site(true, ['a', 'b'])), undefined);
  });

  it('is the source of seat states and executes commands, although the primary site responds', () => {
    assert.equal([site(false).seats[0]?.state, site(true).seats[0]?.state], ['ready', 'paused']);
    assert.is(decideExecutingNode(site(true), 'a')?.nodeId, 'd');
    assert.is(decideExecutingNode(site(true), 'd'), undefined);
  });

  it('does not show a seat as ready while its call continues at the other site', () => {
    const readSeat = (atA: string, atD: string, isDrServing: boolean) =>
      siteSnapshot([withSeat('a', atA), snapshot('b'), withSeat('d', atD, isDrServing)]).seats.map(
        ({ state, node }) => `${state} ${String(node)}`,
      );
    assert.equal(readSeat('talking', 'ready', true), ['talking a']);
    assert.equal(readSeat('ready', 'talking', false), ['talking d']);
    assert.equal(readSeat('talking', 'talking', true), ['talking d']);
  });

  it('runs the scheduled tasks, which a standby or fenced site never does', () => {
    assert.equal([taskHomes(site(false, ['a', 'b'])), taskHomes(site(true))], [['a', 'b'], ['d']]);
    const cutOff = site(false, ['d']);
    assert.equal(
      taskHomes({ ...cutOff, nodes: cutOff.nodes.map((node) => ({ ...node, isFenced: true })) }),
      [],
    );
  });

  it('does not test emergency numbers while a fenced site could receive the test', () => {
    const sites = [site(false), site(true), site(true, ['a', 'b'])];
    assert.equal(
      sites.map(({ nodes }) => mayTestEmergencyNumbers(nodes)),
      [true, false, true],
    );
  });
});
