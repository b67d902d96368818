/** CI runs the features' tests on Node's SQLite, which is newer than rqlited's. This test finds SQL that only Node's accepts. */
import { applyMigrations } from '#cluster/store/migrations.js';
import type { StorePort } from '#cluster/store/store-port.js';
import { assert, spec } from '#test/support/spec.js';
import { listProductStatements } from '#test/support/store/fixed-statements.js';
import { openMemoryStore, openRqlitedStore } from '#test/support/store/test-store.js';

const DEADLINE_MS = 10_000;
/** rqlited reports these only after it has compiled the statement. */
const AFTER_COMPILING = /not enough args|missing (named )?argument|attempt to change database/;

/** Returns the store's error, or undefined if it has compiled the statement. */
function findProblem(store: StorePort, sql: string): Promise<string | undefined> {
  return store.query([`EXPLAIN QUERY PLAN ${sql}`], 'none', DEADLINE_MS).then(
    () => undefined,
    (error: unknown) => (AFTER_COMPILING.test(String(error)) ? undefined : String(error)),
  );
}

spec('rqlited', { deadlineMs: 120_000 }, (it) => {
  it("compiles every fixed statement of the product that Node's SQLite compiles", async (t) => {
    const [memory, rqlited] = [openMemoryStore(t), await openRqlitedStore(t)];
    for (const store of [memory, rqlited])
      await applyMigrations(store, { nowWallMs: 0, deadlineMs: DEADLINE_MS });
    assert.match(
      String(await findProblem(rqlited, 'SELECT nothing_like_it(?) FROM tickets')),
      'no such function',
    );

    const compared: (string | undefined)[] = [];
    for (const [path, sql] of listProductStatements())
      if ((await findProblem(memory, sql)) === undefined)
        compared.push(await findProblem(rqlited, sql).then((problem) => problem && `${path}: ${problem}`));
    assert.equal(
      compared.filter((problem) => problem !== undefined),
      [],
    );
    assert.ok(compared.length > 700, `compared only ${String(compared.length)} statements`);
  });
});
