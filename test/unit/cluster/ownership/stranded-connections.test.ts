import { readFileSync } from 'node:fs';
import { FakeClock } from '#cluster/base/clock.js';
import { openLog } from '#cluster/base/log.js';
import { findConnectionStamp, type OpenConnection } from '#cluster/ownership/open-connections.js';
import { StrandedConnections } from '#cluster/ownership/stranded-connections.js';
import { FakeOwnershipRecords } from '#test/support/fakes/fake-ownership-records.js';
import { assert, spec } from '#test/support/spec.js';

const [OF_A, OF_B] = ['10.77.0.11', '10.77.0.12'];
const PHONE_AT_A = '   1: 0B004D0A:13C4 69004D0A:9C41 01 00000000:00000000';

class Node {
  readonly clock = new FakeClock();
  readonly lines: string[] = [];
  readonly asked: (readonly [string, readonly OpenConnection[]])[] = [];
  readonly here: Set<string>;
  readonly stranded: StrandedConnections;
  /** The kernel's connection list. */
  listed: string;
  listings = 0;
  counters = { active: 10, passive: 10, established: 4 };

  constructor(records: FakeOwnershipRecords, here: readonly string[], listed: string) {
    this.here = new Set(here);
    this.listed = listed;
    this.stranded = new StrandedConnections({
      addresses: [OF_A, OF_B],
      isHere: (address) => this.here.has(address),
      records,
      list: () => {
        this.listings += 1;
        return Promise.resolve(this.listed);
      },
      readCounters: () =>
        `Tcp: ActiveOpens PassiveOpens CurrEstab InSegs\nTcp: ${Object.values(this.counters).join(' ')} 99\nUdp: NoPorts\n`,
      probe: (address, connections) => {
        this.asked.push([address, connections]);
        return Promise.resolve();
      },
      clock: this.clock,
      log: openLog({ name: 'test', destination: { write: (line: string) => this.lines.push(line) } }),
    });
  }
}

spec('stranded TCP connections', (it) => {
  it('are probed once by the node that receives the address, and only for that address', async () => {
    const [recordsOfA, recordsOfB] = FakeOwnershipRecords.pair();
    const a = new Node(recordsOfA, [OF_A], PHONE_AT_A);
    const b = new Node(recordsOfB, [OF_B], '');
    await a.stranded.poll();
    await b.stranded.poll();
    b.here.add(OF_A);
    await b.stranded.poll();
    await b.stranded.poll();
    assert.equal(b.asked, [], 'calls have priority');
    await b.clock.advance(700);
    assert.equal(b.asked, [[OF_A, [{ localPort: 5060, remoteAddress: '10.77.0.105', remotePort: 40_001 }]]]);
    assert.equal(a.asked, []);
  });

  it('are probed even if they were opened in the last second before the move', async () => {
    const [recordsOfA, recordsOfB] = FakeOwnershipRecords.pair();
    const a = new Node(recordsOfA, [OF_A], '');
    const b = new Node(recordsOfB, [OF_B], '');
    await a.stranded.poll();
    await b.stranded.poll();
    a.listed = PHONE_AT_A;
    a.here.delete(OF_A);
    b.here.add(OF_A);
    await b.stranded.poll();
    await a.stranded.poll();
    await b.clock.advance(700);
    assert.is(b.asked[0]?.[1].length, 1);
  });

  it("are listed when the kernel's counters show a change, and otherwise every five seconds", async () => {
    const a = new Node(FakeOwnershipRecords.pair()[0], [OF_A], '');
    const countListings = async (change: Partial<Node['counters']>): Promise<number> => {
      a.counters = { ...a.counters, ...change };
      a.listings = 0;
      await a.clock.advance(1000);
      await a.stranded.poll();
      return a.listings;
    };
    assert.is(await countListings({}), 1);
    assert.is(await countListings({ active: 12, passive: 12 }), 0, 'health probes on loopback');
    assert.is(await countListings({ passive: 13 }), 1, 'a phone has replaced its connection');
    assert.is(await countListings({ established: 3 }), 1, 'a phone has left');
    for (const expected of [0, 0, 0, 0, 1]) assert.is(await countListings({}), expected);
  });

  it("are stamped from this machine's counters", () => {
    assert.match(findConnectionStamp(readFileSync('/proc/self/net/snmp', 'latin1')) ?? '', /^-?\d+,\d+$/);
    assert.is(findConnectionStamp(''), undefined);
  });

  it('are left alone with a logged warning when Redis is unavailable', async () => {
    const [records] = FakeOwnershipRecords.pair();
    const { stranded, here, clock, lines } = new Node(records, [OF_A], PHONE_AT_A);
    await stranded.poll();
    records.setUnavailable(true);
    here.add(OF_B);
    await stranded.poll();
    await clock.advance(0);
    assert.match(lines.pop() ?? '', /detect the failover only when they next send/);
    for (let second = 0; second < 30; second += 1) {
      await clock.advance(1000);
      await stranded.poll();
    }
    assert.is(lines.length, 1);
    assert.match(lines[0] ?? '', /cannot publish the list of phone connections/);
  });
});
