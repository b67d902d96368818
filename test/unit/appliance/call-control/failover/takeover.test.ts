import { Takeover, type TakeoverOptions } from '#appliance/call-control/failover/takeover.js';
import { openCall } from '#appliance/call-control/calls/model/next-call-state.js';
import type { CallState } from '#appliance/call-control/calls/model/call-types.js';
import type { Holding } from '#appliance/call-control/replication/address-ownership.js';
import type { Callers } from '#appliance/call-control/acd/model/callers.js';
import { openEntry } from '#appliance/call-control/acd/model/queue-entry.js';
import { FakeClock } from '#cluster/base/clock.js';
import { openLog } from '#cluster/base/log.js';
import { FakeCallNode } from '#test/support/fakes/fake-call-node.js';
import { FakeLiveRecords } from '#test/support/fakes/fake-live-records.js';
import { assert, spec } from '#test/support/spec.js';

const START_WALL_MS = Date.UTC(2026, 11, 17);
const CALL = {
  sipCallId: 's',
  mediaCallId: 'm',
  direction: 'inbound' as const,
  sdp: 'v=0',
  dialled: '01065129000',
} as const;

/** Node a, with fakes that record their commands. */
class Bench {
  readonly clock = new FakeClock();
  readonly recorded: string[] = [];
  readonly liveRecords: FakeLiveRecords;
  readonly takeover: Takeover;

  /** Records each hold (true) and release (false) of the free seats. */
  readonly held: boolean[] = [];

  /** Number of times that the engine's takeover fails before succeeding. */
  failures = 0;
  /** The reasons of the released seat holds. */
  readonly released: string[] = [];
  readonly seats = {
    batch: (change: () => void) => {
      change();
    },
    setHolder: () => undefined,
    inherit: () => undefined,
    areAllOurs: false,
  };

  readonly partner = {
    isUp: false,
    send: ({ callers }: { readonly callers?: Callers }) => {
      if (callers !== undefined) this.#noteCutOff(callers, 'the partner');
    },
  };
  /** Resolves when rtpengine responds. */
  relay = Promise.resolve();
  /** Resolves when the SIP engine reports its dialogs. */
  sip = Promise.resolve();
  /** IDs of the calls to resume. */
  expected: readonly string[] = [];
  /** IDs of the queue entries that arrive with them. */
  entries: readonly string[] = [];
  /** The calls that exist after the takeover. */
  readonly calls: { readonly callId: string; readonly mediaCallId?: string }[] = [];
  /** Media call IDs whose counters were compared; the fake reports all of them as lost. */
  readonly compared: string[] = [];
  readonly rekeyed: string[] = [];
  readonly audit: string[] = [];
  /** The calls that are handed off with an address. */
  left: readonly CallState[] = [];
  readonly calledBack: string[] = [];

  constructor(liveRecords = new FakeLiveRecords(), partnerRecords?: FakeLiveRecords) {
    this.liveRecords = liveRecords;
    const note = (what: string, homeNodeId: string, generation: number): Promise<void> => {
      this.recorded.push(`${what} ${homeNodeId} ${String(generation)}`);
      return Promise.resolve();
    };
    const recovery = {
      expectedLegs: [],
      expect: (calls: readonly CallState[], entries: ReadonlyMap<string, unknown>) => {
        this.expected = calls.map(({ callId }) => callId);
        this.entries = [...entries.keys()];
      },
      resumeExpected: () => undefined,
      removeUnreturned: () => undefined,
      holdSeats: () => void this.held.push(true),
      releaseSeats: (why: string) => {
        this.held.push(false);
        this.released.push(why);
      },
      handOff: (homeNodeId: string) => {
        this.recorded.push(`release ${homeNodeId}`);
        return this.left;
      },
      rekey: (ids: ReadonlySet<string>) => Promise.resolve(this.rekeyed.push(...ids)),
      settleSeats: () => undefined,
    };
    const control = {
      recovery,
      calls: { states: this.calls },
      partner: this.partner,
      seats: this.seats,
      callbackCalls: { onCutOff: this.#noteCutOff.bind(this) },
      callbacks: {
        listEntries: () => [],
        requestForLostCall: ({ callId, homeNodeId }: CallState) =>
          void this.calledBack.push(`${callId} by ${homeNodeId}`),
      },
      transfers: { adoptDetachedLegs: () => Promise.resolve([]) },
    } as unknown as TakeoverOptions['control'];
    this.takeover = new Takeover({
      node: 'a',
      partner: 'b',
      control,
      liveRecords,
      partnerRecords,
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
        takeOver: (homeNodeId, generation) => {
          this.failures -= 1;
          return this.failures < 0
            ? note('engine takes', homeNodeId, generation)
            : Promise.reject(new Error('ill'));
        },
        release: (homeNodeId, generation) => note('engine releases', homeNodeId, generation),
        forgetReleased: (homeNodeId, generation) => note('engine forgets', homeNodeId, generation),
      },
      log: openLog({ name: 'test', level: 'silent' }),
    });
  }

