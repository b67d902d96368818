import { FakeClock } from '#cluster/base/clock.js';
import { every } from '#cluster/base/every.js';
import { assert, spec } from '#test/support/spec.js';

spec('every', (it) => {
  for (const [startsNow, forMs, expected] of [
    [false, 260, [100, 240]],
    [true, 260, [0, 140]],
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

  it('brings loops that started apart together, without lengthening a pause', async () => {
    const clock = new FakeClock();
    const loops = [250, 1000, 2000].map((intervalMs) => ({ intervalMs, starts: [] as number[] }));
    for (const { intervalMs, starts } of loops) {
      await clock.advance(317);
      every(intervalMs, { clock }, () => starts.push(clock.monotonicMs()));
    }
    await clock.advance(25_000);
    for (const { intervalMs, starts } of loops) {
      assert.ok(starts.includes(loops[2]?.starts.at(-1) ?? NaN));
      const pauses = starts.slice(1).map((startMs, index) => startMs - (starts[index] ?? NaN));
      assert.ok(pauses.every((pauseMs) => pauseMs <= intervalMs && pauseMs >= 0.9 * intervalMs));
    }
  });
});
