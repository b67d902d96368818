import { Takeover, type TakeoverOptions } from '../../../../../appliance/call-control/failover/takeover.js';
import { openCall } from '../../../../../appliance/call-control/calls/model/next-call-state.js';
import type { CallState } from '../../../../../appliance/call-control/calls/model/call-types.js';
import type { Holding } from '../../../../../appliance/call-control/replication/address-ownership.js';
import { openEntry } from '../../../../../appliance/call-control/acd/model/queue-entry.js';
import { FakeClock } from '../../../../../cluster/base/clock.js';
import { openLog } from '../../../../../cluster/base/log.js';
import { FakeCallNode } from '../../../../support/fakes/fake-call-node.js';
import { FakeLiveFacts } from '../../../../support/fakes/fake-live-facts.js';
import { assert, spec } from '../../../../support/spec.js';

const START_WALL_MS = Date.UTC(2026, 11, 17);
const CALL = {
  sipCallId: 's',
  mediaCallId: 'm',
  direction: 'inbound' as const,
  sdp: 'v=0',
  dialled: '01065129000',
} as const;

/** A node a whose parts write down what they are asked. */
class Bench {
  readonly clock = new FakeClock();
  readonly said: string[] = [];
  readonly facts: FakeLiveFacts;
  readonly takeover: Takeover;

  /** Whether free seats wait for callers who are on their way. */
  readonly held: boolean[] = [];

  /** How often the engine fails before it has its dialogs. */
  failures = 0;
  /** Why they waited until now. */
  readonly released: string[] = [];
  readonly seats = {
    together: (change: () => void) => {
      change();
    },
    setHolder: () => undefined,
    inherit: () => undefined,
    areAllOurs: false,
  };

  readonly partner = { isUp: false, tell: () => undefined };
  /** Until then the relay has not answered. */
  relay = Promise.resolve();
  /** Until then the SIP engine has not said who is on the line. */
  sip = Promise.resolve();
  /** Ids of the calls that go on. */
  expected: readonly string[] = [];
  /** Ids of the places in the queue that come with them. */
  places: readonly string[] = [];
  /** Calls that are there when all is done. */
  readonly calls: { readonly callId: string; readonly mediaCallId?: string }[] = [];
  /** By their names at the relay, which is seen to count the packets of all of them wrongly. */
  readonly compared: string[] = [];
  readonly rekeyed: string[] = [];
  readonly audit: string[] = [];
  /** Calls that are let go with an address. */
  left: readonly CallState[] = [];
  readonly calledBack: string[] = [];

  constructor(facts = new FakeLiveFacts(), partnerFacts?: FakeLiveFacts) {
    this.facts = facts;
    const note = (what: string, home: string, generation: number): Promise<void> => {
      this.said.push(`${what} ${home} ${String(generation)}`);
      return Promise.resolve();
    };
    const control = {
      calls: this.calls,
      expectedLegs: [],
      expect: (calls: readonly CallState[], entries: ReadonlyMap<string, unknown>) => {
        this.expected = calls.map(({ callId }) => callId);
        this.places = [...entries.keys()];
      },
      goOn: () => undefined,
      holdSeats: () => void this.held.push(true),
      releaseSeats: (why: string) => {
        this.held.push(false);
        this.released.push(why);
      },
      letGo: (home: string) => {
        this.said.push(`let go ${home}`);
        return this.left;
      },
      rekey: (ids: ReadonlySet<string>) => Promise.resolve(this.rekeyed.push(...ids)),
      settleSeats: () => undefined,
      partner: this.partner,
      seats: this.seats,
      callbacks: {
        keepLost: ({ callId, home }: CallState) => void this.calledBack.push(`${callId} by ${home}`),
      },
      transfers: { takeStrays: () => Promise.resolve([]) },
    } as unknown as TakeoverOptions['control'];
    this.takeover = new Takeover({
      node: 'a',
      partner: 'b',
      control,
      facts,
      partnerFacts,
      clock: this.clock,
      before: Promise.resolve(),
      journal: { audit: ({ action, subject }) => void this.audit.push(`${action} ${subject}`) },
      signalling: { adoptLegs: () => this.sip.then(() => new Set()) },
      media: { findLost: () => Promise.resolve(), takeOver: () => this.relay },
      counters: {
        compare: (calls, _isPlanned, onLost) => {
          this.compared.push(...calls.map(({ mediaCallId }) => mediaCallId));
          if (calls.length > 0) onLost(new Set(this.compared));
          return Promise.resolve();
        },
      },
      onTaken: () => undefined,
      engine: {
        takeOver: (home, generation) => {
          this.failures -= 1;
          return this.failures < 0
            ? note('engine takes', home, generation)
            : Promise.reject(new Error('ill'));
        },
        letGo: (home, generation) => note('engine lets go', home, generation),
        forgetLeft: (home, generation) => note('engine forgets', home, generation),
      },
      log: openLog({ name: 'test', level: 'silent' }),
    });
  }

