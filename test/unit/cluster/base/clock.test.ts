import { MessageChannel } from 'node:worker_threads';
import { FakeClock, RealClock } from '#cluster/base/clock.js';
import { assert, assertRejects, spec } from '#test/support/spec.js';

const DAY_MS = 24 * 3600 * 1000;
const SET_TIMEOUT_MAX_MS = 2 ** 31 - 1;

/**
 * Stubs the platform's timers and monotonic time, so that days pass instantly. setImmediate runs at once, as if no I/O
 * were pending.
 */
function holdPlatformTime(t: { defer(cleanUp: () => unknown): void }) {
  const armed: { delayMs: number; fire: () => void }[] = [];
  const { setTimeout: realSetTimeout, setImmediate: realSetImmediate } = globalThis;
  const realNow = performance.now.bind(performance);
  const held = { nowMs: 0, armed };
  globalThis.setTimeout = ((fire: () => void, delayMs: number) => {
    armed.push({ delayMs, fire });
    return armed.length;
  }) as unknown as typeof setTimeout;
  globalThis.setImmediate = ((action: () => void) => {
    action();
  }) as unknown as typeof setImmediate;
  performance.now = () => held.nowMs;
  t.defer(() => {
    globalThis.setTimeout = realSetTimeout;
    globalThis.setImmediate = realSetImmediate;
    performance.now = realNow;
  });
  return held;
}

spec('FakeClock', (it) => {
  it('starts at the times it is given', () => {
    const clock = new FakeClock({ monotonicMs: 5, wallMs: 1000 });
    assert.equal([clock.monotonicMs(), clock.wallMs()], [5, 1000]);
  });

  it('fires timers by due time, then in scheduling order', async (t) => {
    const clock = new FakeClock();
    const planned = Array.from({ length: 2000 }, (_, order) => ({ dueMs: t.rng.integer(0, 300), order }));
    const fired: typeof planned = [];
    for (const timer of planned) {
      clock.schedule(timer.dueMs, () => {
        assert.is(clock.monotonicMs(), timer.dueMs);
        fired.push(timer);
      });
    }
    await clock.advance(300);
    assert.equal(
      fired,
      [...planned].sort((a, b) => a.dueMs - b.dueMs || a.order - b.order),
    );
    assert.is(clock.pendingTimers, 0);
  });

  it('fires timers scheduled during an advance if they fall within the span', async () => {
    const clock = new FakeClock();
    const firedAt: number[] = [];
    const again = (): void => {
      firedAt.push(clock.monotonicMs());
      clock.schedule(30, again);
    };
    clock.schedule(30, again);
    await clock.advance(100);
    assert.equal(firedAt, [30, 60, 90]);
    assert.is(clock.monotonicMs(), 100);
    assert.is(clock.pendingTimers, 1);
  });

  it('lets promise continuations run between two timers', async () => {
    const clock = new FakeClock();
    const events: string[] = [];
    const sleeper = async (): Promise<void> => {
      await clock.sleep(10);
      for (let depth = 0; depth < 20; depth += 1) await Promise.resolve();
      events.push('continued');
    };
    void sleeper();
    clock.schedule(11, () => events.push('second timer'));
    await clock.advance(20);
    assert.equal(events, ['continued', 'second timer']);
  });

  it('runs continuations before the first timer, so that they can cancel it', async () => {
    const clock = new FakeClock();
    let isFired = false;
    const timer = clock.schedule(0, () => {
      isFired = true;
    });
    void Promise.resolve().then(() => {
      timer.cancel();
    });
    await clock.advance(0);
    assert.not(isFired);
  });

  it('does not fire timers that are due later or cancelled', async () => {
    const clock = new FakeClock();
    const fired: string[] = [];
    const cancelled = clock.schedule(5, () => fired.push('cancelled'));
    clock.schedule(10.5, () => fired.push('later'));
    clock.schedule(Infinity, () => fired.push('never'));
    cancelled.cancel();
    cancelled.cancel();
    await clock.advance(10);
    assert.equal(fired, []);
    assert.is(clock.pendingTimers, 2);
  });

  it('moves only the wall clock when it jumps', async () => {
    const clock = new FakeClock({ monotonicMs: 0, wallMs: 50_000 });
    let firedAtMs = -1;
    clock.schedule(1000, () => {
      firedAtMs = clock.monotonicMs();
    });
    clock.jumpWall(-10_000);
    await clock.advance(999);
    assert.is(firedAtMs, -1);
    clock.jumpWall(3600_000);
    await clock.advance(1);
    assert.is(firedAtMs, 1000);
    assert.is(clock.wallMs(), 50_000 - 10_000 + 3600_000 + 1000);
  });

  it("rethrows an action's error and keeps the later timers", async () => {
    const clock = new FakeClock();
    const broken = new Error('broken action');
    let isLaterFired = false;
    clock.schedule(5, () => {
      throw broken;
    });
    clock.schedule(6, () => {
      isLaterFired = true;
    });
    assert.is(await assertRejects(clock.advance(10)), broken);
    assert.is(clock.monotonicMs(), 5);
    await clock.advance(1);
    assert.ok(isLaterFired);
  });

  it('rejects a negative span and a concurrent advance', async () => {
    const clock = new FakeClock();
    assert.instance(await assertRejects(clock.advance(-1)), RangeError);
    assert.instance(await assertRejects(clock.advance(NaN)), RangeError);
    const first = clock.advance(1);
    assert.match(String(await assertRejects(clock.advance(1))), 'already advancing');
    await first;
    assert.is(clock.monotonicMs(), 1);
  });

  it("rejects an aborted sleep with the signal's reason and leaves no timer", async () => {
    const clock = new FakeClock();
    const aborting = new AbortController();
    const reason = new Error('shutting down');
    const sleeping = assertRejects(clock.sleep(1000, aborting.signal));
    aborting.abort(reason);
    assert.is(await sleeping, reason);
    assert.is(await assertRejects(clock.sleep(1000, aborting.signal)), reason);
    assert.is(clock.pendingTimers, 0);
  });
});

