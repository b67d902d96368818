import { exampleSite } from '../../../../firmware-config/defaults/example-site.js';
import { parseSite } from '../../../../firmware-config/load/parse-site.js';
import { callerScopeOf } from '../../../../web-admin/auth/model/roles.js';
import { decideUnsaved } from '../../../../web-admin/site-state/model/decide-unsaved.js';
import { EventStream } from '../../../../web-admin/http/event-stream.js';
import {
  describeSite,
  pictureFor,
  type SeenNode,
} from '../../../../web-admin/site-state/build-site-snapshot.js';
import type {
  ControlEntry,
  ControlSnapshot,
  ControlTrunk,
  NodeSnapshot,
} from '../../../../web-admin/site-state/node-snapshot.js';
import type { LivePicture, PictureSeat } from '../../../../web-admin/site-state/site-snapshot.js';
import { decideLight } from '../../../../web-admin/site-state/model/decide-light.js';
import { decideLoss } from '../../../../web-admin/site-state/model/decide-loss.js';
import { EXAMPLE_DIRECTORY } from '../../../support/browser/example-picture.js';
import { assert, spec } from '../../../support/spec.js';

const NOW = 1_800_000_000_000;
const SITE = parseSite(exampleSite());

const control = (fields: Partial<ControlSnapshot> = {}): ControlSnapshot => ({
  status: { calls: 0, opened: 5, waiting: 0, seatsReady: 0, isMediaReachable: true },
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
    approvals: [],
    revocations: [],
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

function picture(
  snapshots: readonly NodeSnapshot[],
  silent: readonly string[] = [],
  emergencyDepartmentIds: readonly string[] = [],
  seatsBefore: readonly PictureSeat[] = [],
): LivePicture {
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
      : { emergency: { sinceWallMs: arrivedWallMs, trigger, isOutsideRung: false } }),
  },
  call: {
    callId,
    name: 'seeking',
    direction: 'inbound',
    dialled: '010',
    openedWallMs: arrivedWallMs,
    caller: { kind: 'trunk' as const, trunkId: 'main', number: '139' },
  },
});

const withWaiting = (...all: readonly ReturnType<typeof waiting>[]): LivePicture => {
  const fields = control({ calls: all.map(({ call }) => call), queue: all.map(({ entry }) => entry) });
  return picture([snapshot('a', { control: fields }), ...ALL.slice(1)]);
};

const calledBack = (callId: string, reason: 'asked' | 'lost', fields: Partial<ControlEntry> = {}) => ({
  ...waiting(callId, 'reception', NOW - 11_000).entry,
  mediaNode: 'a',
  callback: { number: '139', trunkId: 'main', reason },
  ...fields,
});

/** Both nodes of the pair know of all of them. */
const withCallbacks = (...queue: readonly ControlEntry[]): LivePicture =>
  picture(ALL.map((one) => ({ ...one, control: control({ queue }) })));

const codes = ({ alarms }: LivePicture): readonly string[] => alarms.map(({ code }) => code);

