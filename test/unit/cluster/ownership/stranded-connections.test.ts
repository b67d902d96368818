import { FakeClock } from '../../../../cluster/base/clock.js';
import { openLog } from '../../../../cluster/base/log.js';
import type { OpenConnection } from '../../../../cluster/ownership/open-connections.js';
import { StrandedConnections } from '../../../../cluster/ownership/stranded-connections.js';
import { FakeOwnershipFacts } from '../../../support/fakes/fake-ownership-facts.js';
import { assert, spec } from '../../../support/spec.js';

const [OF_A, OF_B] = ['10.77.0.11', '10.77.0.12'];
const PHONE_AT_A = '   1: 0B004D0A:13C4 69004D0A:9C41 01 00000000:00000000';

class Node {
  readonly clock = new FakeClock();
  readonly lines: string[] = [];
  readonly asked: (readonly [string, readonly OpenConnection[]])[] = [];
  readonly here: Set<string>;
  readonly stranded: StrandedConnections;
  /** By the kernel. */
  listed: string;

  constructor(facts: FakeOwnershipFacts, here: readonly string[], listed: string) {
    this.here = new Set(here);
    this.listed = listed;
    this.stranded = new StrandedConnections({
      addresses: [OF_A, OF_B],
      isHere: (address) => this.here.has(address),
      facts,
      list: () => Promise.resolve(this.listed),
      probe: (address, connections) => {
        this.asked.push([address, connections]);
        return Promise.resolve();
      },
      clock: this.clock,
      log: openLog({ name: 'test', destination: { write: (line: string) => this.lines.push(line) } }),
    });
  }
}

spec('phones whose node is gone', (it) => {
  it('are asked once by the node that gets the address, and not about an address that it had', async () => {
    const [factsOfA, factsOfB] = FakeOwnershipFacts.pair();
    const a = new Node(factsOfA, [OF_A], PHONE_AT_A);
    const b = new Node(factsOfB, [OF_B], '');
    await a.stranded.look();
    await b.stranded.look();
    b.here.add(OF_A);
    await b.stranded.look();
    await b.stranded.look();
    assert.equal(b.asked, [], 'callers come first');
    await b.clock.advance(700);
    assert.equal(b.asked, [[OF_A, [{ localPort: 5060, remoteAddress: '10.77.0.105', remotePort: 40_001 }]]]);
    assert.equal(a.asked, []);
  });

  it('are asked also when they had connected in the last second before the address left', async () => {
    const [factsOfA, factsOfB] = FakeOwnershipFacts.pair();
    const a = new Node(factsOfA, [OF_A], '');
    const b = new Node(factsOfB, [OF_B], '');
    await a.stranded.look();
    await b.stranded.look();
    a.listed = PHONE_AT_A;
    a.here.delete(OF_A);
    b.here.add(OF_A);
    await b.stranded.look();
    await a.stranded.look();
    await b.clock.advance(700);
    assert.is(b.asked[0]?.[1].length, 1);
  });

  it('find out by themselves when live state is away or nothing can be sent, and the log says so', async () => {
    const [facts] = FakeOwnershipFacts.pair();
    const { stranded, here, clock, lines } = new Node(facts, [OF_A], PHONE_AT_A);
    await stranded.look();
    facts.setAway(true);
    here.add(OF_B);
    await stranded.look();
    await clock.advance(0);
    assert.match(lines.pop() ?? '', /detect the failover only when they next send/);
    for (let second = 0; second < 30; second += 1) {
      await clock.advance(1000);
      await stranded.look();
    }
    assert.is(lines.length, 1);
    assert.match(lines[0] ?? '', /cannot publish the list of phone connections/);
  });
});
