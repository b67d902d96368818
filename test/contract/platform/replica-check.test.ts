/** Compares the replicas of three real rqlited processes, one of which has its SQLite file changed behind its back. */
import { execFileSync } from 'node:child_process';
import { rmSync } from 'node:fs';
import { RealClock } from '#cluster/base/clock.js';
import { applyMigrations } from '#cluster/store/migrations.js';
import { Store } from '#cluster/store/store.js';
import { compareReplicas, findSampleDigest } from '#web-admin/features/site/dr-status/compare-replicas.js';
import { assert, spec } from '#test/support/spec.js';
import { startRqlitedGroup, type Rqlited } from '#test/support/store/rqlited-group.js';
import { waitFor } from '#test/support/wait.js';

const clock = new RealClock();
const TIMEOUT_MS = 10_000;
const NODE_IDS = ['a', 'b', 'd'];

function tamper({ folder }: Rqlited, sql: string): void {
  const script = 'import sqlite3, sys; sqlite3.connect(sys.argv[1], timeout=10).executescript(sys.argv[2])';
  execFileSync('python3', ['-c', script, `${folder}/db.sqlite`, sql]);
}

spec('the replica check', { deadlineMs: 120_000 }, (it) => {
  it('passes under writes, names a tampered node and table, and reports a replica that is away', async (t) => {
    const group = await startRqlitedGroup(t);
    const store = group[0]!.client;
    await applyMigrations(store, { nowWallMs: 0, deadlineMs: TIMEOUT_MS });
    const fill = `WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < 2500)
      INSERT INTO wide SELECT 'call' || (i / 3), i % 3, '张' || i FROM n`;
    const create = 'CREATE TABLE wide (call TEXT, step INTEGER, note TEXT, PRIMARY KEY (call, step))';
    await store.execute([[create], [fill], ['CREATE TABLE busy (n INTEGER)']], TIMEOUT_MS);
    const write = () => store.execute([['INSERT INTO busy VALUES (1)']], TIMEOUT_MS);
    const check = async () => {
      const { differences, skippedNodeIds, problem } = await compareReplicas({
        node: 'a',
        nodeIds: NODE_IDS,
        store: new Store(store, clock),
        findDigest: async (id, sampleId) => {
          // Each replica is read after a further write, so they are never read at the same index.
          await write();
          return findSampleDigest(new Store(group[NODE_IDS.indexOf(id)]!.client, clock), sampleId);
        },
        onTable: () => undefined,
        clock,
      });
      assert.is(problem, null);
      return [differences.map(({ nodeId, table }) => `${nodeId} ${table}`), skippedNodeIds];
    };
    assert.equal(await check(), [[], []]);

    tamper(group[2]!, "UPDATE wide SET note = '李' WHERE call = 'call500' AND step = 1");
    tamper(group[1]!, "INSERT INTO alert_channels VALUES ('planted', '{}')");
    assert.equal(await check(), [['b alert_channels', 'd wide'], []]);

    await group[2]!.kill();
    await waitFor(
      'a leader accepts writes',
      () =>
        write().then(
          () => true,
          () => false,
        ),
      { deadlineMs: 20_000 },
    );
    assert.equal(await check(), [['a alert_channels', 'b alert_channels'], ['d']]);

    // Rebuild the replica as docs/administrator/alerts.md describes.
    rmSync(group[2]!.folder, { recursive: true });
    group[2]!.start();
    await group[2]!.whenReady();
    assert.equal(await check(), [['b alert_channels'], []]);
  });
});
