import { FakeClock } from '#cluster/base/clock.js';
import { DAY_MS } from '#cluster/base/durations.js';
import { confirmClock, findExpiryWallMs, findTimeBeforeJump } from '#cluster/store/clock-guard.js';
import { applyMigrations } from '#cluster/store/migrations.js';
import type { StorePort } from '#cluster/store/store-port.js';
import { Store } from '#cluster/store/store.js';
import { assert, spec } from '#test/support/spec.js';
import { openRqlitedStore } from '#test/support/store/test-store.js';

const YEARS_MS = 20 * 365 * DAY_MS;

spec('the clock guard', { deadlineMs: 30_000 }, (it, before) => {
  let port: StorePort;

  before({ deadlineMs: 60_000 }, async (t) => {
    port = await openRqlitedStore(t);
    await applyMigrations(port, { nowWallMs: 0, deadlineMs: 30_000 });
  });

  async function openSite() {
    const clock = new FakeClock();
    const store = new Store(port, clock);
    await store.write([['DELETE FROM clock_guard']]);
    const mayExpireAfter = async (jumpMs: number): Promise<boolean> => {
      clock.jumpWall(jumpMs);
      return (await findExpiryWallMs(store, clock)) === clock.wallMs();
    };
    assert.ok(await mayExpireAfter(0));
    return { clock, store, mayExpireAfter };
  }

  it('trusts a site that keeps running, or is off for a few days', async () => {
    const { mayExpireAfter } = await openSite();
    for (const days of [1, 6, 6, 1]) assert.ok(await mayExpireAfter(days * DAY_MS));
  });

  it('suspends expiry for as long as the clock is wrong, and resumes once it is corrected', async () => {
    for (const jumpMs of [YEARS_MS, 8 * DAY_MS, -YEARS_MS]) {
      const { store, clock, mayExpireAfter } = await openSite();
      const beforeWallMs = clock.wallMs();
      assert.not.ok(await mayExpireAfter(jumpMs));
      assert.not.ok(await mayExpireAfter(DAY_MS));
      assert.is(await findTimeBeforeJump(store, clock), beforeWallMs);
      assert.ok(await mayExpireAfter(-jumpMs));
    }
  });

  it('resumes after a long shutdown once the date is confirmed, and notices the next jump', async () => {
    const { store, clock, mayExpireAfter } = await openSite();
    assert.not.ok(await mayExpireAfter(YEARS_MS));
    await confirmClock(store, clock);
    assert.ok(await mayExpireAfter(0));
    assert.not.ok(await mayExpireAfter(YEARS_MS));
  });
});
