/** Backups stream: a store and a file that are each larger than the memory limit pass through the target. */
import { randomBytes } from 'node:crypto';
import { createReadStream } from 'node:fs';
import { writeFile } from 'node:fs/promises';
import { hashFile } from '#cluster/base/sha256.js';
import { Store } from '#cluster/store/store.js';
import { backupPlan } from '#ops/backup/backup-plans.js';
import type { ImmutableFiles } from '#ops/backup/target/immutable-files-port.js';
import { targetCheckPlan } from '#ops/backup/target/target-plans.js';
import type { TargetServices } from '#ops/backup/target/target-services.js';
import { saveLocation } from '#ops/backup/target/target-setting.js';
import { TargetSync } from '#ops/backup/target/target-sync.js';
import { openBackupNode, runPlan } from '#test/support/backup/backup-node.js';
import { mountShare } from '#test/support/backup/mount-share.js';
import { connector } from '#test/support/loopback-connector.js';
import { scaledMs } from '#test/support/slowness.js';
import { assert, spec } from '#test/support/spec.js';
import { makeFolder } from '#test/support/store/make-folder.js';

const MIB = 2 ** 20;
const RSS_MIB_MAX = 300;
const SIZE_MIB = 320;

spec('the memory of a backup', { deadlineMs: 280_000 }, (it) => {
  it('stays below the size of the store and of a file', async (t) => {
    const node = await openBackupNode(t);
    // The length is no constant, so rqlite does not replace the function with one literal.
    const fill = `CREATE TABLE ballast AS WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < ${String(SIZE_MIB)})
      SELECT randomblob(${String(MIB)} + i) AS content FROM n`;
    await node.store.execute([[fill]], scaledMs(200_000));
    const path = `${makeFolder(t)}/file`;
    const chunk = randomBytes(MIB);
    await writeFile(
      path,
      Array.from({ length: SIZE_MIB }, () => chunk),
    );
    const file = { sha256: await hashFile(path), bytes: SIZE_MIB * MIB, addedWallMs: 0, removedWallMs: null };
    const files: ImmutableFiles = {
      kind: 'archive',
      list: async (digit) => (file.sha256.startsWith(digit) ? [file] : []),
      open: async () => createReadStream(path),
      listLocal: async () => new Set([file.sha256]),
      has: async () => true,
      add: async () => undefined,
    };
    const services: TargetServices = {
      ...node,
      tables: new Store(node.store, node.clock),
      connector,
      recorders: () => [],
      vaults: () => [],
      collections: [files],
      findRetention: async () => undefined,
    };
    await saveLocation(services, mountShare(t));
    await runPlan(backupPlan(services));
    assert.ok(node.copies.known[0]!.bytes > SIZE_MIB * MIB);
    await new TargetSync(services).run();
    assert.equal((await runPlan(targetCheckPlan(services)))['checkTargetFiles'], { checkedFiles: 1 });
    const rssMiB = Math.round(process.resourceUsage().maxRSS / 1024);
    process.stdout.write(`backupRssMiB ${String(rssMiB)}\n`);
    assert.ok(rssMiB <= RSS_MIB_MAX, `${String(rssMiB)} MiB`);
  });
});