  #noteCutOff({ calls }: Callers, by: string): void {
    this.calledBack.push(...calls.map(({ callId }) => `${callId} by ${by}`));
  }

  /** Reports the holder several times, as the real poll does. */
  async hold(
    homeNodeId: string,
    holder: string,
    generation: number,
    isPlanned = false,
    more: Partial<Holding> = {},
  ): Promise<string> {
    this.recorded.length = 0;
    for (let times = 0; times < 3; times += 1) {
      this.takeover.onHolder({ homeNodeId, holder, generation, isPlanned, ...more });
      await this.clock.advance(50);
    }
    return this.recorded.join(', ');
  }
}

/** Sets up call b1 on the partner and a local rtpengine that does not respond. */
function withSilentRelay(): Bench {
  const partner = new FakeLiveRecords();
  const party = { kind: 'trunk', trunkId: 'main', number: '13800138000' } as const;
  partner.put('call', 'b1', openCall({ ...CALL, callId: 'b1', homeNodeId: 'b', party }, START_WALL_MS));
  const bench = new Bench(new FakeLiveRecords(), partner);
  bench.relay = new Promise(() => undefined);
  return bench;
}

spec('takeover', (it) => {
  it('compares SRTP counters before the dialogs arrive and rekeys as soon as they have', async () => {
    const bench = withSilentRelay();
    bench.relay = Promise.resolve();
    bench.sip = bench.clock.sleep(500);
    await bench.hold('b', 'a', 2);
    assert.equal([bench.compared, bench.rekeyed], [[CALL.mediaCallId], []]);
    await bench.clock.advance(400);
    assert.equal(bench.rekeyed, [CALL.mediaCallId]);
  });

  it('delays the rekey until a second address has arrived, because it may bring the other leg', async () => {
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

  it('holds free seats for the arriving callers', async () => {
    const bench = new Bench();
    bench.takeover.onHolder({ homeNodeId: 'b', holder: 'a', generation: 2, isPlanned: true });
    assert.equal(bench.held, [true]);
    await bench.clock.advance(900);
    assert.equal(bench.held, [true, false]);
  });

  it('releases the hold for a broken link once the partner has no address left', async () => {
    const bench = new Bench();
    await bench.hold('b', 'a', 2);
    assert.equal(bench.released, ['address b']);
    bench.seats.areAllOurs = true;
    await bench.hold('b', 'a', 4);
    assert.equal(bench.released.slice(1), ['address b', 'link', 'otherAddress']);
  });

  it('takes over and hands off once per generation', async () => {
    const bench = new Bench();
    assert.is(await bench.hold('b', 'b', 1), 'release b, engine releases b 1');
    assert.is(await bench.hold('b', 'a', 2), 'engine takes b 2');
    assert.is(await bench.hold('b', 'b', 3), 'release b, engine releases b 3');
    assert.is(await bench.hold('b', 'a', 4), 'engine takes b 4');
  });

  it("waits for a live partner's last writes before reading its calls", async () => {
    const bench = new Bench();
    bench.partner.isUp = true;
    bench.takeover.onHolder({ homeNodeId: 'b', holder: 'a', generation: 2 });
    await bench.clock.advance(9);
    assert.equal(bench.recorded, []);
    await bench.clock.advance(1);
    assert.equal(bench.recorded, ['engine takes b 2']);
  });

  it('does nothing if no other node held the address, also after a restart', async () => {
    const bench = new Bench();
    await bench.hold('a', 'a', 1);
    assert.is(await bench.hold('a', 'a', 2), '');
    const next = new Bench(bench.liveRecords);
    await next.takeover.restore();
    assert.is(await next.hold('a', 'a', 2), '');
    assert.is(await next.hold('a', 'a', 3), '');
  });

  it('does nothing if this node kept the address while the partner also claimed it during a partition', async () => {
    const bench = new Bench();
    await bench.hold('a', 'a', 1);
    assert.is(await bench.hold('a', 'a', 3, false, { ownedFrom: 1 }), '');
    assert.is(await bench.hold('a', 'b', 4), 'release a, engine releases a 4');
    assert.is(await bench.hold('a', 'a', 5), 'engine takes a 5');
  });

  it('takes over when the partner fails after both had claimed the address and the partner kept it', async () => {
    const bench = new Bench();
    await bench.hold('b', 'a', 1);
    await bench.hold('b', 'b', 1);
    const next = new Bench(bench.liveRecords);
    await next.takeover.restore();
    assert.is(await bench.hold('b', 'a', 2), 'engine takes b 2');
    assert.is(
      await next.hold('b', 'a', 2),
      'engine takes b 2',
      'also in a process that started in the meantime',
    );
  });

  it('resumes calls from local live state if the partner held the address without taking them over', async () => {
    const [own, partner] = [new FakeLiveRecords(), new FakeLiveRecords()];
    const party = { kind: 'trunk', trunkId: 'main', number: '13800138000' } as const;
    for (const homeNodeId of ['a', 'b'])
      own.put(
        'call',
        homeNodeId,
        openCall({ ...CALL, callId: homeNodeId, homeNodeId, party }, START_WALL_MS),
      );
    const callback = { number: '13800138000', trunkId: 'main', reason: 'requested', ofCallId: 'x' } as const;
    for (const homeNodeId of ['a', 'b'])
      for (const node of ['a', 'b']) {
        const queueEntry = {
          callId: `of ${homeNodeId}, known to ${node}`,
          departmentId: 'reception',
          priority: 0,
        };
        const rest = { skills: [], arrivedWallMs: 0, mediaNode: node };
        const due = { ...callback, homeNodeId, attempts: 0, dueWallMs: 0 };
        const entry = openEntry({ ...queueEntry, ...rest, callback: due }, 0);
        (node === 'a' ? own : partner).put('queueEntry', entry.callId, entry);
      }
    const bench = new Bench(own, partner);
    await bench.hold('b', 'b', 3);
    await bench.hold('b', 'a', 4);
    assert.equal(bench.expected, ['b']);
    assert.equal(bench.entries, ['of b, known to b', 'of b, known to a'], 'callback requests are included');
    partner.put('takeover', 'b', { generation: 5 });
    await bench.hold('b', 'b', 5);
    await bench.hold('b', 'a', 6);
    assert.equal(bench.expected, [], 'calls that the partner has ended are not resumed');
  });

  it('keeps handed-off calls until the partner confirms the takeover, for at most 10 s', async () => {
    const partner = new FakeLiveRecords();
    const bench = new Bench(new FakeLiveRecords(), partner);
    await bench.hold('a', 'a', 1);
    await bench.hold('a', 'b', 2);
    partner.put('takeover', 'a', { generation: 1 });
    await bench.clock.advance(8000);
    assert.equal(bench.recorded, ['release a', 'engine releases a 2']);
    partner.put('takeover', 'a', { generation: 2 });
    await bench.clock.advance(1000);
    assert.equal(bench.recorded.slice(2), ['engine forgets a 2']);
    await bench.hold('a', 'a', 3);
    await bench.hold('a', 'b', 4);
    await bench.clock.advance(11_000);
    assert.equal(bench.recorded.slice(2), ['engine forgets a 4']);
  });

  it('calls back callers who arrived during a partition if the partner keeps the address', async () => {
    const partner = new FakeLiveRecords();
    const bench = new Bench(new FakeLiveRecords(), partner);
    await bench.hold('a', 'a', 1);
    await bench.hold('b', 'a', 2);
    const party = { kind: 'trunk', trunkId: 'main', number: '13800138000' } as const;
    const opened = (callId: string, afterMs: number): CallState =>
      openCall({ ...CALL, callId, homeNodeId: 'a', party }, START_WALL_MS + afterMs);
    bench.left = [opened('before', -5000), opened('since', 9000), opened('known', 9000)];
    partner.put('call', 'known', opened('known', 9000));
    partner.put('takeover', 'a', { generation: 2, adoptedIds: ['before'] });
    await bench.hold('a', 'b', 2);
    await bench.clock.advance(6000);
    assert.equal(bench.calledBack, ['since by b']);
  });

  it('has a partner that has never lost its address call back only those who arrived here', async () => {
    const partner = new FakeLiveRecords();
    const bench = new Bench(new FakeLiveRecords(), partner);
    const party = { kind: 'trunk', trunkId: 'main', number: '13800138000' } as const;
    const opened = (callId: string) => openCall({ ...CALL, callId, homeNodeId: 'b', party }, START_WALL_MS);
    partner.put('call', 'adopted', opened('adopted'));
    await bench.hold('b', 'a', 2);
    const taken = (await bench.liveRecords.all('takeover')).get('b') as { readonly adoptedIds: unknown };
    assert.equal(taken.adoptedIds, ['adopted']);
    partner.remove('call', 'adopted');
    partner.put('takeover', 'b', { generation: 3 });
    bench.left = [opened('adopted'), opened('since')];
    await bench.hold('b', 'b', 3);
    await bench.clock.advance(6000);
    assert.equal(bench.calledBack, ['since by the partner']);
  });

  it('adopts nothing if the address leaves again while waiting for rtpengine', async () => {
    const bench = withSilentRelay();
    await bench.hold('b', 'a', 2);
    await bench.hold('b', 'b', 3);
    await bench.clock.advance(1000);
    assert.equal(bench.expected, []);
  });

  it('still adopts the calls if the address flaps while waiting for rtpengine', async () => {
    const bench = withSilentRelay();
    await bench.hold('b', 'a', 2);
    await bench.hold('b', 'a', 3);
    await bench.clock.advance(1000);
    assert.equal(bench.expected, ['b1']);
  });

  it('completes and audits the takeover if the address flaps during adoption', async () => {
    const bench = withSilentRelay();
    bench.relay = Promise.resolve();
    let format = (): void => undefined;
    bench.sip = new Promise((resolve) => {
      format = resolve;
    });
    await bench.hold('b', 'a', 2);
    await bench.clock.advance(1000);
    await bench.hold('b', 'a', 3);
    format();
    await bench.clock.advance(1000);
    assert.equal(bench.audit, ['callsTakenOver b']);
    assert.equal(bench.expected, ['b1']);
  });

  it('retries a briefly failing replica and engine without losing calls', async () => {
    const [own, partner] = [new FakeLiveRecords(), new FakeLiveRecords()];
    const party = { kind: 'trunk', trunkId: 'main', number: '13800138000' } as const;
    partner.put('call', 'b1', openCall({ ...CALL, callId: 'b1', homeNodeId: 'b', party }, START_WALL_MS));
    const bench = new Bench(own, partner);
    partner.isUnavailable = true;
    bench.failures = 3;
    assert.is(await bench.hold('b', 'a', 2), '');
    assert.equal(bench.expected, []);
    partner.isUnavailable = false;
    await bench.clock.advance(1000);
    assert.equal(bench.expected, ['b1']);
    assert.equal(bench.recorded, ['engine takes b 2']);
  });

  it('hands off calls that a restarted process finds on an address held by the partner', async () => {
    assert.is(await new Bench().hold('a', 'b', 5), 'release a, engine releases a 5');
  });

  it('reports the numbers of kept and lost calls, also after a restart', async () => {
    const partner = new FakeLiveRecords();
    const party = { kind: 'trunk', trunkId: 'main', number: '13800138000' } as const;
    for (const callId of ['b1', 'b2'])
      partner.put('call', callId, openCall({ ...CALL, callId, homeNodeId: 'b', party }, START_WALL_MS));
    const bench = new Bench(new FakeLiveRecords(), partner);
    bench.calls.push({ callId: 'b1' }, { callId: 'a1' });
    await bench.hold('b', 'a', 2);
    await bench.clock.advance(1000);
    const [note] = bench.takeover.notes;
    assert.ok(note !== undefined);
    const { atWallMs, tookMs, ...numbers } = note;
    assert.equal(numbers, {
      homeNodeId: 'b',
      from: 'b',
      to: 'a',
      generation: 2,
      isPlanned: false,
      kept: 1,
      lost: 1,
    });
    assert.ok(atWallMs <= bench.clock.wallMs() && tookMs >= 0);
    const next = new Bench(bench.liveRecords, partner);
    await next.takeover.restore();
    assert.equal(next.takeover.notes, [note]);
    assert.equal([bench.audit, next.audit], [['callsTakenOver b'], []], 'the audit entry is written once');
  });

  it('reports no takeover when a starting partner names this node before either has claimed the address', async () => {
    const bench = new Bench();
    await bench.hold('b', 'a', 0);
    await bench.clock.advance(1000);
    assert.equal([bench.audit, bench.takeover.notes], [[], []]);
  });

  it('audits a planned move as such, and does not audit the initial start-up', async () => {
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

/** Fails node b while it holds both addresses and two colleagues are connected, each through a different address. */
async function failWithBothAddresses(
  comes: readonly string[],
  apartMs: number,
  areTalking = true,
): Promise<string> {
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
  /** Dialogs that the SIP engine has and that have not been adopted yet. */
  const orphans = new Set<string>();
  const done = (): Promise<void> => Promise.resolve();
  const takeover = new Takeover({
    node: 'a',
    partner: 'b',
    control: node.control,
    liveRecords: node.liveRecords,
    partnerRecords: dead.liveRecords,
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
      takeOver: (homeNodeId) => {
        const legId = dialogs.get(homeNodeId);
        if (areTalking && legId !== undefined) orphans.add(legId);
        return Promise.resolve();
      },
      release: done,
      forgetReleased: done,
    },
    log: openLog({ name: 'test', level: 'silent' }),
  });
  for (const homeNodeId of comes) {
    takeover.onHolder({ homeNodeId, holder: 'a', generation: 2 });
    if (apartMs > 0) await clock.advance(apartMs);
  }
  await clock.advance(5000);
  return [...node.control.calls.states.map(({ name }) => name), ...node.recorded].join(', ');
}

spec('takeover of a call with a leg on each address', (it) => {
  it('resumes the call when both addresses arrive, in either order', async () => {
    assert.is(await failWithBothAddresses(['a', 'b'], 0), 'talking');
    assert.is(await failWithBothAddresses(['b', 'a'], 0), 'talking');
    assert.is(await failWithBothAddresses(['a', 'b'], 100), 'talking');
  });

  it('ends the call when both parties have already hung up', async () => {
    assert.match(await failWithBothAddresses(['a', 'b'], 0, false), /^(?!talking)/);
  });

  it('ends the call when the other address does not arrive', async () => {
    assert.match(await failWithBothAddresses(['a'], 0), /end b1-0/);
  });
});
