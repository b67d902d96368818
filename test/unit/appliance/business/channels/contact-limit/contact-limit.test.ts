/** The limit of docs/adr/0082. */
import {
  admitContacts,
  readContactLimit,
  saveContactLimit,
} from '#appliance/business/channels/contact-limit/contact-limit.js';
import { DAY_MS, HOUR_MS } from '#cluster/base/durations.js';
import { openDataContext } from '#test/support/business/open-data-context.js';
import { assert, assertRejects, spec, type TestContext } from '#test/support/spec.js';

async function open(t: TestContext, perDay: number, perWeek: number) {
  const context = await openDataContext(t, 'counted_contacts');
  const { clock } = context;
  const startWallMs = clock.wallMs();
  await saveContactLimit(context, { settings: { perDay, perWeek }, version: 0, by: 'li' });
  /** Returns when each contact that is held back has room. All times count from the start of the test. */
  const admitAt = async (atMs: number, ...keys: string[]) => {
    clock.jumpWall(startWallMs + atMs - clock.wallMs());
    const held = await admitContacts(
      context,
      keys.map((key) => ({ key, number: 'home' })),
    );
    return Object.fromEntries([...held].map(([key, wallMs]) => [key, wallMs - startWallMs]));
  };
  return { context, admitAt };
}

spec('the contact limit', (it) => {
  it('has room again a day, or a week, after the oldest contact that counts', async (t) => {
    const { admitAt } = await open(t, 2, 3);
    assert.equal(await admitAt(0, 'a'), {});
    assert.equal(await admitAt(HOUR_MS, 'b', 'c'), { c: DAY_MS });
    assert.equal(await admitAt(DAY_MS - 1, 'c'), { c: DAY_MS });
    assert.equal(await admitAt(DAY_MS, 'c', 'd'), { d: 7 * DAY_MS });
    assert.equal(await admitAt(7 * DAY_MS, 'd', 'e'), { e: 7 * DAY_MS + HOUR_MS });
  });

  it('counts a repeated contact once, at its latest admission', async (t) => {
    const { admitAt } = await open(t, 1, 9);
    await admitAt(0, 'a');
    assert.equal(await admitAt(HOUR_MS, 'a', 'b'), { b: DAY_MS + HOUR_MS });
    assert.equal(await admitAt(2 * DAY_MS, 'b', 'a'), { a: 3 * DAY_MS });
  });

  it('counts by patient, and by number if either patient is unknown', async (t) => {
    const { context } = await open(t, 1, 1);
    const held = await admitContacts(context, [
      { key: 'mother', number: 'home', patientRef: 'mother' },
      { key: 'mother at work', number: 'work', patientRef: 'mother' },
      { key: 'child', number: 'home', patientRef: 'child' },
      { key: 'anyone at home', number: 'home' },
      { key: 'anyone next door', number: 'next door' },
      { key: 'neighbour', number: 'next door', patientRef: 'neighbour' },
    ]);
    assert.equal([...held.keys()].toSorted(), ['anyone at home', 'mother at work', 'neighbour']);
    assert.is(held.get('mother at work'), context.clock.wallMs() + 7 * DAY_MS);
  });

  it('is 5 a day and 20 a week until it is saved, or a lower SMS limit', async (t) => {
    const context = await openDataContext(t);
    assert.equal(await readContactLimit(context), { perDay: 5, perWeek: 20, version: 0 });
    for (const [perNumberPerDay, perDay] of [
      [2, 2],
      [9, 5],
    ]) {
      await context.settingsVersions.change(
        'sms',
        () => JSON.stringify({ settings: { perNumberPerDay } }),
        'li',
      );
      assert.equal(await readContactLimit(context), { perDay, perWeek: 20, version: 0 });
    }
    await assertRejects(
      saveContactLimit(context, { settings: { perDay: 3, perWeek: 2 }, version: 0, by: 'li' }),
      /below the daily limit/,
    );
  });
});
