import { StallGate } from '#appliance/sip-engine/transport/stall-gate.js';
import { FakeClock, type Clock } from '#cluster/base/clock.js';
import { FixedGate } from '#test/support/fakes/fixed-gate.js';
import { assert, spec, type TestContext } from '#test/support/spec.js';

const [OURS, THEIRS] = ['192.0.2.11', '192.0.2.12'];

/** Simulates a process that can stall: time passes, but no timer fires. */
class Process {
  readonly fake = new FakeClock();
  readonly gate: StallGate;
  lost: () => Promise<ReadonlySet<string>> = () => Promise.resolve(new Set());
  #stalledMs = 0;

  constructor(t: TestContext) {
    const { fake } = this;
    const clock: Clock = {
      monotonicMs: () => fake.monotonicMs() + this.#stalledMs,
      wallMs: () => fake.wallMs() + this.#stalledMs,
      schedule: (delayMs, action) => fake.schedule(delayMs, action),
      sleep: (delayMs, signal) => fake.sleep(delayMs, signal),
    };
    this.gate = new StallGate({ gate: new FixedGate([OURS]), findLost: () => this.lost(), clock });
    t.defer(() => {
      this.gate.stop();
    });
  }

  stall(forMs: number): void {
    this.#stalledMs += forMs;
  }
}

spec('address ownership after a process stall', (it) => {
  it('rechecks ownership after a stall and stops using an address that was lost', async (t) => {
    const process = new Process(t);
    await process.fake.advance(500);
    assert.is(process.gate.doubt(), undefined);
    process.lost = () => Promise.resolve(new Set([OURS]));
    process.stall(61);
    const doubt = process.gate.doubt();
    assert.ok(doubt);
    await doubt;
    assert.is(process.gate.doubt(), undefined);
    assert.equal([process.gate.isOwned(OURS), process.gate.isOwned(THEIRS)], [false, false]);
  });

  it('regains the address when the partner no longer holds it', async (t) => {
    const process = new Process(t);
    process.lost = () => Promise.resolve(new Set([OURS]));
    process.stall(500);
    await process.fake.advance(40);
    assert.is(process.gate.isOwned(OURS), false);
    process.lost = () => Promise.resolve(new Set());
    await process.fake.advance(20);
    assert.is(process.gate.isOwned(OURS), true);
  });

  it('detects the stall by timer when there is no traffic', async (t) => {
    const process = new Process(t);
    process.lost = () => Promise.resolve(new Set([OURS]));
    process.stall(200);
    await process.fake.advance(40);
    assert.is(process.gate.isOwned(OURS), false);
  });

  it('keeps its addresses if the ownership check times out or fails', async (t) => {
    const process = new Process(t);
    for (const answer of [
      () => new Promise<never>(() => undefined),
      () => Promise.reject(new Error('unavailable')),
    ]) {
      process.lost = answer;
      process.stall(500);
      const doubt = process.gate.doubt();
      await process.fake.advance(100);
      await doubt;
      assert.is(process.gate.isOwned(OURS), true);
    }
  });

  it('ignores a pause no longer than three VRRP advertisement intervals', (t) => {
    const process = new Process(t);
    process.stall(60);
    assert.is(process.gate.doubt(), undefined);
  });
});
