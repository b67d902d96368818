/** The change feed and the claims of jobs, on a real rqlited. */
import { createAdapter } from '#appliance/business/patients/connectors/adapters.js';
import { claimDue, planExpiry, type AtMostOnce } from '#cluster/store/claim.js';
import { ChangeFeed, trackChanges } from '#cluster/store/changes.js';
import type { Statement, StorePort } from '#cluster/store/store-port.js';
import { BusinessNode, resetStore } from '#test/support/business/business-node.js';
import { openPanel } from '#test/support/panel/open-panel.js';
import { assert, spec } from '#test/support/spec.js';
import { openRqlitedStore } from '#test/support/store/test-store.js';
import { waitFor } from '#test/support/wait.js';

const DEADLINE_MS = 10_000;

spec('changes and claims', { deadlineMs: 30_000 }, (it, before) => {
  let store: StorePort;
  const leader = {
    write: (statements: readonly Statement[]) => store.execute(statements, DEADLINE_MS),
    read: (statement: Statement) => store.query(statement, 'weak', DEADLINE_MS),
  };
  const run = (...sql: readonly string[]) => leader.write(sql.map((one) => [one]));
  const readColumn = async (sql: string) => (await leader.read([sql])).map((row) => Object.values(row)[0]);
  const create = (table: string) =>
    run(
      `CREATE TABLE ${table} (id INTEGER PRIMARY KEY, state DEFAULT 'waiting', claim, problem, due_wall_ms DEFAULT 0)`,
      `INSERT INTO ${table} (id) VALUES (1), (2), (3), (4), (5)`,
      ...trackChanges(table),
    );

  /** Returns a function that reads the feed a number of times, and counts the notifications. */
  async function follow(topic: string, source: Pick<StorePort, 'query'> = store) {
    const feed = new ChangeFeed(source);
    await feed.read();
    let count = 0;
    feed.subscribe([topic], () => void (count += 1));
    return async (reads = 1): Promise<number> => {
      count = 0;
      for (let read = 0; read < reads; read += 1) await feed.read();
      return count;
    };
  }

  before({ deadlineMs: 60_000 }, async (t) => {
    store = await openRqlitedStore(t);
    await resetStore(store);
  });

  it('reports each kind of write to a table, and nothing else', async () => {
    await Promise.all([create('watched'), create('other')]);
    const count = await follow('watched');
    for (const [sql, expected] of [
      ['INSERT OR IGNORE INTO watched (id) VALUES (6)', 1],
      ['INSERT OR IGNORE INTO watched (id) VALUES (6)', 0],
      ['INSERT OR REPLACE INTO watched (id) VALUES (6)', 1],
      ["UPDATE watched SET state = 'done'", 1],
      ['DELETE FROM other', 0],
      ['DELETE FROM watched', 1],
      // The store of a promoted site can be older.
      ["UPDATE change_revisions SET revision = 1 WHERE topic = 'watched'", 1],
    ] as const) {
      await run(sql);
      assert.is(await count(2), expected, sql);
    }
  });

  it('leaves changes() and last_insert_rowid() to the statement', async () => {
    await create('counted');
    await run(
      'INSERT INTO counted (id) VALUES (70), (71)',
      "UPDATE counted SET problem = changes() || ' ' || last_insert_rowid() WHERE id = 1",
    );
    assert.equal(await readColumn('SELECT problem FROM counted WHERE id = 1'), ['2 71']);
  });

  it('reports a change within a minute after a writer has dropped the trigger', async () => {
    await create('tampered');
    const count = await follow('tampered');
    await run('DROP TRIGGER changes_tampered_delete', 'DELETE FROM tampered');
    assert.equal([await count(), await count(59)], [0, 1]);
  });

  it('falls back to polling without the migration, and reports the loss and the return of the revisions', async () => {
    let isMigrated = true;
    const count = await follow('tickets', {
      query: (statement, ...rest) => store.query(isMigrated ? statement : ['SELECT * FROM missing'], ...rest),
    });
    isMigrated = false;
    assert.equal([await count(), await count(10)], [1, 2]);
    isMigrated = true;
    assert.equal([await count(), await count(10)], [1, 0]);
  });

  it('has triggers for every topic that a job follows', async (t) => {
    const { features } = new BusinessNode(t, store, createAdapter);
    const jobs = [...features.flatMap((feature) => feature.jobs ?? []), ...(await openPanel()).tasks];
    const tracked = await readColumn("SELECT tbl_name FROM sqlite_master WHERE name GLOB 'changes_*'");
    const missing = jobs.flatMap(({ topics = [] }) => topics).filter((topic) => !tracked.includes(topic));
    assert.equal(missing, [], 'add trackChanges(table) to a migration');
  });

  it("makes the business process give up another node's claim when it expires", async (t) => {
    const node = new BusinessNode(t, store, createAdapter);
    await node.changes.read();
    await node.business.start();
    node.clock.skipMs(5000);
    await run(`INSERT INTO outbound_calls (id, purpose, priority, state, created_wall_ms, claimed_wall_ms, expires_wall_ms, sealed)
      VALUES ('lost', 'surge', 0, 'calling', ${Date.now()}, 0, 0, '')`);
    await node.changes.read();
    await waitFor(
      'its outcome is unknown',
      async () => (await readColumn('SELECT state FROM outbound_calls'))[0] === 'unknown',
    );
  });

  const twoRows = { selections: [{ where: ['true'], limit: ['2'] }] } as const;

  it('gives each row to one claim, even if a write is repeated, and never again after an expiry', async () => {
    await create('once');
    const work: AtMostOnce = {
      table: 'once',
      onExpiry: 'markUnknown',
      claimedState: 'sending',
      expiry: 'id * 100',
    };
    const repeating = { ...leader, write: (all: readonly Statement[]) => leader.write([...all, ...all]) };
    const claimIds = async () =>
      (await claimDue(repeating, work, 0, twoRows)).rows.map(({ id }) => id).join();
    assert.equal((await Promise.all([claimIds(), claimIds()])).toSorted(), ['1,2', '3,4']);
    await leader.write([planExpiry(work, 300)]);
    assert.equal(await readColumn('SELECT state FROM once'), [
      'unknown',
      'unknown',
      'unknown',
      'sending',
      'waiting',
    ]);
    assert.equal([await claimIds(), await claimIds()], ['5', '']);
  });

  it('offers repeatable work again when its claim has expired', async () => {
    await create('again');
    const claimAt = async (nowWallMs: number) => {
      const work = { table: 'again', onExpiry: 'retry', untilWallMs: nowWallMs + 100 } as const;
      return (await claimDue(leader, work, nowWallMs, twoRows)).rows.map(({ id }) => id).join();
    };
    assert.equal([await claimAt(0), await claimAt(99), await claimAt(100)], ['1,2', '3,4', '1,2']);
  });
});
