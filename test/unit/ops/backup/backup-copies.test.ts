import { FakeClock } from '#cluster/base/clock.js';
import { createClient } from '#cluster/base/contract.js';
import { openLog } from '#cluster/base/log.js';
import { BackupCopies } from '#ops/backup/backup-copies.js';
import { BackupFolder } from '#ops/backup/backup-folder.js';
import type { BackupHost } from '#ops/backup/backup-host.js';
import { assert, spec } from '#test/support/spec.js';
import { makeFolder } from '#test/support/store/make-folder.js';

spec('the copies of a backup', (it) => {
  it('logs the real cause if the source node fails during a copy, and keeps no partial file', async (t) => {
    const backup = { backupId: '20261229-220745-a', bytes: 10, sha256: '', createdWallMs: 0 };
    const folder = new BackupFolder(makeFolder(t), 'd');
    const lines: string[] = [];
    const copies = new BackupCopies({
      host: { nodeId: 'd', peerIds: ['a'] } as unknown as BackupHost,
      folder,
      peer: () =>
        createClient((method) =>
          method === 'nodeBackups'
            ? Promise.resolve({ backups: [backup] })
            : Promise.reject(new Error('node a lost power')),
        ),
      findRetention: () => Promise.resolve(undefined),
      clock: new FakeClock(),
      log: openLog({ name: 'admin', destination: { write: (line: string) => void lines.push(line) } }),
    });
    await copies.sync();
    assert.match(lines.join(), /node a lost power/);
    assert.equal(await folder.list(), []);
  });
});
