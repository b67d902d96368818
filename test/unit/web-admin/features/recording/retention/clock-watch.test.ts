import { FakeClock } from '#cluster/base/clock.js';
import { DAY_MS } from '#cluster/base/durations.js';
import { findExpiryWallMs } from '#cluster/store/clock-guard.js';
import { Store } from '#cluster/store/store.js';
import { assert, assertRejects, spec, type TestContext } from '#test/support/spec.js';
import { openTables } from '#test/support/store/test-tables.js';
import { CONFIRM_DATE } from '#web-admin/features/recording/retention/clock-watch.js';

/** The clock has jumped from 1 to 21 January, and a user has asked to confirm that date. */
async function open(t: TestContext) {
  const clock = new FakeClock({ wallMs: Date.parse('2030-01-01') });
  const store = new Store(await openTables(t, ['clock_guard']), clock);
  await findExpiryWallMs(store, clock);
  clock.jumpWall(20 * DAY_MS);
  const parts = { store, clock, settings: { zone: 'Asia/Shanghai' } };
  return { clock, store, approve: () => CONFIRM_DATE.execute!(parts as never, '2030-01-21', 'li', 'wang') };
}

spec('the confirmation of a date', (it) => {
  it('resumes expiry if it is approved on the next day', async (t) => {
    const { clock, store, approve } = await open(t);
    clock.jumpWall(DAY_MS);
    await approve();
    assert.is(await findExpiryWallMs(store, clock), Date.parse('2030-01-22'));
  });

  it('leaves expiry suspended if the clock has jumped again before the approval', async (t) => {
    for (const days of [-1, 2, 3650]) {
      const { clock, store, approve } = await open(t);
      clock.jumpWall(days * DAY_MS);
      await assertRejects(approve(), /2030-01-21/);
      assert.is(await findExpiryWallMs(store, clock), undefined);
    }
  });
});
