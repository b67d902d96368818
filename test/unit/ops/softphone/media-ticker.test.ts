import { FakeClock } from '#cluster/base/clock.js';
import { MediaTicker } from '#ops/softphone/media-ticker.js';
import { RecentMap } from '#ops/softphone/recent-map.js';
import { assert, spec } from '#test/support/spec.js';

/** A clock that can simulate a stall, which makes its timers late as in a busy process. */
class StoppedClock extends FakeClock {
  stoppedMs = 0;
  override monotonicMs(): number {
    return super.monotonicMs() + this.stoppedMs;
  }
}

class Counter {
  ticks = 0;
  tick(): void {
    this.ticks += 1;
  }
}

spec('media ticker', (it) => {
  it('ticks all streams 50 times per second from one timer, and stops when there are none', async () => {
    const clock = new FakeClock();
    const ticker = new MediaTicker(clock);
    const streams = [new Counter(), new Counter(), new Counter()];
    for (const stream of streams) ticker.add(stream);
    assert.is(clock.pendingTimers, 1);
    await clock.advance(1000);
    assert.equal(
      streams.map(({ ticks }) => ticks),
      [50, 50, 50],
    );
    for (const stream of streams) ticker.remove(stream);
    assert.is(clock.pendingTimers, 0);
  });

  it('catches up after a short stall but not after a long one', async () => {
    const clock = new StoppedClock();
    const ticker = new MediaTicker(clock);
    const stream = new Counter();
    ticker.add(stream);
    clock.stoppedMs = 200;
    await clock.advance(20);
    assert.is(stream.ticks, 11);
    clock.stoppedMs += 60_000;
    await clock.advance(20);
    assert.ok(stream.ticks <= 11 + 22, String(stream.ticks));
  });
});

spec('RecentMap', (it) => {
  it('keeps recent entries and evicts old ones', () => {
    const map = new RecentMap<number>(10);
    for (let number = 0; number < 100; number += 1) map.set(String(number), number);
    for (let number = 90; number < 100; number += 1) assert.is(map.get(String(number)), number);
    assert.is(map.get('50'), undefined);
  });
});
