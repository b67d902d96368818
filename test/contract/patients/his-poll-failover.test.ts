/** A poll changes the store only by its transactions, so failing before and after each of them covers every point. */
import { clusterErrors } from '#cluster/errors.js';
import type { StorePort } from '#cluster/store/store-port.js';
import { PolledSite } from '#test/support/his/polled-his.js';
import { assert, spec, type TestContext } from '#test/support/spec.js';
import { openMemoryStore } from '#test/support/store/test-store.js';

const FAILURES = ['dies before', 'dies after', 'is frozen during'] as const;
const COUNT_WRITES = [
  'CREATE TABLE IF NOT EXISTS item_writes (ref TEXT)',
  'DELETE FROM item_writes',
  ...['INSERT', 'UPDATE'].map(
    (event) => `CREATE TRIGGER IF NOT EXISTS count_${event} AFTER ${event} ON his_items
      BEGIN INSERT INTO item_writes VALUES (NEW.ref); END`,
  ),
];

/** @returns Whether node A came as far as that transaction. */
async function failAt(
  t: TestContext,
  store: StorePort,
  failure: (typeof FAILURES)[number],
  position: number,
): Promise<boolean> {
  let left = Infinity;
  const site: PolledSite = await PolledSite.open(t, store, {
    query: (...request) => store.query(...request),
    execute: async (...request) => {
      left -= 1;
      if (left !== 0) return store.execute(...request);
      if (failure === 'is frozen during') {
        await site.poll(2, [site.b]);
        return store.execute(...request);
      }
      if (failure === 'dies after') await store.execute(...request);
      site.a.storeState = 'lost';
      throw clusterErrors.STORE_CLOSED();
    },
  });
  const { his } = site;
  const [cancelled, moved, deleted] = site.book(5);
  const [lastOfDay] = site.book(1, { start: site.at(3) });
  await site.poll();
  await store.execute(
    COUNT_WRITES.map((sql) => [sql]),
    5000,
  );

  Object.assign(cancelled!, { status: 'cancelled' });
  Object.assign(moved!, { start: site.at(2) });
  site.book(1);
  his.appointments = his.appointments.filter((row) => row !== deleted && row !== lastOfDay);
  his.patients = [{ id: 'P3', name: '测甲', phones: '13800138000', changed: site.at(0) }];
  his.encounters = [{ id: 'V1', patientId: 'P3', status: 'ended', class: '住院', end: site.at(0) }];
  his.reports = [{ id: 'R1', patientId: 'P3', status: 'final', name: 'CT', time: site.at(0) }];
  left = position;
  await site.poll(2, [site.a]).catch(() => undefined);
  await site.poll(2, [site.b]);

  assert.equal(
    [
      await site.statuses(0, 1, 2, 5, 6),
      (await site.card(1))?.appointments[0]?.startWallMs,
      (await site.card(3))?.patient.phones,
      await store.query(
        ['SELECT COUNT(*) AS writes, COUNT(DISTINCT ref) AS items FROM item_writes'],
        'weak',
        5000,
      ),
    ],
    [
      'cancelled booked unconfirmed unconfirmed booked',
      site.wallMsAt(2),
      ['13800138000'],
      [{ writes: 7, items: 7 }],
    ],
    `transaction ${position}`,
  );
  return left <= 0;
}

spec('a poll loses and repeats nothing', { deadlineMs: 180_000 }, (it) => {
  for (const failure of FAILURES)
    it(`if its node ${failure} any one of its transactions`, async (t) => {
      const store = openMemoryStore(t);
      let position = 1;
      while (await failAt(t, store, failure, position)) position += 1;
      assert.ok(position > 8);
    });
});
