import { readFileSync, writeFileSync } from 'node:fs';
import { mkdtemp } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { FakeClock, type Clock } from '#cluster/base/clock.js';
import { openLog } from '#cluster/base/log.js';
import {
  parseOwnershipRecord,
  writeOwnershipRecord,
  type OwnershipRecord,
} from '#cluster/ownership/ownership-record.js';
import { Ownership } from '#cluster/ownership/ownership.js';
import type { ServiceAddressPort } from '#cluster/ownership/service-address-port.js';
import { FakeBeacons } from '#test/support/fakes/fake-beacons.js';
import { FakeOwnershipRecords } from '#test/support/fakes/fake-ownership-records.js';
import { ProcessClock } from '#test/support/sim/process-clock.js';
import { assert, assertRejects, spec, type TestContext } from '#test/support/spec.js';
import { removeAtEnd } from '#test/support/store/make-folder.js';

class FakeAddresses implements ServiceAddressPort {
  readonly held = new Set<string>();
  /** For each reset, whether the address was still on the interface. */
  readonly resets: boolean[] = [];
  failing = 0;
  announced = 0;
  take(address: string): Promise<void> {
    this.held.add(address);
    return Promise.resolve();
  }
  announce(address: string): void {
    if (this.held.has(address)) this.announced += 1;
  }
  drop(address: string): Promise<void> {
    if (this.failing > 0) {
      this.failing -= 1;
      return Promise.reject(new Error('no netlink today'));
    }
    this.held.delete(address);
    return Promise.resolve();
  }
  has(address: string): boolean {
    return this.held.has(address);
  }
  resetConnections(address: string): Promise<void> {
    this.resets.push(this.held.has(address));
    return Promise.resolve();
  }
}

const ADDRESS = '10.77.0.11';
/** Slightly longer than the delay before the interface is repaired. */
const REPAIRED_MS = 300;

class Side {
  readonly addresses = new FakeAddresses();
  readonly records: FakeOwnershipRecords;
  readonly beacons: FakeBeacons;
  readonly lines: string[] = [];
  isMaster = false;
  isHeard = false;
  unreadyReason: string | undefined;
  isIsolated = false;
  isCutOff = false;
  ownership!: Ownership;
  readonly weightFile: string;

  constructor(folder: string, id: string, records: FakeOwnershipRecords, beacons = new FakeBeacons()) {
    this.beacons = beacons;
    this.records = records;
    this.weightFile = join(folder, `${id}.weight`);
  }

  weight(): number {
    return Number(readFileSync(this.weightFile, 'utf8'));
  }

  state(): string {
    return this.ownership.status()[0]?.state ?? '';
  }

  async start(own: string, partner: string, clock: Clock): Promise<void> {
    const log = openLog({ name: own, destination: { write: (line: string) => this.lines.push(line) } });
    this.ownership = await Ownership.start({
      identity: { own, partner },
      addresses: [{ homeNodeId: 'a', address: ADDRESS, weightFile: this.weightFile }],
      records: this.records,
      beacons: {
        send: (beacon) => this.beacons.send(beacon),
        // A stalled process receives nothing until it runs again.
        onBeacon: (listener) => this.beacons.onBeacon((beacon) => clock.schedule(0, () => listener(beacon))),
      },
      interface: this.addresses,
      heartbeat: { isHeard: () => Promise.resolve(this.isHeard) },
      isMaster: () => this.isMaster,
      canTake: () => true,
      whyUnready: () => this.unreadyReason,
      isIsolated: () => this.isIsolated,
      isCutOff: () => this.isCutOff,
      clock,
      log,
    });
  }

  setMaster(isMaster: boolean): void {
    this.isMaster = isMaster;
    this.ownership.poll();
  }
}

interface Pair {
  readonly a: Side;
  readonly b: Side;
  readonly clock: FakeClock;
}

/** Node a owns the address and b has confirmed it. */
async function settledPair(t: TestContext): Promise<Pair> {
  const folder = await mkdtemp(join(tmpdir(), 'wardline-test-'));
  removeAtEnd(t, folder);
  const [recordsA, recordsB] = FakeOwnershipRecords.pair();
  const [beaconsA, beaconsB] = FakeBeacons.pair();
  const pair = {
    a: new Side(folder, 'a', recordsA, beaconsA),
    b: new Side(folder, 'b', recordsB, beaconsB),
    clock: new FakeClock(),
  };
  await pair.a.start('a', 'b', pair.clock);
  await pair.b.start('b', 'a', pair.clock);
  t.defer(() => {
    pair.a.ownership.stop();
    pair.b.ownership.stop();
  });
  pair.a.setMaster(true);
  await pair.clock.advance(500);
  return pair;
}

