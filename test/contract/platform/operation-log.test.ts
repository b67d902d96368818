/** Tests the operation log against a real rqlited, which is killed and restarted. */
import { RealClock } from '#cluster/base/clock.js';
import { openLog } from '#cluster/base/log.js';
import { applyMigrations } from '#cluster/store/migrations.js';
import type { Operation } from '#ops/runner/plan.js';
import { StoredOperationLog } from '#web-admin/features/platform/operations/operation-log.js';
import { assert, spec } from '#test/support/spec.js';
import { startRqlited } from '#test/support/store/rqlited-group.js';
import { createSeals } from '#test/support/store/test-seals.js';
import { waitFor } from '#test/support/wait.js';

const RUNNING: Operation = {
  operationId: 'op1',
  kind: 'healthCheck',
  params: {},
  participants: [],
  state: 'running',
  nodeId: 'a',
  term: 1,
  revision: 1,
  startedWallMs: Date.now(),
  steps: [],
};

spec('the operation log', { deadlineMs: 60_000 }, (it) => {
  it('works without the store, catches up, and lets only one node claim an operation', async (t) => {
    const rqlited = await startRqlited(t);
    const store = rqlited.client;
    await applyMigrations(store, { nowWallMs: 0, deadlineMs: 5000 });
    const disks = new Map<string, string>();
    const open = async (node: string): Promise<StoredOperationLog> => {
      const operations = new StoredOperationLog({
        file: { read: async () => disks.get(node), write: async (text) => void disks.set(node, text) },
        seals: createSeals(store, { node }),
        clock: new RealClock(),
        log: openLog({ name: 'test', level: 'silent' }),
      });
      t.defer(() => {
        operations.stop();
      });
      await operations.open();
      return operations;
    };

    await rqlited.kill();
    const killed = await open('a');
    await killed.save(RUNNING);
    const size = disks.get('a')?.length;
    await killed.save({ ...RUNNING, revision: 2 });
    assert.is(disks.get('a')?.length, size, 'a heartbeat takes no space');
    killed.stop();
    const [a, b, d] = [await open('a'), await open('b'), await open('d')];
    assert.equal(await a.findUnfinished(), [{ ...RUNNING, revision: 2 }]);

    rqlited.start();
    await waitFor('the record reaches the store', async () => (await b.find('op1'))?.revision === 2, {
      deadlineMs: 30_000,
    });
    const resumed = { ...RUNNING, nodeId: 'b', term: 2 };
    assert.equal([await b.claim(resumed), await d.claim({ ...resumed, nodeId: 'd' })], [true, false]);

    await b.save({ ...resumed, revision: 2, state: 'passed' });
    await a.save({ ...RUNNING, revision: 50 });
    await waitFor('node a sees the result', async () => (await a.findUnfinished()).length === 0);
    assert.equal(await d.list({ kind: 'healthCheck', limit: 5 }), [
      { ...resumed, revision: 2, state: 'passed' },
    ]);
    assert.not.ok(
      await d.claim({ ...resumed, nodeId: 'd', term: 3 }),
      'a finished operation cannot be claimed',
    );
  });
});