  /** Told again and again, as it is. */
  async hold(
    home: string,
    holder: string,
    generation: number,
    isPlanned = false,
    more: Partial<Holding> = {},
  ): Promise<string> {
    this.said.length = 0;
    for (let times = 0; times < 3; times += 1) {
      this.takeover.onHolder({ home, holder, generation, isPlanned, ...more });
      await this.clock.advance(50);
    }
    return this.said.join(', ');
  }
}

/** The partner has the call b1, and our relay does not answer. */
function withSilentRelay(): Bench {
  const partner = new FakeLiveFacts();
  const party = { kind: 'trunk', trunkId: 'main', number: '13800138000' } as const;
  partner.put('call', 'b1', openCall({ ...CALL, callId: 'b1', home: 'b', party }, START_WALL_MS));
  const bench = new Bench(new FakeLiveFacts(), partner);
  bench.relay = new Promise(() => undefined);
  return bench;
}

spec('calls that move with their address', (it) => {
  it('are looked at for lost counts before their dialogs are here, and get fresh keys as soon as they are', async () => {
    const bench = withSilentRelay();
    bench.relay = Promise.resolve();
    bench.sip = bench.clock.sleep(500);
    await bench.hold('b', 'a', 2);
    assert.equal([bench.compared, bench.rekeyed], [[CALL.mediaCallId], []]);
    await bench.clock.advance(400);
    assert.equal(bench.rekeyed, [CALL.mediaCallId]);
  });

  it('get fresh keys only when the other address is here too, if that comes meanwhile: it may bring their phone', async () => {
    const bench = withSilentRelay();
    bench.relay = Promise.resolve();
    bench.sip = bench.clock.sleep(200);
    await bench.hold('b', 'a', 2);
    bench.sip = bench.clock.sleep(1000);
    await bench.hold('a', 'a', 2);
    assert.equal(bench.rekeyed, []);
    await bench.clock.advance(1000);
    assert.equal(bench.rekeyed, [CALL.mediaCallId]);
  });

  it('get the free seats before those who have called since', async () => {
    const bench = new Bench();
    bench.takeover.onHolder({ home: 'b', holder: 'a', generation: 2 });
    assert.equal(bench.held, [true]);
    await bench.clock.advance(900);
    assert.equal(bench.held, [true, false]);
  });

  it('free the seats that waited because the link had broken, once the partner has no address left', async () => {
    const bench = new Bench();
    await bench.hold('b', 'a', 2);
    assert.equal(bench.released, ['address b']);
    bench.seats.areAllOurs = true;
    await bench.hold('b', 'a', 4);
    assert.equal(bench.released.slice(1), ['address b', 'link']);
  });

  it('are taken over once in each generation, and let go once', async () => {
    const bench = new Bench();
    assert.is(await bench.hold('b', 'b', 1), 'let go b, engine lets go b 1');
    assert.is(await bench.hold('b', 'a', 2), 'engine takes b 2');
    assert.is(await bench.hold('b', 'b', 3), 'let go b, engine lets go b 3');
    assert.is(await bench.hold('b', 'a', 4), 'engine takes b 4');
  });

  it('are read when a partner that lives has written down what it did last', async () => {
    const bench = new Bench();
    bench.partner.isUp = true;
    bench.takeover.onHolder({ home: 'b', holder: 'a', generation: 2 });
    await bench.clock.advance(9);
    assert.equal(bench.said, []);
    await bench.clock.advance(1);
    assert.equal(bench.said, ['engine takes b 2']);
  });

  it('stay as they are when nobody else has had the address, also for the next process', async () => {
    const bench = new Bench();
    await bench.hold('a', 'a', 1);
    assert.is(await bench.hold('a', 'a', 2), '');
    const next = new Bench(bench.facts);
    await next.takeover.restore();
    assert.is(await next.hold('a', 'a', 2), '');
    assert.is(await next.hold('a', 'a', 3), '');
  });

  it('stay as they are when the partner had the address while nobody heard it, and this node has kept it', async () => {
    const bench = new Bench();
    await bench.hold('a', 'a', 1);
    assert.is(await bench.hold('a', 'a', 3, false, { ownedFrom: 1 }), '');
    assert.is(await bench.hold('a', 'b', 4), 'let go a, engine lets go a 4');
    assert.is(await bench.hold('a', 'a', 5), 'engine takes a 5');
  });

  it('come here when the partner dies that had taken the address at the same time and kept it', async () => {
    const bench = new Bench();
    await bench.hold('b', 'a', 1);
    await bench.hold('b', 'b', 1);
    const next = new Bench(bench.facts);
    await next.takeover.restore();
    assert.is(await bench.hold('b', 'a', 2), 'engine takes b 2');
    assert.is(await next.hold('b', 'a', 2), 'engine takes b 2', 'also at a process that begins meanwhile');
  });

  it('are where this node left them when the partner had the address and not yet its calls', async () => {
    const [own, partner] = [new FakeLiveFacts(), new FakeLiveFacts()];
    const party = { kind: 'trunk', trunkId: 'main', number: '13800138000' } as const;
    for (const home of ['a', 'b'])
      own.put('call', home, openCall({ ...CALL, callId: home, home, party }, START_WALL_MS));
    const callback = { number: '13800138000', trunkId: 'main', reason: 'asked', ofCallId: 'x' } as const;
    for (const home of ['a', 'b'])
      for (const node of ['a', 'b']) {
        const place = { callId: `of ${home}, known to ${node}`, departmentId: 'reception', priority: 0 };
        const rest = { skills: [], arrivedWallMs: 0, mediaNode: node };
        const due = { ...callback, home, attempts: 0, dueWallMs: 0 };
        const entry = openEntry({ ...place, ...rest, callback: due }, 0);
        (node === 'a' ? own : partner).put('queueEntry', entry.callId, entry);
      }
    const bench = new Bench(own, partner);
    await bench.hold('b', 'b', 3);
    await bench.hold('b', 'a', 4);
    assert.equal(bench.expected, ['b']);
    assert.equal(bench.places, ['of b, known to b', 'of b, known to a'], 'with who is to be called back');
    partner.put('takeover', 'b', { generation: 5 });
    await bench.hold('b', 'b', 5);
    await bench.hold('b', 'a', 6);
    assert.equal(bench.expected, [], 'what the partner has ended is not begun again');
  });

  it('are kept here until the partner says that it goes on with them, for 10 s at most', async () => {
    const partner = new FakeLiveFacts();
    const bench = new Bench(new FakeLiveFacts(), partner);
    await bench.hold('a', 'a', 1);
    await bench.hold('a', 'b', 2);
    partner.put('takeover', 'a', { generation: 1 });
    await bench.clock.advance(8000);
    assert.equal(bench.said, ['let go a', 'engine lets go a 2']);
    partner.put('takeover', 'a', { generation: 2 });
    await bench.clock.advance(1000);
    assert.equal(bench.said.slice(2), ['engine forgets a 2']);
    await bench.hold('a', 'a', 3);
    await bench.hold('a', 'b', 4);
    await bench.clock.advance(11_000);
    assert.equal(bench.said.slice(2), ['engine forgets a 4']);
  });

  it('are called back when they came while both had their address, and the partner keeps it', async () => {
    const partner = new FakeLiveFacts();
    const bench = new Bench(new FakeLiveFacts(), partner);
    await bench.hold('a', 'a', 1);
    await bench.hold('b', 'a', 2);
    const party = { kind: 'trunk', trunkId: 'main', number: '13800138000' } as const;
    const opened = (callId: string, afterMs: number): CallState =>
      openCall({ ...CALL, callId, home: 'a', party }, START_WALL_MS + afterMs);
    bench.left = [opened('before', -5000), opened('since', 9000), opened('known', 9000)];
    partner.put('call', 'known', opened('known', 9000));
    partner.put('takeover', 'a', { generation: 2, note: { atWallMs: START_WALL_MS } });
    await bench.hold('a', 'b', 2);
    await bench.clock.advance(6000);
    assert.equal(bench.calledBack, ['since by b']);
  });

  it('do not come here after their address has gone again while the relay was waited for', async () => {
    const bench = withSilentRelay();
    await bench.hold('b', 'a', 2);
    await bench.hold('b', 'b', 3);
    await bench.clock.advance(1000);
    assert.equal(bench.expected, []);
  });

  it('come here all the same when the address has flickered while the relay was waited for', async () => {
    const bench = withSilentRelay();
    await bench.hold('b', 'a', 2);
    await bench.hold('b', 'a', 3);
    await bench.clock.advance(1000);
    assert.equal(bench.expected, ['b1']);
  });

  it('have everything that belongs to a takeover when the address has flickered while they were adopted', async () => {
    const bench = withSilentRelay();
    bench.relay = Promise.resolve();
    let say = (): void => undefined;
    bench.sip = new Promise((resolve) => {
      say = resolve;
    });
    await bench.hold('b', 'a', 2);
    await bench.clock.advance(1000);
    await bench.hold('b', 'a', 3);
    say();
    await bench.clock.advance(1000);
    assert.equal(bench.audit, ['callsTakenOver b']);
    assert.equal(bench.expected, ['b1']);
  });

  it('wait for a replica and an engine that are ill for a moment, and are not lost by it', async () => {
    const [own, partner] = [new FakeLiveFacts(), new FakeLiveFacts()];
    const party = { kind: 'trunk', trunkId: 'main', number: '13800138000' } as const;
    partner.put('call', 'b1', openCall({ ...CALL, callId: 'b1', home: 'b', party }, START_WALL_MS));
    const bench = new Bench(own, partner);
    partner.isAway = true;
    bench.failures = 3;
    assert.is(await bench.hold('b', 'a', 2), '');
    assert.equal(bench.expected, []);
    partner.isAway = false;
    await bench.clock.advance(1000);
    assert.equal(bench.expected, ['b1']);
    assert.equal(bench.said, ['engine takes b 2']);
  });

  it('are let go by a process that has found them where the one before left them', async () => {
    assert.is(await new Bench().hold('a', 'b', 5), 'let go a, engine lets go a 5');
  });

  it('are counted, for people: those that go on and those that are lost, also after a restart', async () => {
    const partner = new FakeLiveFacts();
    const party = { kind: 'trunk', trunkId: 'main', number: '13800138000' } as const;
    for (const callId of ['b1', 'b2'])
      partner.put('call', callId, openCall({ ...CALL, callId, home: 'b', party }, START_WALL_MS));
    const bench = new Bench(new FakeLiveFacts(), partner);
    bench.calls.push({ callId: 'b1' }, { callId: 'a1' });
    await bench.hold('b', 'a', 2);
    await bench.clock.advance(1000);
    const [note] = bench.takeover.notes;
    assert.ok(note !== undefined);
    const { atWallMs, tookMs, ...numbers } = note;
    assert.equal(numbers, {
      home: 'b',
      from: 'b',
      to: 'a',
      generation: 2,
      isPlanned: false,
      kept: 1,
      lost: 1,
    });
    assert.ok(atWallMs <= bench.clock.wallMs() && tookMs >= 0);
    const next = new Bench(bench.facts, partner);
    await next.takeover.restore();
    assert.equal(next.takeover.notes, [note]);
    assert.equal([bench.audit, next.audit], [['callsTakenOver b'], []], 'it is written down once');
  });

  it('are no takeover when the site is switched on; a planned move is one, and says so', async () => {
    const bench = new Bench();
    await bench.hold('a', 'a', 1);
    await bench.hold('b', 'a', 1);
    assert.equal(bench.audit, []);
    await bench.hold('b', 'b', 2);
    await bench.hold('b', 'a', 3, true);
    await bench.clock.advance(1000);
    assert.equal(bench.audit, ['callsMoved b']);
  });
});