let heartbeat = 1_000_000;

/** Publishes a record with a skewed clock twice, because the first may be treated as stale. */
async function publishTwice(
  side: Side,
  output: OwnershipRecord,
  aheadMs: number,
  clock: FakeClock,
): Promise<void> {
  // The reader must first miss the beacons.
  await clock.advance(80);
  for (let times = 0; times < 2; times += 1) {
    heartbeat += 1;
    const record = { ...output, heartbeat, wallMs: clock.wallMs() + aheadMs };
    await side.records.publish(new Map([['a', writeOwnershipRecord(record)]]));
    await clock.advance(40);
  }
}

spec('ownership', (it) => {
  it('settles a taker once its partner has confirmed', async (t) => {
    const { a, b } = await settledPair(t);
    assert.equal([a.state(), a.weight()], ['Settled', 100]);
    assert.equal([b.state(), b.weight()], ['Other', 0]);
  });

  it('uses live state only for refreshes while beacons pass, and for every heartbeat otherwise', async (t) => {
    for (const blocked of ['', 'a', 'b', 'ab']) {
      const { a, b, clock } = await settledPair(t);
      a.beacons.isBlocked = blocked.includes('a');
      b.beacons.isBlocked = blocked.includes('b');
      await clock.advance(200);
      const before = a.records.requests + b.records.requests;
      for (let passedMs = 0; passedMs < 1000; passedMs += 10) {
        await clock.advance(10);
        for (const { ownership } of [a, b])
          assert.ok((ownership.status()[0]?.partnerSilentMs ?? Infinity) <= 40, `blocked: ${blocked}`);
      }
      assert.is(a.records.requests + b.records.requests - before <= 10, blocked === '');
    }
  });

  it('brings the ticks of both nodes into step, without a longer pause between beacons', async (t) => {
    for (const offsetMs of [3, 10, 17]) {
      const { a, b, clock } = await settledPair(t);
      b.ownership.stop();
      await clock.advance(offsetMs);
      await b.start('b', 'a', clock);
      await clock.advance(100);
      const [ofA = [], ofB] = [a, b].map(({ beacons }) => {
        const sentMs: number[] = [];
        const send = beacons.send.bind(beacons);
        beacons.send = (beacon) => {
          sentMs.push(clock.monotonicMs());
          send(beacon);
        };
        return sentMs;
      });
      await clock.advance(2000);
      assert.equal(ofA, ofB);
      assert.ok(ofA.length <= 110, String(ofA.length));
      assert.ok(ofA.every((atMs, index) => atMs - (ofA[index - 1] ?? atMs) <= 20));
    }
  });

  it('takes over at once from a partner whose beacons have stopped', async (t) => {
    const { a, b, clock } = await settledPair(t);
    a.ownership.stop();
    await clock.advance(70);
    b.setMaster(true);
    assert.is(b.state(), 'Taker');
  });

  it('does not count beacons for a record that has changed or is too old', async (t) => {
    const { a, b, clock } = await settledPair(t);
    const silentMs = (): number => b.ownership.status()[0]?.partnerSilentMs ?? 0;
    const last = parseOwnershipRecord((await a.records.readOwn()).get('a'))?.heartbeat ?? 0;
    a.records.hang();
    a.setMaster(false);
    await clock.advance(100);
    assert.ok(silentMs() >= 80);
    await clock.advance(1000);
    a.beacons.send({ heartbeat: last, isReceiving: true });
    assert.ok(silentMs() >= 1000);
  });

  it("writes keepalived's weight immediately, even without Redis", async (t) => {
    const { b, clock } = await settledPair(t);
    b.records.setUnavailable(true);
    await clock.advance(100);
    b.setMaster(true);
    assert.equal([b.state(), b.weight()], ['Taker', 150]);
    await clock.advance(1000);
    assert.is(b.lines.filter((line) => line.includes('cannot read')).length, 1, 'reported once');
  });

  it('delays neither decisions nor interface changes when Redis hangs', async (t) => {
    const { b, clock } = await settledPair(t);
    b.records.hang();
    await clock.advance(100);
    b.setMaster(true);
    assert.equal([b.state(), b.weight()], ['Taker', 150]);
    await clock.advance(REPAIRED_MS);
    assert.ok(b.addresses.has(ADDRESS), 'the address that keepalived failed to add is repaired');
    assert.ok(b.ownership.sincePollMs < 50);
  });

  it('publishes pending records when Redis returns', async (t) => {
    const { a, b, clock } = await settledPair(t);
    b.records.setUnavailable(true);
    await clock.advance(100);
    b.setMaster(true);
    await clock.advance(300);
    b.records.setUnavailable(false);
    await clock.advance(500);
    assert.is(a.state(), 'Superseded');
    assert.is(a.weight(), -254);
  });

  it('puts the address on the partner before the owner releases it in a planned move', async (t) => {
    const { a, b, clock } = await settledPair(t);
    a.addresses.held.add(ADDRESS);
    const moved = a.ownership.move('a', 'm1');
    assert.equal([a.state(), b.addresses.has(ADDRESS)], ['Offering', false]);
    while (!b.addresses.has(ADDRESS)) await clock.advance(1);
    assert.is(a.state(), 'Offering', 'the owner stays until it has read that the partner is prepared');
    await clock.advance(150);
    assert.equal([a.state(), a.weight()], ['Leaving', -254]);
    assert.equal(a.addresses.resets, [true], 'connections are reset while the address is still on this node');
    a.setMaster(false);
    b.setMaster(true);
    await clock.advance(500);
    assert.is(await moved, 'moved');
    assert.equal([a.state(), b.state(), b.weight()], ['Other', 'Settled', 100]);
    assert.ok(b.addresses.has(ADDRESS));
  });

  it('aborts a move to a partner that does not respond', async (t) => {
    const { a, b, clock } = await settledPair(t);
    b.ownership.stop();
    const { announced } = a.addresses;
    const moved = a.ownership.move('a', 'm1');
    await clock.advance(4500);
    assert.is(await moved, 'notPrepared');
    assert.equal([a.state(), a.weight()], ['Settled', 100]);
    assert.is(
      a.addresses.announced,
      announced + 1,
      "phones may have seen the partner's announcement meanwhile",
    );
  });

  it('removes the address from a partner that prepared but did not become master', async (t) => {
    const { a, b, clock } = await settledPair(t);
    const moved = a.ownership.move('a', 'm1');
    await clock.advance(400);
    assert.is(a.state(), 'Leaving');
    await clock.advance(1500);
    assert.is(await moved, 'notTaken');
    assert.not.ok(b.addresses.has(ADDRESS));
    assert.is(b.state(), 'Other');
  });

  it('rejects a move with a reason when there is nothing to move', async (t) => {
    const { a, b, clock } = await settledPair(t);
    await assertRejects(b.ownership.move('a', 'm1'), /does not own it/);
    await assertRejects(a.ownership.move('z', 'm1'), /home nodes: a/);
    const first = a.ownership.move('a', 'm1');
    await assertRejects(a.ownership.move('a', 'm2'), /move is already in progress/);
    a.setMaster(false);
    assert.is(await first, 'lost');
    await clock.advance(100);
    b.setMaster(true);
    await assertRejects(b.ownership.move('a', 'm3'), /has not confirmed/);
  });

  it('rejects a move with a reason if the partner is not ready or its clock is wrong', async (t) => {
    const { a, b, clock } = await settledPair(t);
    b.unreadyReason = 'another machine is using its IP address';
    await clock.advance(100);
    await assertRejects(a.ownership.move('a', 'm1'), /cannot take it: another machine is using/);
    b.ownership.stop();
    const published = parseOwnershipRecord((await b.records.readOwn()).get('a'));
    assert.ok(published);
    const fit: OwnershipRecord = JSON.parse(
      JSON.stringify({ ...published, unreadyReason: undefined }),
    ) as OwnershipRecord;
    const publish = async (aheadMs: number): Promise<void> => {
      await publishTwice(b, fit, aheadMs, clock);
    };
    const publishedAhead = async (): Promise<number | undefined> =>
      parseOwnershipRecord((await a.records.readOwn()).get('a'))?.partnerAheadMs;
    await publish(-37_000);
    await assertRejects(a.ownership.move('a', 'm2'), /clock is 37 s behind/);
    const aheadMs = (await publishedAhead()) ?? 0;
    assert.ok(Math.abs(aheadMs + 37_000) < 100, `call control sees a skew of ${String(aheadMs)}`);
    await publish(0);
    assert.is(await publishedAhead(), undefined);
    void a.ownership.move('a', 'm3');
    assert.is(a.state(), 'Offering');
  });

  it('rejects a move when the partner has been silent for half a second', async (t) => {
    const { a, b, clock } = await settledPair(t);
    b.records.setUnavailable(true);
    await clock.advance(1100);
    await assertRejects(a.ownership.move('a', 'm1'), /no status has been received from the partner/);
    assert.is(a.state(), 'Settled');
  });

  it('ignores clock skew for an urgent move', async (t) => {
    const { a, b, clock } = await settledPair(t);
    b.ownership.stop();
    const published = parseOwnershipRecord((await b.records.readOwn()).get('a'));
    assert.ok(published);
    await publishTwice(b, published, 3_600_000, clock);
    await assertRejects(a.ownership.move('a', 'm1'), /clock is 3600 s ahead/);
    void a.ownership.move('a', 'm2', true);
    assert.is(a.state(), 'Offering');
  });

  it('yields after a stall to a partner that took over, but not to one that was already cut off', async (t) => {
    for (const wasCutOff of [false, true]) {
      const { a, b, clock } = await settledPair(t);
      let thawsMs = 0;
      a.ownership.stop();
      await a.start('a', 'b', new ProcessClock(clock, () => thawsMs));
      await clock.advance(500);
      assert.is(a.state(), 'Settled');
      a.records.setUnavailable(wasCutOff);
      a.beacons.isBlocked = b.beacons.isBlocked = wasCutOff;
      await clock.advance(600);
      b.isCutOff = true;
      b.setMaster(true);
      thawsMs = clock.monotonicMs() + 700;
      await clock.advance(700);
      a.records.setUnavailable(false);
      a.beacons.isBlocked = b.beacons.isBlocked = false;
      await clock.advance(100);
      assert.is(a.state(), wasCutOff ? 'Settled' : 'Superseded');
    }
  });

  it('damps takeovers on both nodes after a stall has moved the address, until the partner stays silent', async (t) => {
    const { a, b, clock } = await settledPair(t);
    let thawsMs = 0;
    a.ownership.stop();
    await a.start('a', 'b', new ProcessClock(clock, () => thawsMs));
    await clock.advance(500);
    thawsMs = clock.monotonicMs() + 400;
    await clock.advance(200);
    b.setMaster(true);
    await clock.advance(300);
    assert.is(b.ownership.findStalls(), undefined, 'the first takeover is not delayed');
    a.setMaster(false);
    await clock.advance(500);
    assert.equal([a.state(), a.weight(), b.state()], ['Damping', -254, 'Settled']);
    assert.equal([a.ownership.findStalls()?.count, b.ownership.findStalls()?.count], [1, 0]);
    b.ownership.stop();
    await clock.advance(2900);
    assert.is(a.weight(), -254);
    await clock.advance(200);
    assert.equal([a.state(), a.weight()], ['Other', 0]);
  });

  it('ends the damping of a single stall at a requested move, but not at one that a failed service forces', async (t) => {
    for (const isUrgent of [false, true]) {
      const { a, b, clock } = await settledPair(t);
      let thawsMs = 0;
      a.ownership.stop();
      await a.start('a', 'b', new ProcessClock(clock, () => thawsMs));
      await clock.advance(500);
      thawsMs = clock.monotonicMs() + 400;
      await clock.advance(200);
      b.setMaster(true);
      await clock.advance(300);
      a.setMaster(false);
      await clock.advance(500);
      const moved = b.ownership.move('a', 'm1', isUrgent);
      await clock.advance(300);
      b.setMaster(false);
      a.setMaster(true);
      await clock.advance(300);
      assert.equal([await moved, a.state(), b.state()], ['moved', 'Settled', isUrgent ? 'Damping' : 'Other']);
    }
  });

  it('ignores stale partner records that are replayed when the link recovers', async (t) => {
    const { a, b, clock } = await settledPair(t);
    const cutWallMs = clock.wallMs();
    const published = parseOwnershipRecord((await b.records.readOwn()).get('a'));
    assert.ok(published);
    b.ownership.stop();
    await clock.advance(9000);
    /** The replica replays the nine seconds within a fraction of a second. */
    for (let afterMs = 1000; afterMs <= 9000; afterMs += 1000) {
      const claim = { ...published, generation: 2, holder: 'b', isHeld: afterMs < 9000 };
      const cutOff = afterMs > 3000 ? { isCutOff: true as const } : {};
      const record = {
        ...claim,
        ...cutOff,
        heartbeat: published.heartbeat + afterMs,
        wallMs: cutWallMs + afterMs,
      };
      await b.records.publish(new Map([['a', writeOwnershipRecord(record)]]));
      await clock.advance(20);
    }
    assert.equal([a.state(), a.ownership.status()[0]?.generation], ['Settled', 1]);
    await clock.advance(300);
    assert.equal([a.state(), a.ownership.status()[0]?.generation], ['Settled', 3]);
  });

  it('publishes everything again after Redis restarts empty', async (t) => {
    const { a, clock } = await settledPair(t);
    a.records.restartEmpty();
    await clock.advance(520);
    assert.match((await a.records.readOwn()).get('a') ?? '', /"isHeld":true/);
  });

  it('removes a leftover address from a node that does not own it', async (t) => {
    const { b, clock } = await settledPair(t);
    b.addresses.held.add(ADDRESS);
    b.addresses.failing = 2;
    await clock.advance(3 * REPAIRED_MS);
    assert.not.ok(b.addresses.has(ADDRESS));
    assert.is(b.lines.filter((line) => line.includes('no netlink today')).length, 2);
  });

  it('restores an address that was removed from its owner', async (t) => {
    const { a, clock } = await settledPair(t);
    assert.ok(a.addresses.has(ADDRESS));
    a.addresses.held.delete(ADDRESS);
    await clock.advance(REPAIRED_MS);
    assert.ok(a.addresses.has(ADDRESS));
  });

  it('leaves no address on the interface when the node service restarts during a move', async (t) => {
    const { a, b, clock } = await settledPair(t);
    const moved = a.ownership.move('a', 'm1');
    while (!b.addresses.has(ADDRESS)) await clock.advance(1);
    b.ownership.stop();
    b.records.setUnavailable(true);
    await b.start('b', 'a', clock);
    await clock.advance(6000);
    assert.is(await moved, 'notPrepared');
    assert.not.ok(b.addresses.has(ADDRESS));
  });

  it('leaves the address with the partner while advertisements are lost, and listens until they return', async (t) => {
    const { a, b, clock } = await settledPair(t);
    b.setMaster(true);
    assert.is(b.state(), 'Doubting');
    await clock.advance(200);
    assert.equal([b.state(), b.weight()], ['Yielding', -254]);
    b.setMaster(false);
    await clock.advance(5000);
    assert.equal([a.state(), b.state()], ['Settled', 'Yielding']);
    assert.is(b.lines.filter((line) => line.includes('heartbeat path lost')).length, 1);
    b.isHeard = true;
    await clock.advance(100);
    assert.equal([b.state(), b.weight()], ['Other', 0]);
    assert.is(a.addresses.announced, 1, 'the owner has announced the address again');
  });

  it('does not report a lost path when advertisements are late once', async (t) => {
    const { b, clock } = await settledPair(t);
    b.setMaster(true);
    while (b.state() !== 'Yielding') await clock.advance(1);
    b.isHeard = true;
    b.setMaster(false);
    await clock.advance(1000);
    assert.is(b.state(), 'Other');
    assert.equal(
      b.lines.filter((line) => line.includes('heartbeat path lost')),
      [],
    );
  });

  it('adds no address after resuming from a freeze and reading an old confirmation', async (t) => {
    const { a, b, clock } = await settledPair(t);
    a.setMaster(false);
    await clock.advance(100);
    b.setMaster(true);
    b.addresses.held.add(ADDRESS);
    // keepalived has released the address, and reports it just after the confirmation is read.
    b.addresses.held.delete(ADDRESS);
    await clock.advance(100);
    assert.is(b.state(), 'Settled');
    assert.not.ok(b.addresses.has(ADDRESS));
    b.setMaster(false);
    await clock.advance(REPAIRED_MS);
    assert.not.ok(b.addresses.has(ADDRESS));
  });

  it('recovers its generation when its own records become readable after start-up', async (t) => {
    const { a, b, clock } = await settledPair(t);
    for (let round = 0; round < 3; round += 1) {
      a.ownership.stop();
      a.records.setUnavailable(true);
      await a.start('a', 'b', clock);
      assert.equal([a.state(), a.ownership.status()[0]?.generation], ['Taker', 1]);
      a.records.setUnavailable(false);
      await clock.advance(1000);
      assert.equal([a.state(), b.state()], ['Settled', 'Other'], `round ${String(round)}`);
    }
  });

  it('restores an edited weight file within a second', async (t) => {
    const { a, clock } = await settledPair(t);
    writeFileSync(a.weightFile, '0\n');
    await clock.advance(1100);
    assert.is(a.weight(), 100);
  });

  it('retries an unwritable weight file and logs the error once', async (t) => {
    const folder = await mkdtemp(join(tmpdir(), 'wardline-test-'));
    removeAtEnd(t, folder);
    const clock = new FakeClock();
    const side = new Side(join(folder, 'missing'), 'a', FakeOwnershipRecords.pair()[0]);
    await side.start('a', 'b', clock);
    t.defer(() => {
      side.ownership.stop();
    });
    await clock.advance(1000);
    assert.is(side.lines.filter((line) => line.includes('cannot publish ownership to keepalived')).length, 1);
  });
});
