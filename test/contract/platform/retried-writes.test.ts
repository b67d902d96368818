import { InputCounts } from '#appliance/business/patients/patient-index/review/input-counts.js';
import { FakeClock } from '#cluster/base/clock.js';
import { clusterErrors } from '#cluster/errors.js';
import { applyMigrations } from '#cluster/store/migrations.js';
import { retryDuringElection } from '#cluster/store/retry-during-election.js';
import type { StorePort } from '#cluster/store/store-port.js';
import { Store } from '#cluster/store/store.js';
import { assert, assertRejects, spec, type TestContext } from '#test/support/spec.js';
import { openMemoryStore, openTestStore } from '#test/support/store/test-store.js';

const DEADLINE_MS = 20_000;
const MIGRATION = { nowWallMs: 0, deadlineMs: DEADLINE_MS };
const INCREMENT = 'UPDATE counters SET count = count + 1';

class SkippingClock extends FakeClock {
  override sleep(ms: number): Promise<void> {
    return this.advance(ms);
  }
}

/** A store with one counter, behind a network that can lose the responses to committed writes. */
async function openScene(port: StorePort) {
  const execute = (...sql: string[]) =>
    port.execute(
      sql.map((text) => [text]),
      DEADLINE_MS,
    );
  await execute(
    'CREATE TABLE IF NOT EXISTS counters (id INTEGER PRIMARY KEY, count INTEGER NOT NULL)',
    'DELETE FROM counters',
    'INSERT INTO counters VALUES (1, 0)',
  );
  const network = { losses: 0, duringLoss: () => Promise.resolve() };
  const lossy: StorePort = {
    query: (...request) => port.query(...request),
    execute: (...request) =>
      port.execute(...request).finally(async () => {
        if (network.losses === 0) return;
        network.losses -= 1;
        await network.duringLoss();
        throw clusterErrors.STORE_NO_LEADER({ host: 'test', port: 0 });
      }),
  };
  const clock = new SkippingClock();
  const readCounts = async () =>
    (await port.query(['SELECT count FROM counters'], 'weak', DEADLINE_MS)).map(({ count }) => count);
  return { store: new Store(lossy, clock, DEADLINE_MS), clock, network, execute, readCounts };
}

spec('a retried write', { deadlineMs: 60_000 }, (it, before) => {
  let port: StorePort;

  before(async (t) => {
    port = await openTestStore(t);
    await applyMigrations(port, MIGRATION);
  });

  it('increments a counter once', async () => {
    const { store, network, readCounts } = await openScene(port);
    network.losses = 2;
    await store.write([[INCREMENT]]);
    assert.equal(await readCounts(), [1]);
    await store.write([[INCREMENT]]);
    assert.equal(await readCounts(), [2], 'an equal write is not a repeat');
  });

  it('reports a conflict with another write, but none with its own first attempt', async () => {
    const { store, network } = await openScene(port);
    const insert = (): Promise<void> => {
      network.losses = 1;
      return store.write([['INSERT INTO counters VALUES (2, 0)']]);
    };
    await insert();
    await assertRejects(insert(), /UNIQUE constraint failed: counters/);
  });

  it('keeps what another writer has written between the attempts', async () => {
    const { store, network, execute, readCounts } = await openScene(port);
    network.losses = 1;
    network.duringLoss = () => execute('UPDATE counters SET count = 7');
    await store.write([['UPDATE counters SET count = 3']]);
    assert.equal(await readCounts(), [7]);
  });

  it('does not activate a configuration again that a colleague has replaced', async () => {
    const { store, network } = await openScene(port);
    const { configVersions } = store;
    for (const json of ['{"a":1}', '{"a":2}']) await configVersions.add('routing', json, 'li');
    network.losses = 1;
    network.duringLoss = async () => {
      await configVersions.activate('routing', 2, 'wang');
    };
    await Promise.allSettled([configVersions.activate('routing', 1, 'li')]);
    assert.is((await configVersions.findActive('routing'))?.version, 2);
  });

  it('is recognised by its ID among the latest 20,000 writes', async () => {
    const { store, execute, readCounts } = await openScene(port);
    await store.write([[INCREMENT]], 'same');
    await execute(`WITH RECURSIVE others (id) AS (SELECT 1 UNION ALL SELECT id + 1 FROM others LIMIT 19999)
      INSERT INTO write_receipts (id) SELECT id FROM others`);
    await store.write([[INCREMENT]], 'same');
    assert.equal(await readCounts(), [1]);
    await store.write([[INCREMENT]]);
    assert.equal(await store.read(['SELECT COUNT(*) AS count FROM write_receipts']), [{ count: 20_000 }]);
  });

  it("counts an interface's input once, although the outage outlasts the retries", async () => {
    const { store, clock, network } = await openScene(port);
    const counts = new InputCounts({ store, clock, isServing: () => true });
    counts.tallyOf('his')('authority', 'A');
    network.losses = Infinity;
    await counts.flush();
    network.losses = 0;
    counts.tallyOf('his')('authority', 'A');
    assert.equal(
      (await counts.list()).map(({ count }) => count),
      [2],
    );
  });
});

for (const open of [openMemoryStore, openTestStore])
  spec(`the repeats of ${open.name}`, { deadlineMs: 60_000 }, (it) => {
    /** Has the product send each statement without a receipt. Returns what would fail the test at its end. */
    async function findFailure(t: TestContext, writes: readonly string[]): Promise<string> {
      const cleanUps: (() => unknown)[] = [];
      const port = await open({ ...t, defer: (cleanUp) => void cleanUps.unshift(cleanUp) });
      const { clock, execute } = await openScene(port);
      await execute(
        'CREATE TABLE log (line TEXT)',
        'CREATE TABLE logged (id INTEGER PRIMARY KEY)',
        'CREATE TRIGGER logs AFTER INSERT ON logged BEGIN INSERT INTO log VALUES (NEW.id); END',
      );
      for (const sql of writes) await retryDuringElection(clock, () => execute(sql));
      const results = await Promise.allSettled(cleanUps.map(async (cleanUp) => cleanUp()));
      return results.map((result) => (result.status === 'rejected' ? String(result.reason) : '')).join('');
    }

    it('name an increment, a duplicate insert, a conflicting insert and the effect of a trigger', async (t) => {
      const writes = [
        INCREMENT,
        "INSERT INTO log VALUES ('twice')",
        'INSERT INTO counters VALUES (2, 0)',
        'REPLACE INTO logged VALUES (1)',
      ];
      const failure = await findFailure(t, writes);
      for (const sql of writes) assert.match(failure, sql);
    });

    it('accept idempotent writes', async (t) => {
      const writes = [
        `${INCREMENT} WHERE count = 0`,
        'UPDATE counters SET count = 5',
        'REPLACE INTO counters VALUES (2, 0)',
        'INSERT OR IGNORE INTO logged VALUES (1)',
      ];
      assert.is(await findFailure(t, writes), '');
    });
  });
