import { FakeClock } from '#cluster/base/clock.js';
import { TICK_MS, TimerWheel, type WheelTimer } from '#appliance/sip-engine/transaction/timer-wheel.js';
import { cpuTimeMs } from '#test/support/cpu-time.js';
import { assert, assertRejects, spec } from '#test/support/spec.js';

interface Bench {
  readonly clock: FakeClock;
  readonly wheel: TimerWheel;
  /** The fired timers as `name@ms`, in order. */
  readonly fired: string[];
  readonly set: (delayMs: number, name?: string, action?: () => void) => WheelTimer;
}

function bench(monotonicMs = 0): Bench {
  const clock = new FakeClock({ monotonicMs });
  const wheel = new TimerWheel(clock);
  const fired: string[] = [];
  const set: Bench['set'] = (delayMs, name = 'x', action = () => undefined) =>
    wheel.schedule(
      delayMs,
      {
        onTimer: (firedName) => {
          fired.push(`${firedName}@${String(clock.monotonicMs())}`);
          action();
        },
      },
      name,
    );
  return { clock, wheel, fired, set };
}

spec('timer-wheel', (it) => {
  it('fires exactly on time when the delay is a whole number of ticks', async () => {
    const { clock, fired, set } = bench();
    set(500, 'A');
    set(10, 'B');
    set(32_000, 'C');
    await clock.advance(40_000);
    assert.equal(fired, ['B@10', 'A@500', 'C@32000']);
  });

  it('never fires early, and is at most one tick late, or ten for a long timer', async (t) => {
    const { clock, wheel } = bench(123.456);
    /** Lateness as a fraction of the allowed maximum. */
    const late: number[] = [];
    for (let round = 0; round < 2000; round += 1) {
      const delayMs = t.rng.fraction() * (round % 10 === 0 ? 200_000 : 3000);
      const dueMs = clock.monotonicMs() + delayMs;
      const allowedMs = delayMs < 5000 ? TICK_MS : 10 * TICK_MS;
      wheel.schedule(delayMs, { onTimer: () => late.push((clock.monotonicMs() - dueMs) / allowedMs) });
      if (round % 4 === 0) await clock.advance(t.rng.fraction() * 50);
    }
    await clock.advance(250_000);
    assert.is(late.length, 2000);
    assert.ok(Math.min(...late) >= -1e-5, `early: ${String(Math.min(...late))}`);
    assert.ok(Math.max(...late) <= 1 + 1e-5, `late: ${String(Math.max(...late))}`);
    assert.is(wheel.size, 0);
    assert.is(clock.pendingTimers, 0);
  });

  it('coalesces long timers', async () => {
    const { clock, fired, set } = bench();
    set(32_000, 'a');
    await clock.advance(20);
    set(32_000, 'b');
    await clock.advance(60);
    set(32_000, 'c');
    await clock.advance(32_000);
    assert.equal(fired, ['a@32000']);
    await clock.advance(20);
    assert.equal(fired, ['a@32000', 'b@32100', 'c@32100']);
  });

  it('fires the timers of one tick in scheduling order', async () => {
    const { clock, fired, set } = bench();
    for (const name of ['a', 'b', 'c']) set(20, name);
    set(15, 'd');
    await clock.advance(20);
    assert.equal(fired, ['a@20', 'b@20', 'c@20', 'd@20']);
  });

  it('uses one clock timer, and none when nothing is pending', async () => {
    const { clock, set } = bench();
    assert.is(clock.pendingTimers, 0);
    const timers = [700, 300, 90_000, 500].map((delayMs) => set(delayMs));
    assert.is(clock.pendingTimers, 1);
    for (const timer of timers) timer.cancel();
    assert.is(clock.pendingTimers, 0);
    set(20);
    await clock.advance(20);
    assert.is(clock.pendingTimers, 0);
  });

  it('wakes only when a timer is due, even many revolutions ahead', async () => {
    const { clock, fired, set } = bench();
    let wakes = 0;
    const schedule = clock.schedule.bind(clock);
    clock.schedule = (delayMs, action) => {
      wakes += 1;
      return schedule(delayMs, action);
    };
    set(3_600_000, 'far');
    set(3_600_000 + 41_000, 'farther');
    await clock.advance(4_000_000);
    assert.equal(fired, ['far@3600000', 'farther@3641000']);
    assert.is(wakes, 2);
  });

  it('skips a timer in the same slot that belongs to a later revolution', async () => {
    const { clock, fired, set } = bench();
    // Five revolutions, so that the delay also falls on the coarser ticks of long timers.
    const turnsMs = 5 * 4096 * TICK_MS;
    set(100 + turnsMs, 'later turn');
    set(100, 'this turn');
    set(100 + 2 * turnsMs, 'even later');
    await clock.advance(turnsMs);
    assert.equal(fired, ['this turn@100']);
    await clock.advance(2 * turnsMs);
    assert.equal(fired.slice(1), [
      `later turn@${String(100 + turnsMs)}`,
      `even later@${String(100 + 2 * turnsMs)}`,
    ]);
  });

  it('does not fire a cancelled timer and ignores a repeated or late cancel', async () => {
    const { clock, wheel, fired, set } = bench();
    const timers = ['a', 'b', 'c'].map((name) => set(100, name));
    timers[1]!.cancel();
    timers[1]!.cancel();
    assert.is(wheel.size, 2);
    await clock.advance(100);
    timers[0]!.cancel();
    assert.is(wheel.size, 0);
    assert.equal(fired, ['a@100', 'c@100']);
  });

  it('does not fire a timer cancelled by another action in the same tick', async () => {
    const { clock, fired, set } = bench();
    const victims: WheelTimer[] = [];
    set(100, 'killer', () => victims.forEach((victim) => victim.cancel()));
    victims.push(set(100, 'victim'), set(110, 'later victim'));
    set(100, 'bystander');
    await clock.advance(200);
    assert.equal(fired, ['killer@100', 'bystander@100']);
  });

  it('fires a timer set by an action on the next tick at the earliest', async () => {
    const { clock, fired, set } = bench();
    const again = (): void => {
      if (fired.length < 3) set(0, 'again', again);
    };
    set(10, 'first', again);
    await clock.advance(100);
    assert.equal(fired, ['first@10', 'again@20', 'again@30']);
  });

  it('reports the remaining time', async () => {
    const { clock, set } = bench();
    const timer = set(32_000);
    assert.is(timer.remainingMs(), 32_000);
    await clock.advance(12_345);
    assert.is(timer.remainingMs(), 19_655);
    await clock.advance(20_000);
    assert.is(timer.remainingMs(), undefined);
    const cancelled = set(10);
    cancelled.cancel();
    assert.is(cancelled.remainingMs(), undefined);
  });

  it('fires overdue timers in order after the clock jumps ahead', async () => {
    const { clock, wheel, fired, set } = bench();
    const turnMs = 4096 * TICK_MS;
    set(100, 'opener', () => {
      // Simulate a stalled process: the clock has jumped by the time the wheel looks for the next timer.
      clock.monotonicMs = () => 500_000;
    });
    set(200 + turnMs, 'd');
    set(200, 'b');
    set(300, 'c', () => set(0, 'set meanwhile'));
    set(150, 'a');
    set(400_000, 'e');
    set(600_000, 'not due');
    await clock.advance(150);
    assert.equal(fired, [
      'opener@100',
      ...['a', 'b', 'c', 'd', 'e', 'set meanwhile'].map((name) => `${name}@500000`),
    ]);
    assert.is(wheel.size, 1);
  });

  it("rethrows an action's error without losing other timers", async () => {
    const { clock, wheel, fired, set } = bench();
    set(100, 'bad', () => {
      throw new Error('broken');
    });
    set(100, 'good');
    set(200, 'later');
    await assertRejects(clock.advance(100), /broken/);
    assert.equal(fired, ['bad@100', 'good@100']);
    assert.is(wheel.size, 1);
    await clock.advance(100);
    assert.is(fired.at(-1), 'later@200');
  });

  it('combines several errors in an AggregateError', async () => {
    const { clock, set } = bench();
    for (const name of ['one', 'two']) {
      set(100, name, () => {
        throw new Error(name);
      });
    }
    await assertRejects(clock.advance(100), (error) => (error as AggregateError).errors.length === 2);
  });

  it('handles fractional milliseconds', async () => {
    const { clock, fired, set } = bench(0.1);
    await clock.advance(0.7);
    set(9.3, 'odd');
    await clock.advance(20);
    assert.is(fired.length, 1);
  });

  it('rejects a NaN or infinite delay', () => {
    const { set } = bench();
    assert.throws(() => set(Number.NaN), RangeError);
    assert.throws(() => set(Infinity), RangeError);
  });

  it('schedules and cancels 100,000 timers quickly', () => {
    const { wheel } = bench();
    const target = { onTimer: () => undefined };
    const startedMs = cpuTimeMs();
    const timers = Array.from({ length: 100_000 }, (_, index) => wheel.schedule(index % 32_000, target));
    for (const timer of timers) timer.cancel();
    assert.is(wheel.size, 0);
    assert.ok(cpuTimeMs() - startedMs < 2000);
  });
});
