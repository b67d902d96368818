import { FixedGate } from '../../../../../appliance/sip-engine/transport/default-gate.js';
import { StandstillGate } from '../../../../../appliance/sip-engine/transport/stall-gate.js';
import { FakeClock, type Clock } from '../../../../../cluster/base/clock.js';
import { assert, spec, type TestContext } from '../../../../support/spec.js';

const [OURS, THEIRS] = ['192.0.2.11', '192.0.2.12'];

/** A process that can stand still: time passes, and no timer fires. */
class Process {
  readonly fake = new FakeClock();
  readonly gate: StandstillGate;
  lost: () => Promise<ReadonlySet<string>> = () => Promise.resolve(new Set());
  #stillMs = 0;

  constructor(t: TestContext) {
    const { fake } = this;
    const clock: Clock = {
      monotonicMs: () => fake.monotonicMs() + this.#stillMs,
      wallMs: () => fake.wallMs() + this.#stillMs,
      schedule: (delayMs, action) => fake.schedule(delayMs, action),
      sleep: (delayMs, signal) => fake.sleep(delayMs, signal),
    };
    this.gate = new StandstillGate({ gate: new FixedGate([OURS]), findLost: () => this.lost(), clock });
    t.defer(() => {
      this.gate.stop();
    });
  }

  standStill(forMs: number): void {
    this.#stillMs += forMs;
  }
}

spec('who has stood still', (it) => {
  it('looks who has the addresses before he speaks for one, and says nothing for one that is lost', async (t) => {
    const process = new Process(t);
    await process.fake.advance(500);
    assert.is(process.gate.doubt(), undefined);
    process.lost = () => Promise.resolve(new Set([OURS]));
    process.standStill(61);
    const doubt = process.gate.doubt();
    assert.ok(doubt);
    await doubt;
    assert.is(process.gate.doubt(), undefined);
    assert.equal([process.gate.isOwned(OURS), process.gate.isOwned(THEIRS)], [false, false]);
  });

  it('has it back when the partner does not hold it any more', async (t) => {
    const process = new Process(t);
    process.lost = () => Promise.resolve(new Set([OURS]));
    process.standStill(500);
    await process.gate.doubt();
    process.lost = () => Promise.resolve(new Set());
    await process.fake.advance(20);
    assert.is(process.gate.isOwned(OURS), true);
  });

  it('notices it by a timer when nobody speaks', async (t) => {
    const process = new Process(t);
    process.lost = () => Promise.resolve(new Set([OURS]));
    process.standStill(200);
    await process.fake.advance(20);
    assert.is(process.gate.isOwned(OURS), false);
  });

  it('goes on with what he had when nobody can tell him', async (t) => {
    const process = new Process(t);
    for (const answer of [
      () => new Promise<never>(() => undefined),
      () => Promise.reject(new Error('away')),
    ]) {
      process.lost = answer;
      process.standStill(500);
      const doubt = process.gate.doubt();
      await process.fake.advance(100);
      await doubt;
      assert.is(process.gate.isOwned(OURS), true);
    }
  });

  it('a pause below three lost adverts is none', (t) => {
    const process = new Process(t);
    process.standStill(60);
    assert.is(process.gate.doubt(), undefined);
  });
});
