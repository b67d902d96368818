import { SelfTest } from '../../../../../appliance/call-control/diagnostics/self-test.js';
import type { TonePartyPort } from '../../../../../appliance/call-control/diagnostics/test-calls.js';
import { FakeClock } from '../../../../../cluster/base/clock.js';
import { openLog } from '../../../../../cluster/base/log.js';
import { assert, spec } from '../../../../support/spec.js';

const STARTED = 'its call control has just started';

class Bench {
  readonly clock = new FakeClock();
  /** What the partner reads of it, in order. */
  readonly told: unknown[] = [];
  readonly logged: string[] = [];
  readonly open = new Set<TonePartyPort>();
  isEngineThere = true;
  hasCopies = true;
  isRelayThere = true;
  isHeard = true;
  readonly test: SelfTest;

  constructor() {
    this.test = new SelfTest({
      node: 'a',
      clock: this.clock,
      log: openLog({ name: 'test', destination: { write: (line) => this.logged.push(line) } }),
      isEngineThere: () => this.isEngineThere,
      hasCopies: () => this.hasCopies,
      media: {
        offerInside: () =>
          this.isRelayThere ? Promise.resolve('offer') : Promise.reject(new Error('no relay')),
        joinTo: () => Promise.resolve('answer'),
        close: () => Promise.resolve({}),
      },
      openParty: () => {
        const party: TonePartyPort = {
          sdp: 'tone',
          speakTo: () => undefined,
          hears: () => this.isHeard,
          close: () => this.open.delete(party),
        };
        this.open.add(party);
        return Promise.resolve(party);
      },
      newMediaCallId: () => 'm',
      facts: {
        put: (_kind, _id, fact) => {
          this.told.push((fact as { why: unknown }).why);
        },
      },
    });
  }
}

spec('the call of a node to itself', (it) => {
  it('waits until the relay has been told of the calls of the partner', async () => {
    const bench = new Bench();
    bench.hasCopies = false;
    void bench.test.start();
    await bench.clock.advance(10_000);
    assert.match(String(bench.told.at(-1)), /does not know the calls of the partner/);
    bench.hasCopies = true;
    await bench.clock.advance(2000);
    assert.is(bench.told.at(-1), null);
  });

  it('warns nobody of a partner that starts some seconds later, and once of one that stays behind', async () => {
    const [late, behind] = [new Bench(), new Bench()];
    for (const bench of [late, behind]) {
      bench.hasCopies = false;
      void bench.test.start();
      await bench.clock.advance(9000);
      assert.match(String(bench.told.at(-1)), /does not know the calls of the partner/);
    }
    late.hasCopies = true;
    for (const bench of [late, behind]) await bench.clock.advance(30_000);
    const levelsOf = ({ logged }: Bench): unknown =>
      logged.map((line) => (JSON.parse(line) as { level: string }).level);
    assert.equal([late, behind].map(levelsOf), [['info'], ['info', 'warn']]);
  });

  it('passes when both parties hear each other, and is made again', async () => {
    const bench = new Bench();
    void bench.test.start();
    await bench.clock.advance(59_000);
    assert.equal(bench.told, [STARTED, null]);
    bench.isHeard = false;
    await bench.clock.advance(10_000);
    assert.match(String(bench.told.at(-1)), /silent/);
    assert.match(bench.logged.join(), /silent/);
    bench.isHeard = true;
    await bench.clock.advance(10_000);
    assert.is(bench.told.at(-1), null);
    assert.is(bench.open.size, 0);
  });

  it('says what is missing, and is made again until nothing is', async () => {
    const bench = new Bench();
    bench.isEngineThere = false;
    bench.isRelayThere = false;
    bench.isHeard = false;
    void bench.test.start();
    await bench.clock.advance(3500);
    bench.isEngineThere = true;
    await bench.clock.advance(3000);
    bench.isRelayThere = true;
    await bench.clock.advance(6000);
    bench.isHeard = true;
    await bench.clock.advance(6000);
    assert.equal(bench.told, [
      STARTED,
      'call control has no SIP engine',
      'its media relay takes no call: no relay',
      'a call through its media relay is silent',
      null,
    ]);
    assert.is(bench.open.size, 0);
  });

  it('ends with its process', async () => {
    const bench = new Bench();
    bench.isHeard = false;
    void bench.test.start();
    bench.test.stop();
    await bench.clock.advance(10_000);
    assert.equal(bench.told, [STARTED]);
  });
});
