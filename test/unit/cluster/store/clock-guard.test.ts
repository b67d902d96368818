import { FakeClock } from '#cluster/base/clock.js';
import { DAY_MS, HOUR_MS } from '#cluster/base/durations.js';
import { confirmClock, findExpiryWallMs, findTimeBeforeJump } from '#cluster/store/clock-guard.js';
import { Store } from '#cluster/store/store.js';
import { assert, spec, type TestContext } from '#test/support/spec.js';
import { openTables, readLines } from '#test/support/store/test-tables.js';

const START = Date.parse('2030-01-01');

async function open(t: TestContext) {
  const clock = new FakeClock({ wallMs: START });
  const store = new Store(await openTables(t, ['clock_guard']), clock);
  assert.is(await findTimeBeforeJump(store, clock), undefined);
  assert.is(await findExpiryWallMs(store, clock), START);
  return { clock, store };
}

spec('the clock guard', (it) => {
  it('suspends expiry after a jump of more than seven days either way, until the date is confirmed', async (t) => {
    for (const jumpMs of [7 * DAY_MS + 1, -7 * DAY_MS - 1]) {
      const { clock, store } = await open(t);
      clock.jumpWall(jumpMs);
      assert.is(await findExpiryWallMs(store, clock), undefined);
      assert.is(await findTimeBeforeJump(store, clock), START);
      await confirmClock(store, clock);
      assert.is(await findExpiryWallMs(store, clock), START + jumpMs);
    }
  });

  it('counts the seven days from the last run', async (t) => {
    const { clock, store } = await open(t);
    for (const days of [7, 14]) {
      clock.jumpWall(7 * DAY_MS);
      assert.is(await findTimeBeforeJump(store, clock), undefined);
      assert.is(await findExpiryWallMs(store, clock), START + days * DAY_MS);
    }
  });

  it('writes only every six hours', async (t) => {
    const { clock, store } = await open(t);
    for (const notedWallMs of [START, START + 6 * HOUR_MS]) {
      clock.jumpWall(3 * HOUR_MS);
      await findExpiryWallMs(store, clock);
      assert.equal(await readLines(store.port, 'SELECT wall_ms FROM clock_guard'), [String(notedWallMs)]);
    }
  });
});
