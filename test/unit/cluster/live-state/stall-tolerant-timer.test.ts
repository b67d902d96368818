import { FakeClock, type Clock } from '#cluster/base/clock.js';
import { scheduleReplyTimeout } from '#cluster/live-state/stall-tolerant-timer.js';
import { assert, spec } from '#test/support/spec.js';

/** A clock whose timers fire late by `lateMs`, as after a pause of the process. */
function stage() {
  const fake = new FakeClock();
  let lateMs = 0;
  const clock: Clock = {
    monotonicMs: () => fake.monotonicMs() + lateMs,
    wallMs: () => fake.wallMs(),
    schedule: (delayMs, action) => fake.schedule(delayMs, action),
    sleep: (delayMs, signal) => fake.sleep(delayMs, signal),
  };
  const fired: number[] = [];
  const timer = scheduleReplyTimeout(clock, 30, () => fired.push(fake.monotonicMs()));
  return {
    fake,
    fired,
    timer,
    pause: (ms: number) => {
      lateMs += ms;
    },
  };
}

spec('reply timeout', (it) => {
  it('fires when it is due', async () => {
    const { fake, fired } = stage();
    await fake.advance(29);
    assert.equal(fired, []);
    await fake.advance(1);
    assert.equal(fired, [30]);
  });

  it('allows extra time for reading replies when it fires late', async () => {
    const { fake, fired, pause } = stage();
    pause(200);
    await fake.advance(30);
    assert.equal(fired, []);
    await fake.advance(10);
    assert.equal(fired, [40]);
  });

  it('can be cancelled during the extra time', async () => {
    const { fake, fired, pause, timer } = stage();
    pause(200);
    await fake.advance(30);
    timer.cancel();
    await fake.advance(100);
    assert.equal(fired, []);
    assert.is(fake.pendingTimers, 0);
  });
});