spec('the picture of the site', (it) => {
  it('is without an alarm when every node is well and every address at home', () => {
    const { nodes, addresses, alarms } = picture(ALL);
    assert.equal(alarms, []);
    assert.equal(
      nodes.map(({ state }) => state),
      ['fresh', 'fresh', 'fresh'],
    );
    assert.equal(
      addresses.map(({ home, holder }) => [home, holder]),
      [
        ['a', 'a'],
        ['b', 'b'],
        ['d', 'd'],
      ],
    );
  });

  it('of a dead node says that it is silent and who holds its address, worst news first', () => {
    const b = snapshot('b', {}, ['10.77.0.11', '10.77.0.12']);
    const dead = picture([snapshot('a'), b, snapshot('d')], ['a']);
    assert.equal(codes(dead), ['nodeSilent', 'addressAway']);
    assert.is(dead.addresses[0]?.holder, 'b');
    assert.is(dead.nodes[0]?.calls, 0, 'nobody knows what it does now');
  });

  it('believes the later word about an address, not the last one of a node that has died since', () => {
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

  it('has one alarm for a house that is silent, and none of its own when the DR site is', () => {
    const atDr = picture([snapshot('a'), snapshot('b'), snapshot('d')], ['a', 'b']);
    assert.equal(
      atDr.alarms.map(({ code, sinceWallMs }) => [code, sinceWallMs]),
      [['houseSilent', NOW]],
    );
    assert.is(decideUnsaved(atDr), undefined, 'the picture of a store that is well');
    assert.equal(codes(picture(ALL, ['d'])), ['drSilent']);
  });

  it('has one alarm for a trunk, critical when no trunk is left', () => {
    const withTrunks = (...isUp: readonly boolean[]): LivePicture => {
      const trunks = isUp.map((up, index) => ({ trunkId: `t${String(index)}`, isUp: up, sinceWallMs: NOW }));
      return picture(ALL.map((one) => ({ ...one, control: control({ trunks }) })));
    };
    const shown = withTrunks(true, false).alarms.map(({ severity, params }) => [severity, params['nodes']]);
    assert.equal(shown, [['warning', 'A, B, D']]);
    assert.equal(
      withTrunks(false, false).alarms.map(({ code, severity }) => [code, severity]),
      [['cutOff', 'critical']],
    );
  });

  it('says when a trunk is down for its certificate, also when no other is left', () => {
    const trunk = { sinceWallMs: NOW, isUp: false };
    const [main, backup] = [
      { ...trunk, trunkId: 'main', isUntrusted: true },
      { ...trunk, trunkId: 'backup' },
    ];
    const alarmsOf = (...trunks: readonly ControlTrunk[]): readonly string[] =>
      codes(picture(ALL.map((one) => ({ ...one, control: control({ trunks }) }))));
    assert.equal(alarmsOf(main, { ...backup, isUp: true }), ['trunkUntrusted']);
    assert.equal(alarmsOf(main, backup), ['cutOff', 'trunkUntrusted']);
  });

  it('says once when a trunk has had no line left for ten seconds', () => {
    const alarmsOf = (fullSinceWallMs: number): readonly string[] => {
      const trunks = [{ trunkId: 'main', isUp: true, sinceWallMs: NOW, fullSinceWallMs }];
      return codes(picture(ALL.map((one) => ({ ...one, control: control({ trunks }) }))));
    };
    assert.equal(alarmsOf(NOW - 9000), []);
    assert.equal(alarmsOf(NOW - 10_000), ['trunkFull']);
  });

  it('has an alarm for a carrier that refuses to register an address, unless it does not answer at all', () => {
    const withAnswer = (
      lastStatus: number,
      isUp = true,
      sinceWallMs = NOW - 10_000,
    ): readonly (readonly [string, string])[] => {
      const registrations = [{ home: 'a', isRegistered: lastStatus === 200, lastStatus, sinceWallMs }];
      const trunks = [{ trunkId: 'main', isUp, sinceWallMs: NOW, registrations }];
      const [a, ...others] = ALL.map((one) => ({ ...one, control: control() }));
      const shown = picture([{ ...a!, control: control({ trunks }) }, ...others]);
      return shown.alarms.map(({ code, params }) => [code, params['status'] ?? ''] as const);
    };
    assert.equal(withAnswer(403), [['trunkUnregistered', '403']]);
    assert.equal(withAnswer(200), []);
    assert.equal(withAnswer(0), [], 'not tried yet');
    assert.equal(withAnswer(503, true, NOW - 9999), [], 'it is asked again first');
    assert.equal(withAnswer(408, false), [['cutOff', '']]);
  });

  it('says it when nobody holds an address, and when call control or media do not answer', () => {
    const down = snapshot('b', { control: null }, []);
    const deaf = control({ status: { ...control().status, isMediaReachable: false } });
    assert.equal(codes(picture([snapshot('a', { control: deaf }), down, snapshot('d')])), [
      'addressUnheld',
      'mediaDown',
      'callsDown',
    ]);
  });

  it('has every process of a node that can be restarted, and an alarm at once for one that is down', () => {
    const withReport = (report: NodeSnapshot['report'], others: object = {}): LivePicture =>
      picture([snapshot('a', { report, ...others }), ...ALL.slice(1)]);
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
    assert.equal(codes(withReport(report, { control: null })), ['callsDown'], 'one alarm for one trouble');
  });

  it('leaves an address where it was when the node service that tells of it has died', () => {
    const silent = snapshot('a', { report: { state: 'stale', reportedAtMs: NOW - 9000 } });
    const { addresses, alarms } = picture([silent, ...ALL.slice(1)]);
    assert.is(addresses[0]?.holder, 'a');
    assert.equal(
      alarms.map(({ alarmId }) => alarmId),
      ['daemonDown a node'],
    );
  });

  it('says that a node is alone, behind the active routing, or without what its partner knows', () => {
    const withStatus = (fields: object): LivePicture => {
      const told = control({ status: { ...control().status, ...fields } });
      return picture([snapshot('a', { control: told }), ...ALL.slice(1)]);
    };
    const since = (sinceWallMs: number): object => ({ partner: { isLinked: false, sinceWallMs } });
    assert.equal(codes(withStatus(since(NOW - 2000))), []);
    assert.equal(codes(withStatus(since(NOW - 4000))), ['alone']);
    assert.equal(codes(withStatus({ partner: null })), []);
    assert.equal(codes(withStatus({ isDraining: true })), ['draining']);
    assert.equal(codes(withStatus({ isOverloaded: true })), ['overloaded']);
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
    const a = (redis: string, rqlited: string): LivePicture =>
      picture([snapshot('a', { report: daemons(redis, rqlited) }), ...ALL.slice(1)]);
    const island = (sinceWallMs: number, isFenced = false): LivePicture => {
      const { report } = ALL[0]!;
      const said =
        report.state === 'fresh' ? { ...report.report, islandSinceWallMs: sinceWallMs, isFenced } : undefined;
      const told = { ...report, report: said } as NodeSnapshot['report'];
      return picture([snapshot('a', { report: told }), ...ALL.slice(1)]);
    };
    assert.equal(codes(island(NOW - 9999)), [], 'the DR site is still starting');
    assert.equal(codes(island(NOW - 10_000)), ['island']);
    assert.equal(codes(island(NOW, true)), ['fenced']);
    assert.equal(codes(island(NOW + 3_600_000)), ['island'], 'its clock was set back an hour since');
    assert.equal(codes(a('starting', 'up')), ['notReplicated']);
    assert.equal(codes(a('up', 'starting')), [], 'the others have a majority');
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
    assert.equal(codes(picture(all)), ['storesAway'], 'all nodes answer');
    assert.ok(codes(picture(all, ['b', 'd'])).includes('noQuorum'));
    assert.equal(decideUnsaved(picture(all)), { code: 'store', nodes: [] });
    assert.equal(decideUnsaved(picture(all, ['b', 'd'])), { code: 'nodes', nodes: ['b', 'd'] });
    assert.equal(decideUnsaved(picture(all, ['a', 'b'])), { code: 'house', nodes: ['a', 'b'] });
    assert.equal(decideUnsaved(island(NOW - 10_000)), { code: 'island', nodes: ['a'] });
  });

  it('raises the alarm before a disk is full or a certificate has ended', () => {
    const machine = {
      disk: { usedPercent: 96, freeBytes: 1e9 },
      certificates: [
        { of: 'panel', expiresWallMs: NOW + 29.5 * 86_400_000 },
        { of: 'phones', expiresWallMs: NOW + 31 * 86_400_000 },
      ],
    } as const;
    const { alarms } = picture([snapshot('a', { machine }), ...ALL.slice(1)]);
    assert.equal(
      alarms.map(({ alarmId, severity }) => [alarmId, severity]),
      [
        ['diskFull a 96', 'critical'],
        ['certificateEnds a panel 29', 'warning'],
      ],
    );
  });

  it('tells since when a certificate has ended, as what keeps people out', () => {
    const certificates = [{ of: 'panel', expiresWallMs: NOW - 1000 }] as const;
    const { alarms } = picture([snapshot('a', { machine: { disk: null, certificates } }), ...ALL.slice(1)]);
    assert.equal(
      alarms.map(({ severity, sinceWallMs }) => [severity, sinceWallMs]),
      [['critical', NOW - 1000]],
    );
  });

  it('shows the last test call of each number and trunk, and raises the alarm at the second failure in a row', () => {
    const withTests = (node: string, atWallMs: number, failuresInARow: number): NodeSnapshot => {
      const outcome = failuresInARow === 0 ? 'ok' : 'notReturned';
      const tests = [{ number: '+120', trunkId: 'main', outcome, atWallMs, failuresInARow }];
      return snapshot(node, { control: control({ status: { ...control().status, tests } }) });
    };
    const first = picture([withTests('a', NOW - 9, 1), withTests('b', NOW - 99, 5), snapshot('d')]);
    assert.equal([first.tests.length, first.tests[0]?.failuresInARow, codes(first)], [1, 1, []]);
    const second = picture([withTests('a', NOW - 9, 2), withTests('b', NOW - 99, 0), snapshot('d')]);
    assert.equal(codes(second), ['testCallFails']);
  });

  it('says when nobody makes the test calls any more', () => {
    const tests = [{ number: '+120', trunkId: 'main', failuresInARow: 0, isOverdue: true }];
    const status = { ...control().status, tests };
    const all = ['a', 'b', 'd'].map((id) => snapshot(id, { control: control({ status }) }));
    assert.equal(codes(picture(all)), ['testsOverdue']);
  });

  it('does not take a node whose panel alone is away for one that is dead', () => {
    const others = ALL.slice(1);
    const status = { ...control().status, partner: { isLinked: true, sinceWallMs: NOW } };
    const told = others.map((one) => ({ ...one, control: control({ status }) }));
    assert.equal(codes(picture(told)), ['panelAway']);
    assert.is(picture(told).addresses[0]?.holder, 'a');
    assert.ok(codes(picture(others)).includes('nodeSilent'));
  });

  it('has who is called back once, at the node that keeps his place', () => {
    const { queues, calls, emergencies } = withCallbacks(
      calledBack('k', 'asked'),
      calledBack('l', 'lost', { offer: { seatIds: ['s1'], sinceWallMs: NOW } }),
    );
    assert.equal([queues[0]?.callbacks, queues[0]?.waiting, emergencies.waiting], [2, 0, 0]);
    assert.equal(
      calls.map((one) => [one.callId, one.node, one.callback, one.caller.number, one.position]),
      [
        ['k', 'a', 'asked', '139', 1],
        ['l', 'a', 'lost', '139', 2],
      ],
    );
    assert.equal(calls[1]?.ringingSeatIds, ['s1']);
  });

  it('has an emergency whose line broke among those that wait, since the patient first called', () => {
    // Marked anew at the last attempt.
    const emergency = { sinceWallMs: NOW, trigger: 'lost', isOutsideRung: false };
    const shown = withCallbacks(calledBack('k', 'lost', { emergency }));
    assert.equal(shown.emergencies, { waiting: 1, talking: 0, oldestWallMs: NOW - 11_000 });
    const [queue] = shown.queues;
    assert.equal([queue?.waiting, queue?.emergencies, queue?.callbacks], [1, 1, 0]);
    assert.equal(codes(shown), ['emergencyWaits']);
    assert.is(decideLight(shown).mood, 'emergency');
  });

  it('has an alarm for an emergency that was not reached, as long as its place is kept', () => {
    const emergency = { sinceWallMs: NOW, trigger: 'lost', isOutsideRung: false };
    const given = calledBack('k', 'lost', { emergency });
    const callback = { ...given.callback, isGivenUp: true } as const;
    const shown = withCallbacks({ ...given, callback }, calledBack('l', 'asked'));
    assert.equal(
      shown.alarms.map(({ alarmId, severity, sinceWallMs }) => [alarmId, severity, sinceWallMs]),
      [['emergencyUnreached', 'critical', NOW - 11_000]],
    );
    assert.equal(
      shown.calls.map((one) => [one.callback, one.position]),
      [
        ['givenUp', null],
        ['asked', 1],
      ],
    );
    assert.equal(shown.emergencies, { waiting: 0, talking: 0, oldestWallMs: null });
  });

  it('tells the place of a caller in the queue of the department, and the longest wait', () => {
    // In the order in which they are served.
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

  it('says of whom a key or a word has moved that it can be taken back', () => {
    const { entry, call } = waiting('x', 'emergency', NOW);
    const moved = { ...call, place: { ...entry, movedFrom: { departmentId: 'reception' } } };
    const fields = control({ calls: [call, moved], queue: [entry] });
    const { calls } = picture([snapshot('a', { control: fields }), ...ALL.slice(1)]);
    assert.equal(
      calls.map(({ isMoved }) => isMoved),
      [false, true],
    );
  });

  it('raises the alarm for an emergency that waits for more than ten seconds, not before', () => {
    assert.equal(codes(withWaiting(waiting('x', 'emergency', NOW - 9000, 'word 胸痛'))), []);
    assert.equal(codes(withWaiting(waiting('x', 'emergency', NOW - 11_000, 'word 胸痛'))), [
      'emergencyWaits',
    ]);
  });

  it('raises the alarm when nobody is logged in where emergencies come in', () => {
    const withSeat = (seat: object, nodes: readonly string[] = ['a', 'b', 'd']): readonly string[] => {
      const duties = { departmentIds: ['emergency'], takesEmergencies: true, dispatchNode: 'a' };
      const known = {
        seatId: 's',
        extension: '8001',
        state: 'notReady',
        isReachable: true,
        ...duties,
      };
      const fields = { control: control({ seats: [{ ...known, ...seat }] }) };
      const silent = ['a', 'b', 'd'].filter((id) => !nodes.includes(id));
      return codes(
        picture(
          ['a', 'b', 'd'].map((id) => snapshot(id, fields)),
          silent,
          ['emergency'],
        ),
      );
    };
    assert.equal(withSeat({ callTakerId: '1001' }), [], 'emergencies ring who is not ready, too');
    assert.equal(withSeat({}), ['emergencyUnstaffed']);
    assert.not.ok(withSeat({}, ['d']).includes('emergencyUnstaffed'), 'nobody knows who is logged in');
  });

  it('raises the alarm when phones with somebody logged in are away for longer than a node takes to start', () => {
    const seat = (number: number, isReachable: boolean, departmentId = 'reception', callTakerId = 'x') => ({
      seatId: `s${String(number)}`,
      extension: `80${String(number)}`,
      state: 'ready',
      callTakerId,
      departmentIds: [departmentId],
      takesEmergencies: true,
      dispatchNode: 'a',
      isReachable,
    });
    const alarmsAfter = (ms: number, ...seats: readonly ReturnType<typeof seat>[]) => {
      const at = ['a', 'b', 'd'].map((id) => snapshot(id, { control: control({ seats }) }));
      const before = picture(at).seats.map((one) => ({ ...one, awaySinceWallMs: NOW - ms }));
      return picture(at, [], ['emergency'], before).alarms.filter(
        ({ code }) => code !== 'emergencyUnstaffed',
      );
    };
    const three = [seat(1, false), seat(2, true), seat(3, true)];
    assert.equal(alarmsAfter(4000, ...three), []);
    const [one] = alarmsAfter(5000, ...three);
    assert.equal(
      [one?.alarmId, one?.severity, one?.params],
      ['phonesAway', 'warning', { phones: '1', all: '3' }],
    );
    const severityOf = (...seats: readonly ReturnType<typeof seat>[]) =>
      alarmsAfter(5000, ...seats)[0]?.severity;
    assert.is(severityOf(seat(1, false), seat(2, true)), 'critical', 'half of them');
    assert.is(
      severityOf(...three, seat(4, false, 'emergency'), seat(5, true)),
      'critical',
      'all for emergencies',
    );
  });

  it('raises the alarm when the clock of a node is further off than an answer takes', () => {
    const withClock = (aheadMs: number) =>
      picture([snapshot('a'), snapshot('b', { atWallMs: NOW + aheadMs }), snapshot('d')]).alarms;
    assert.equal(withClock(-3000), []);
    const [early] = withClock(-3600);
    assert.equal(early?.params, { node: 'b', from: 'a', seconds: '4' });
    assert.is(withClock(3600)[0]?.alarmId, 'clocksApart b');
  });

  it('says since when the partner is not copied, and that it does not confirm or is not heard', () => {
    const withNode = (
      { daemon, address, status }: Readonly<Record<'daemon' | 'address' | 'status', object>>,
      isLinked = true,
    ): LivePicture => {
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
      const told = control({ status: { ...control().status, partner, ...status } });
      return picture([snapshot('a', { report, control: told }), ...ALL.slice(1)]);
    };
    const nothing = { daemon: {}, address: {}, status: {} };
    assert.equal(codes(withNode(nothing)), []);
    const behind = withNode({ ...nothing, daemon: { state: 'starting', sinceWallMs: NOW - 12_000 } });
    assert.equal(
      behind.alarms.map(({ alarmId, sinceWallMs }) => [alarmId, sinceWallMs]),
      [['notReplicated a', NOW - 12_000]],
    );
    assert.equal(codes(withNode({ ...nothing, address: { isPathLost: true } })), ['heartbeatLost']);
    const unheld = (ms: number): object => ({ copies: { isHeld: false, sinceWallMs: NOW - ms } });
    assert.equal(codes(withNode({ ...nothing, status: unheld(2999) })), [], 'it is asked again first');
    assert.equal(codes(withNode({ ...nothing, status: unheld(3000) })), ['notHeld']);
    assert.not.ok(codes(withNode({ ...nothing, status: unheld(9000) }, false)).includes('notHeld'));
    assert.equal(codes(withNode({ ...nothing, status: { isEngineThere: false } })), ['engineDown']);
  });

  it('believes the node that dispatches a seat', () => {
    const duties = { departmentIds: ['reception'], takesEmergencies: false, dispatchNode: 'b' };
    const seat = { seatId: 's', extension: '8001', ...duties };
    const here = control({ seats: [{ ...seat, state: 'loggedOut', isReachable: true }] });
    const there = control({ seats: [{ ...seat, state: 'ready', isReachable: true, callTakerId: '1001' }] });
    const { seats, queues } = picture([
      snapshot('a', { control: here }),
      snapshot('b', { control: there }),
      snapshot('d', { control: here }),
    ]);
    assert.equal(
      seats.map(({ state, node, callTakerId }) => [state, node, callTakerId]),
      [['ready', 'b', '1001']],
    );
    assert.is(queues[0]?.seatsReady, 1);
  });

  it('believes the DR site, which has all seats for its own, only when the hospital is dark', () => {
    const seat = { seatId: 's', extension: '8001', departmentIds: ['reception'], takesEmergencies: false };
    const at = (node: string, callTakerId: string): NodeSnapshot => {
      const seats = [{ ...seat, state: 'ready', isReachable: true, dispatchNode: node, callTakerId }];
      return snapshot(node, { control: control({ seats }) });
    };
    const whoIsThere = (...silent: readonly string[]): unknown =>
      picture([at('a', '1001'), at('d', '1002')], silent).seats.map(({ callTakerId }) => callTakerId);
    assert.equal([whoIsThere(), whoIsThere('a')], [['1001'], ['1002']]);
  });

  it('says what one node alone carries: the narrowest of machine, media ports and trunk lines', () => {
    const capacityOf = (trunkLines: number, callsMax: number): readonly unknown[] => {
      const site = { ...SITE, media: { ...SITE.media, callsMax } };
      const input = { site, node: 'a', seen: new Map<string, SeenNode>(), nowWallMs: NOW, ...NO_DEPARTMENTS };
      const { aloneCalls, bound } = describeSite({ ...input, trunkLines, approvals: [] }).capacity;
      return [aloneCalls, bound];
    };
    assert.equal(picture(ALL).capacity, { aloneCalls: 200, bound: 'machine', nowCalls: 0 });
    assert.equal(capacityOf(100, 200), [100, 'trunkLines']);
    assert.equal(capacityOf(9000, 9000), [2500, 'mediaPorts']);
  });

  it('compares with it the calls of the house, not those at the DR site', () => {
    const busy = (calls: number) => ({ control: control({ status: { ...control().status, calls } }) });
    const shown = picture([snapshot('a', busy(3)), snapshot('b', busy(4)), snapshot('d', busy(5))]);
    assert.is(shown.capacity.nowCalls, 7);
  });

  it('tells of a takeover with its numbers: whose address, from where to where, calls kept and lost', () => {
    const note = { home: 'a', from: 'a', to: 'b', generation: 2, kept: 12, lost: 0, tookMs: 340 };
    const withNotes = (isPlanned: boolean, atWallMs: number, lost = 0): LivePicture => {
      const takeovers = [{ ...note, isPlanned, atWallMs, lost }];
      const told = control({ status: { ...control().status, takeovers } });
      return picture([snapshot('a'), snapshot('b', { control: told }), snapshot('d')]);
    };
    const died = withNotes(false, NOW - 1000);
    assert.is(died.takeovers[0]?.address, '10.77.0.11');
    assert.equal(
      died.alarms.map(({ code, params }) => [code, params]),
      [['takenOver', { address: '10.77.0.11', from: 'a', to: 'b', kept: '12', lost: '0', seconds: '0.3' }]],
    );
    assert.equal(codes(withNotes(false, NOW - 15 * 60_000)), [], 'it is no news any more');
    assert.equal(codes(withNotes(true, NOW)), [], 'somebody has ordered it');
    assert.equal(codes(withNotes(true, NOW, 1)), ['takenOver']);
  });
});

spec('the light on every page', (it) => {
  it('is red from the first moment in which an emergency waits, with how many and since when', () => {
    const waits = withWaiting(
      waiting('x', 'emergency', NOW - 1000, 'word 胸痛'),
      waiting('y', 'emergency', NOW - 400, 'key 9'),
    );
    assert.equal(codes(waits), [], 'it is no alarm yet');
    assert.equal(decideLight(waits), { mood: 'emergency', count: 2, sinceWallMs: NOW - 1000 });
  });

  it('has the worst news otherwise, and says nothing of a site that nobody hears of', () => {
    assert.equal(decideLight(picture(ALL)), { mood: 'good' });
    const b = snapshot('b', {}, ['10.77.0.11', '10.77.0.12']);
    assert.equal(decideLight(picture([snapshot('a', {}, []), b, snapshot('d')])), { mood: 'warn', count: 1 });
    assert.equal(decideLight(picture([snapshot('a'), b, snapshot('d')], ['a'])), { mood: 'bad', count: 1 });
    assert.equal(decideLight(undefined), { mood: 'unknown' });
  });
});

spec('whose callers somebody sees', (it) => {
  const all = withWaiting(waiting('x', 'reception', NOW), waiting('z', 'emergency', NOW));
  const seenBy = (
    roles: readonly string[],
    departments: readonly string[] = [],
    of = all,
  ): readonly string[] =>
    pictureFor(of, callerScopeOf({ roles, departments }), EXAMPLE_DIRECTORY).calls.map(
      ({ callId }) => callId,
    );

  it('are all for those who run the house', () => {
    for (const role of ['operations', 'dutyManager', 'complianceOfficer'])
      assert.is(seenBy([role]).length, 2, role);
  });

  it('are those of the own departments for call-takers and supervisors', () => {
    for (const role of ['callTaker', 'supervisor']) assert.equal(seenBy([role], ['reception']), ['x'], role);
    assert.equal(seenBy(['callTaker']), []);
  });

  it('are also those whom somebody of the own departments has dialled, or somebody at a phone of theirs', () => {
    const dialled = (callId: string, seatId: string) => ({
      callId,
      name: 'talking',
      direction: 'outbound',
      dialled: '139',
      openedWallMs: NOW,
      caller: { kind: 'seat' as const, seatId },
    });
    const seat = (seatId: string, callTakerId: string) => ({
      seatId,
      extension: seatId,
      state: 'talking',
      callTakerId,
      departmentIds: [],
      takesEmergencies: false,
      isReachable: true,
    });
    const calls = [dialled('person', 's1'), dialled('phone', 'seat-8001'), dialled('other', 's3')];
    const seats = [seat('s1', '1001'), seat('seat-8001', '9'), seat('s3', '9')];
    const shown = picture([snapshot('a', { control: control({ calls, seats }) }), ...ALL.slice(1)]);
    assert.equal(seenBy(['supervisor'], ['reception'], shown), ['person', 'phone']);
    assert.equal(seenBy(['supervisor'], ['emergency'], shown), []);
  });

  it('are none for administrators, whatever departments they have', () => {
    for (const role of ['systemAdministrator', 'securityAdministrator', 'auditAdministrator', 'auditor'])
      assert.equal(seenBy([role], ['reception']), [], role);
  });
});

spec('what would happen if a node died now', (it) => {
  const lossOf = (of: LivePicture, id: string): readonly string[] => {
    const node = of.nodes.find(({ nodeId }) => nodeId === id);
    return node === undefined ? [] : decideLoss(node, of).map(({ code }) => code);
  };

  it('is nothing to be heard while the partner is in step', () => {
    assert.equal(lossOf(picture(ALL), 'a'), ['addresses', 'callsMove', 'quorumKept']);
    assert.equal(lossOf(picture(ALL), 'd'), ['quorumKept']);
  });

  it('is the loss of its calls without a partner, and of the quorum without a second voter', () => {
    assert.equal(lossOf(picture(ALL, ['b']), 'a'), ['noPartner', 'quorumLost']);
    assert.equal(lossOf(picture(ALL, ['b']), 'b'), ['already']);
  });
});

spec('a partner that is there and not well', (it) => {
  const withPartner = (status: object, down: readonly string[] = [], island?: number): readonly string[] => {
    const { report } = ALL[1]!;
    assert.ok(report.state === 'fresh');
    const daemons = [...report.report.daemons, ...down.map((name) => ({ name, state: 'down' }))];
    const said = {
      ...report.report,
      daemons,
      ...(island === undefined ? {} : { islandSinceWallMs: island }),
    };
    const b = snapshot('b', {
      control: control({ status: { ...control().status, ...status } }),
      report: { ...report, report: said },
    });
    const of = picture([snapshot('a'), b, snapshot('d')]);
    return decideLoss(of.nodes[0]!, of).map(({ code }) => code);
  };

  it('would not go on with the calls without its engine, and not be heard without its relay', () => {
    assert.equal(withPartner({}, ['sip-engine']), ['addresses', 'callsUnanswered', 'quorumKept']);
    assert.equal(withPartner({}, ['rtpengine']), ['addresses', 'callsSilent', 'quorumKept']);
    assert.equal(withPartner({ isMediaReachable: false }), ['addresses', 'callsSilent', 'quorumKept']);
  });

  it('would refuse some of those who call then', () => {
    const rest = ['addresses', 'callsMove'];
    assert.equal(withPartner({ isOverloaded: true }), [...rest, 'partnerBusy', 'quorumKept']);
    assert.equal(withPartner({ isDraining: true }), [...rest, 'partnerDraining', 'quorumKept']);
    assert.equal(withPartner({}, [], NOW - 1), [...rest, 'partnerIsland', 'quorumKept']);
  });
});

spec('a witness', (it) => {
  const site = parseSite(exampleSite('two-two-one'));
  const withWords = (...words: readonly (boolean | undefined)[]): LivePicture => {
    const seen = ['a', 'b', 'd'].map((id, index): [string, SeenNode] => {
      const one = snapshot(id);
      const isUp = words[index];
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
  const quorumOf = (of: LivePicture): string | undefined => decideLoss(of.nodes[0]!, of).at(-1)?.code;

  it('is there as long as one node reaches it, and counts as a voter then', () => {
    const reached = withWords(false, true, false);
    assert.is(reached.nodes.at(-1)?.state, 'voter');
    assert.is(quorumOf(reached), 'quorumKept');
    assert.is(withWords().nodes.at(-1)?.state, 'voter', 'nodes of an older release say nothing of it');
  });

  it('is missed when none does: it is no voter, and there is an alarm', () => {
    const away = withWords(false, false, undefined);
    assert.is(away.nodes.at(-1)?.state, 'silent');
    assert.is(quorumOf(away), 'quorumLost');
    assert.ok(codes(away).includes('voterSilent'));
  });
});

spec('the stream of the picture', (it) => {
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

  it('begins with the whole picture and goes on with what has changed', () => {
    const { stream, written } = open();
    stream.send(picture(ALL));
    stream.send(picture(ALL));
    stream.send(withWaiting(waiting('x', 'reception', NOW)));
    assert.is(written.length, 2);
    assert.is(topicsOf(written[0]).length, 14);
    assert.equal(topicsOf(written[1]), ['atWallMs', 'queues', 'calls']);
    assert.match(written[1] ?? '', /^id: 2\nevent: picture\n/);
  });

  it('writes nothing into a connection that is full, and then what is newest', () => {
    const { stream, written, fill } = open();
    fill(true);
    stream.send(picture(ALL));
    stream.send(withWaiting(waiting('x', 'reception', NOW)));
    stream.send(withWaiting(waiting('y', 'reception', NOW)));
    stream.beat(NOW);
    assert.equal([written.length, stream.missedBeats], [1, 1]);
    fill(false);
    stream.drained();
    assert.equal([written.length, stream.missedBeats], [2, 0]);
    assert.match(written[1] ?? '', /"callId":"y"/);
    assert.not.match(written[1] ?? '', /"callId":"x"/);
  });
});
