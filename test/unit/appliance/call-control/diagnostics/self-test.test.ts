import { SelfTest } from '#appliance/call-control/diagnostics/self-test.js';
import { FakeClock } from '#cluster/base/clock.js';
import { openLog } from '#cluster/base/log.js';
import { FakeTones } from '#test/support/fakes/fake-tones.js';
import { assert, spec } from '#test/support/spec.js';

const STARTED = 'call control has just started';

class Bench {
  readonly clock = new FakeClock();
  /** The results published to live state, in order. */
  readonly reported: unknown[] = [];
  readonly logged: string[] = [];
  readonly tones = new FakeTones();
  isEngineConnected = true;
  hasReplicas = true;
  isRelayThere = true;
  readonly test: SelfTest;

  constructor() {
    this.tones.setAudible(true);
    this.test = new SelfTest({
      node: 'a',
      clock: this.clock,
      log: openLog({ name: 'test', destination: { write: (line) => this.logged.push(line) } }),
      isEngineConnected: () => this.isEngineConnected,
      hasReplicas: () => this.hasReplicas,
      media: {
        offerInside: () =>
          this.isRelayThere ? Promise.resolve('offer') : Promise.reject(new Error('no relay')),
        joinTo: () => Promise.resolve('answer'),
        close: () => Promise.resolve({}),
      },
      openParty: () => this.tones.open(),
      newMediaCallId: () => 'm',
      liveRecords: {
        put: (_kind, _id, record) => {
          this.reported.push((record as { why: unknown }).why);
        },
      },
    });
  }
}

spec('self-test', (it) => {
  it("waits until rtpengine has replicas of the partner's calls", async () => {
    const bench = new Bench();
    bench.hasReplicas = false;
    void bench.test.start();
    await bench.clock.advance(10_000);
    assert.match(String(bench.reported.at(-1)), /has not replicated the calls of the partner/);
    bench.hasReplicas = true;
    await bench.clock.advance(2000);
    assert.is(bench.reported.at(-1), null);
  });

  it('does not warn about a partner that starts a few seconds later, and warns once about one that stays behind', async () => {
    const [late, behind] = [new Bench(), new Bench()];
    for (const bench of [late, behind]) {
      bench.hasReplicas = false;
      void bench.test.start();
      await bench.clock.advance(9000);
      assert.match(String(bench.reported.at(-1)), /has not replicated the calls of the partner/);
    }
    late.hasReplicas = true;
    for (const bench of [late, behind]) await bench.clock.advance(30_000);
    const levelsOf = ({ logged }: Bench): unknown =>
      logged.map((line) => (JSON.parse(line) as { level: string }).level);
    assert.equal([late, behind].map(levelsOf), [['info'], ['info', 'warn']]);
  });

  it('passes when both endpoints hear each other, and repeats periodically', async () => {
    const bench = new Bench();
    void bench.test.start();
    await bench.clock.advance(59_000);
    assert.equal(bench.reported, [STARTED, null]);
    bench.tones.setAudible(false);
    await bench.clock.advance(10_000);
    assert.match(String(bench.reported.at(-1)), /has no audio/);
    assert.match(bench.logged.join(), /has no audio/);
    bench.tones.setAudible(true);
    await bench.clock.advance(10_000);
    assert.is(bench.reported.at(-1), null);
    assert.is(bench.tones.openCount, 0);
  });

  it('reports each fault and retries until it passes', async () => {
    const bench = new Bench();
    bench.isEngineConnected = false;
    bench.isRelayThere = false;
    bench.tones.setAudible(false);
    void bench.test.start();
    await bench.clock.advance(3500);
    bench.isEngineConnected = true;
    await bench.clock.advance(3000);
    bench.isRelayThere = true;
    await bench.clock.advance(6000);
    bench.tones.setAudible(true);
    await bench.clock.advance(6000);
    assert.equal(bench.reported, [
      STARTED,
      'call control is not connected to the SIP engine',
      'the media relay cannot set up a call: no relay',
      'a test call through the media relay has no audio',
      null,
    ]);
    assert.is(bench.tones.openCount, 0);
  });

  it('publishes nothing after it is stopped', async () => {
    const bench = new Bench();
    bench.tones.setAudible(false);
    void bench.test.start();
    bench.test.stop();
    await bench.clock.advance(10_000);
    assert.equal(bench.reported, [STARTED]);
  });
});
