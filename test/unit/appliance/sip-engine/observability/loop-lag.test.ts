import {
  LoopLag,
  nextOverload,
  type LoopLagOptions,
  type Overload,
} from '#appliance/sip-engine/observability/loop-lag.js';
import { FakeClock, type Clock, type Timer } from '#cluster/base/clock.js';
import { assert, spec } from '#test/support/spec.js';

/** A clock whose timers fire late, as on a busy event loop. */
class LateClock implements Clock {
  readonly inner = new FakeClock();
  lateMs = 0;

  monotonicMs(): number {
    return this.inner.monotonicMs();
  }
  wallMs(): number {
    return this.inner.wallMs();
  }
  schedule(delayMs: number, action: () => void): Timer {
    return this.inner.schedule(delayMs + this.lateMs, action);
  }
  sleep(delayMs: number): Promise<void> {
    return this.inner.sleep(delayMs);
  }
}

function bench(options: Partial<LoopLagOptions> = {}) {
  const clock = new LateClock();
  const lag = new LoopLag({
    clock,
    ...options,
  });
  lag.start();
  /** Advances through `count` samples. The pending timer is already set, so `lateMs` applies from the next one. */
  const samples = async (count: number, lateMs: number): Promise<void> => {
    for (let sample = 0; sample < count; sample += 1) {
      clock.lateMs = lateMs;
      await clock.inner.advance(100 + lateMs);
    }
  };
  return { clock, lag, samples };
}

const LIMITS = { enterMs: 50, leaveMs: 20, badSamples: 3, goodSamples: 4 };

function decide(lags: readonly number[]): string {
  let now: Overload = { isOverloaded: false, against: 0 };
  return lags
    .map((lagMs) => {
      now = nextOverload(now, lagMs, LIMITS);
      return now.isOverloaded ? 'X' : '.';
    })
    .join('');
}

spec('loop-lag', (it) => {
  it('enters overload after consecutive bad samples and leaves it after consecutive good ones', () => {
    assert.is(decide([50, 50, 50, 50, 0, 0, 0, 0, 0]), '..XXXXX..');
  });

  it('ignores a single long pause and a single good sample', () => {
    assert.is(decide([5000, 0, 60, 60, 0, 60, 60, 49, 60]), '.........');
    assert.is(decide([60, 60, 60, 0, 0, 0, 60, 20, 20, 20, 21]), '..XXXXXXXXX');
  });

  it('keeps its state between the two thresholds', () => {
    assert.is(decide([30, 30, 30, 30, 60, 60, 60, 30, 30, 30, 30, 30]), '......XXXXXX');
  });

  it('reports no lag on an idle loop', async () => {
    const { lag, samples } = bench();
    await samples(50, 0);
    assert.equal(lag.read(), { p50: 0, p99: 0, max: 0 });
    assert.not.ok(lag.isOverloaded);
  });

  it('reports the lag since the last read', async () => {
    const seen: number[] = [];
    const { lag, samples } = bench({ onSample: (lagMs) => seen.push(lagMs) });
    await samples(99, 4);
    await samples(1, 250);
    await samples(1, 0);
    assert.is(seen.length, 101);
    assert.equal(lag.read(), { p50: 4, p99: 4, max: 250 });
    assert.equal(lag.read(), { p50: 0, p99: 0, max: 0 });
  });

  it('is overloaded while the timers are late', async () => {
    const { lag, samples } = bench();
    await samples(20, 80);
    assert.ok(lag.isOverloaded);
    await samples(40, 0);
    assert.not.ok(lag.isOverloaded);
  });

  it('keeps a bounded number of samples between reads', async () => {
    const { lag, samples } = bench();
    await samples(1, 900);
    await samples(1100, 1);
    assert.equal(lag.read(), { p50: 1, p99: 1, max: 900 });
  });

  it('has idempotent start and stop', async () => {
    const { clock, lag, samples } = bench();
    lag.start();
    assert.is(clock.inner.pendingTimers, 1);
    await samples(10, 80);
    lag.stop();
    lag.stop();
    assert.is(clock.inner.pendingTimers, 0);
    assert.not.ok(lag.isOverloaded);
  });

  it('rejects thresholds without hysteresis', () => {
    const limits = { ...LIMITS, leaveMs: 50 };
    assert.throws(() => new LoopLag({ clock: new FakeClock(), limits }), RangeError);
  });
});