/** Node b had both addresses, and dies: two colleagues talk, each of whom has called by another one. */
async function dieWithBoth(comes: readonly string[], apartMs: number, areTalking = true): Promise<string> {
  const clock = new FakeClock();
  const [dead, node] = [new FakeCallNode('b', clock), new FakeCallNode('a', clock)];
  for (const extension of ['8001', '8002']) dead.register(extension);
  const callId = dead.calls('8001', '8002', 'a');
  await clock.advance(100);
  dead.answers(`${callId}-1`);
  await clock.advance(100);
  const dialogs = new Map([
    ['a', `${callId}-0`],
    ['b', `${callId}-1`],
  ]);
  /** What the SIP engine has, and nobody has asked for. */
  const orphans = new Set<string>();
  const done = (): Promise<void> => Promise.resolve();
  const takeover = new Takeover({
    node: 'a',
    partner: 'b',
    control: node.control,
    facts: node.facts,
    partnerFacts: dead.facts,
    clock,
    before: done(),
    journal: { audit: () => undefined },
    onTaken: () => undefined,
    media: { findLost: done, takeOver: done },
    counters: { compare: done },
    signalling: {
      adoptLegs: () => {
        const legs = new Set(orphans);
        orphans.clear();
        return Promise.resolve(legs);
      },
    },
    engine: {
      takeOver: (home) => {
        const legId = dialogs.get(home);
        if (areTalking && legId !== undefined) orphans.add(legId);
        return Promise.resolve();
      },
      letGo: done,
      forgetLeft: done,
    },
    log: openLog({ name: 'test', level: 'silent' }),
  });
  for (const home of comes) {
    takeover.onHolder({ home, holder: 'a', generation: 2 });
    if (apartMs > 0) await clock.advance(apartMs);
  }
  await clock.advance(5000);
  return [...node.control.calls.map(({ name }) => name), ...node.said].join(', ');
}

spec('a call with a party at each address', (it) => {
  it('goes on when both addresses come at once, in whichever order', async () => {
    assert.is(await dieWithBoth(['a', 'b'], 0), 'talking');
    assert.is(await dieWithBoth(['b', 'a'], 0), 'talking');
    assert.is(await dieWithBoth(['a', 'b'], 100), 'talking');
  });

  it('is over when both have hung up long ago', async () => {
    assert.match(await dieWithBoth(['a', 'b'], 0, false), /^(?!talking)/);
  });

  it('is over when the other address does not come', async () => {
    assert.match(await dieWithBoth(['a'], 0), /end b1-0/);
  });
});
