import { deleteExpiredRows } from '#appliance/business/base/expired-rows.js';
import { FakeClock } from '#cluster/base/clock.js';
import type { StorePort } from '#cluster/store/store-port.js';
import { Store } from '#cluster/store/store.js';
import { assert, spec } from '#test/support/spec.js';

/** Applies the rules to a store in which each has one batch to delete. */
async function expire(brokenTable?: string) {
  const clock = new FakeClock();
  const emptied: unknown[] = [];
  const port: StorePort = {
    query: async (_statement, level) => (level === 'none' ? [{ wallMs: clock.wallMs() }] : []),
    execute: async (statements) => {
      const table = /^(?:DELETE FROM|UPDATE) (\w+)/.exec(statements[0]![0])?.[1];
      if (table === brokenTable) throw new Error('timed out');
      emptied.push(table);
    },
  };
  const store = new Store(port, clock);
  const problem = await deleteExpiredRows({ store, clock, isServing: () => true }).then(() => '', String);
  return { emptied, problem };
}

spec('the deletion of expired rows', (it) => {
  it('continues with the other tables when one fails, and reports the failure', async () => {
    const { emptied } = await expire();
    assert.equal(await expire('his_items'), {
      emptied: emptied.filter((table) => table !== 'his_items'),
      problem: 'Error: timed out',
    });
  });
});
