import { FakeClock } from '#cluster/base/clock.js';
import { findClockOffsetMs } from '#firmware-config/preflight/partner-clock.js';
import { assert, spec } from '#test/support/spec.js';

async function measure(offsetMs: number, latencyMs: number): Promise<number | undefined> {
  const clock = new FakeClock({ wallMs: 1_700_000_000_370 });
  const found = findClockOffsetMs(async () => {
    await clock.sleep(latencyMs);
    return Math.floor((clock.wallMs() + offsetMs) / 1000) * 1000;
  }, clock);
  await clock.advance(10_000);
  return found;
}

spec("the partner's clock", (it) => {
  it('is measured to a quarter of a second', async () => {
    for (const offsetMs of [-90_000, -800, 800, 2345])
      assert.ok(Math.abs(Number(await measure(offsetMs, 10)) - offsetMs) < 250);
  });

  it('is not blamed for a slow or missing answer', async () => {
    assert.is(await measure(0, 900), 0);
    assert.is(await measure(NaN, 10), undefined);
  });
});