spec('RealClock', (it) => {
  it('keeps monotonic time steady when the wall clock steps', (t) => {
    const clock = new RealClock();
    const realNow = Date.now;
    t.defer(() => {
      Date.now = realNow;
    });
    const before = clock.monotonicMs();
    Date.now = () => realNow() - 3600_000;
    const after = clock.monotonicMs();
    assert.ok(after >= before && after - before < 60_000);
    assert.ok(Math.abs(clock.wallMs() - (realNow() - 3600_000)) < 60_000);
  });

  it('never fires before the delay has passed', async () => {
    const clock = new RealClock();
    const overdueMs = await Promise.all(
      Array.from({ length: 40 }, async (_, index) => {
        const dueMs = clock.monotonicMs() + index / 4;
        await clock.sleep(index / 4);
        return clock.monotonicMs() - dueMs;
      }),
    );
    assert.ok(Math.min(...overdueMs) >= 0, `early by ${String(-Math.min(...overdueMs))} ms`);
  });

  it('waits again when the platform fires a fraction of a millisecond early', (t) => {
    const held = holdPlatformTime(t);
    let isFired = false;
    new RealClock().schedule(10, () => {
      isFired = true;
    });
    held.nowMs = 9.7;
    held.armed[0]?.fire();
    assert.not(isFired);
    held.nowMs = 10.8;
    held.armed[1]?.fire();
    assert.ok(isFired);
  });

  it('supports a delay beyond the setTimeout limit', (t) => {
    const held = holdPlatformTime(t);
    let firedMs = -1;
    new RealClock().schedule(60 * DAY_MS, () => {
      firedMs = held.nowMs;
    });
    for (let next = held.armed.shift(); next !== undefined; next = held.armed.shift()) {
      assert.ok(next.delayMs <= SET_TIMEOUT_MAX_MS, `${String(next.delayMs)} ms would fire at once`);
      held.nowMs += next.delayMs;
      next.fire();
    }
    // Long timers get 1 ms of slack.
    assert.is(firedMs, 60 * DAY_MS + 1);
  });

  it("propagates an action's exception to the platform", (t) => {
    const held = holdPlatformTime(t);
    new RealClock().schedule(0, () => {
      throw new Error('broken action');
    });
    assert.throws(() => held.armed[0]?.fire(), /broken action/);
  });

  it('reads input that arrived during a long event loop turn before firing a timer', async (t) => {
    const clock = new RealClock();
    const { port1, port2 } = new MessageChannel();
    t.defer(() => {
      port1.close();
    });
    const events: string[] = [];
    port2.on('message', () => events.push('answer'));
    await new Promise<void>((resolve) => {
      setImmediate(() => {
        clock.schedule(5, () => {
          events.push('time is up');
          resolve();
        });
        port1.postMessage('answer');
        const endMs = performance.now() + 10;
        while (performance.now() < endMs);
      });
    });
    assert.equal(events, ['answer', 'time is up']);
  });

  it('does not fire a cancelled timer', async () => {
    const clock = new RealClock();
    let isFired = false;
    const timer = clock.schedule(1, () => {
      isFired = true;
    });
    timer.cancel();
    await clock.sleep(3);
    assert.not(isFired);
  });

  it('rejects a NaN delay', () => {
    assert.throws(() => new RealClock().schedule(NaN, () => undefined), RangeError);
  });
});
