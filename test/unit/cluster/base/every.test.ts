import { FakeClock } from '#cluster/base/clock.js';
import { every } from '#cluster/base/every.js';
import { assert, spec } from '#test/support/spec.js';

spec('every', (it) => {
  for (const [startsNow, forMs, expected] of [
    [false, 260, [100, 250]],
    [true, 260, [0, 150]],
  ] as const)
    it(`pauses after each run, and ends when aborted during a ${startsNow ? 'pause' : 'run'}`, async () => {
      const [clock, stop] = [new FakeClock(), new AbortController()];
      const starts: number[] = [];
      every(100, { clock, signal: stop.signal, startsNow }, () => {
        starts.push(clock.monotonicMs());
        return clock.sleep(50);
      });
      await clock.advance(forMs);
      stop.abort();
      await clock.advance(1000);
      assert.equal([starts, clock.pendingTimers], [expected, 0]);
    });
});
