/** The launcher's care for the store's disk (docs/adr/0088). The store qualification fills the disk of a real rqlited. */
import { execFileSync } from 'node:child_process';
import { copyFile, mkdir, readdir, readFile, stat, writeFile } from 'node:fs/promises';
import { launchRqlited } from '#firmware-config/services/rqlited-launcher.js';
import { assert, spec } from '#test/support/spec.js';
import { EpochNode, STEADY_LEADER } from '#test/support/store/epoch-node.js';
import { launcherFiles } from '#test/support/store/launcher-files.js';
import { makeFolder } from '#test/support/store/make-folder.js';
import { Ledger } from '#test/support/store/member-scene.js';
import { waitFor } from '#test/support/wait.js';

const WAIT = { deadlineMs: 20_000, intervalMs: 200 };

spec('a full disk under the store', { deadlineMs: 120_000 }, (it) => {
  it('leaves no working copy of a killed rqlited for the next one to find', async (t) => {
    const folder = makeFolder(t);
    const files = launcherFiles(folder);
    await writeFile(files.epoch, 'epoch-1 -\n');
    await mkdir(`${folder}/data/epoch-1`, { recursive: true });
    for (const name of ['raft.db', 'recovery.db', 'recovery.db-wal', 'rqlite-restore-123'])
      await writeFile(`${folder}/data/epoch-1/${name}`, 'x');
    const [program, ...args] = launchRqlited(files, ['ls', `${folder}/data`]);
    assert.is(execFileSync(program, args, { encoding: 'utf8' }), 'raft\nraft.db\nsole-member\n');
  });

  // store-snapshots.test.ts has the cases of a sole voter.
  it('starts with every write applied once after the metadata of a snapshot was left empty', async (t) => {
    const { a, b } = await EpochNode.startSite(t, 'pair+dr', STEADY_LEADER);
    const write = (sql: string) => b.store.execute([[sql]], 10_000).then(() => true);
    const untilCount = (count: number) =>
      waitFor(
        `node a has ${String(count)} rows`,
        async () => (await a.store.query(['SELECT n FROM marks'], 'none', 3000)).length === count,
        WAIT,
      );
    await a.powerOff();
    // The log stays whole, as it does until a snapshot has been finished.
    a.flags = [...STEADY_LEADER, '-raft-snap-wal-size=1', '-raft-snap-int=200ms'];
    await a.powerOn();
    await waitFor(
      'the store accepts writes',
      () => write('CREATE TABLE IF NOT EXISTS marks (n INTEGER)'),
      WAIT,
    );
    const snapshotAfterWrite = async (count: number, before?: string) => {
      await write('INSERT INTO marks VALUES (1)');
      await untilCount(count);
      return waitFor(
        'one finished snapshot is left',
        async () => {
          const [id = '', ...others] = (await readdir(a.snapshotFolder)).filter((name) =>
            /^[\d-]+$/.test(name),
          );
          const meta = await readFile(`${a.snapshotFolder}/${id}/meta.json`, 'utf8');
          // A snapshot without the last write would be followed by another, which the power cut could interrupt.
          const { Index: index } = JSON.parse(meta) as { Index: number };
          const isLast = id !== before && index >= (await a.store.readDatabaseIndex(3000));
          return others.length === 0 && isLast && { id, meta };
        },
        WAIT,
      );
    };
    const older = await snapshotAfterWrite(1);
    await snapshotAfterWrite(2, older.id);
    await a.powerOff();
    // This is what rqlited leaves if the disk fills up as it finishes the newest snapshot.
    const ids = (await readdir(a.snapshotFolder)).filter((name) => /^[\d-]+\.db$/.test(name));
    await writeFile(`${a.snapshotFolder}/${String(ids[0]).replace('.db', '')}/meta.json`, '');
    await mkdir(`${a.snapshotFolder}/${older.id}`);
    await writeFile(`${a.snapshotFolder}/${older.id}/meta.json`, older.meta);
    await a.powerOn();
    await untilCount(2);
    await waitFor(
      'the store accepts writes',
      () => write('INSERT OR IGNORE INTO marks (rowid) VALUES (3)'),
      WAIT,
    );
    await untilCount(3);
  });

  for (const isApplied of [false, true])
    it(`enters the size of a snapshot that was cut off ${isApplied ? 'after' : 'before'} its log was applied`, async (t) => {
      const { a } = await EpochNode.startSite(t, 'alone');
      await (await Ledger.create(a)).append(a, 10);
      const sql = 'SELECT page_count * page_size AS size FROM pragma_page_count, pragma_page_size';
      const [row] = await a.store.query([sql], 'none', 10_000);
      await a.powerOff();
      const folder = makeFolder(t);
      const snapshot = `${folder}/data/rsnapshots/2-90-1`;
      await mkdir(snapshot, { recursive: true });
      await writeFile(`${snapshot}/meta.json`, '{"ID":"2-90-1","Size":0}');
      await mkdir(`${folder}/data/rsnapshots/2-80-1`);
      await writeFile(`${folder}/data/rsnapshots/2-80-1/meta.json`, '{"ID":"2-80-1","Size":1}');
      for (const suffix of isApplied ? [''] : ['', '-wal'])
        await copyFile(`${a.dataFolder}/db.sqlite${suffix}`, `${snapshot}.db${suffix}`);
      const files = launcherFiles(folder);
      const [program, ...args] = launchRqlited(files, ['true', `${folder}/data`]);
      execFileSync(program, args);
      assert.equal(JSON.parse(await readFile(`${snapshot}/meta.json`, 'utf8')), {
        ID: '2-90-1',
        Size: isApplied ? (await stat(`${snapshot}.db`)).size : row?.['size'],
      });
    });

  for (const hasPerl of [true, false])
    it(`measures the disk ${hasPerl ? 'without starting programs' : 'in the shell if Perl fails'}`, async (t) => {
      const folder = makeFolder(t);
      const script = (name: string, line: string) =>
        writeFile(`${folder}/${name}`, `#!/bin/sh\n${line}\n`, { mode: 0o755 });
      await script('stat', `printf x >>${folder}/count; exec /usr/bin/stat "$@"`);
      if (!hasPerl) await script('perl', 'exit 1');
      const files = launcherFiles(folder);
      // It stands for an rqlited that runs through several measurements.
      await script('rqlited', 'case $1 in -version|-h) ;; *) sleep 3 ;; esac');
      const [program, ...args] = launchRqlited(files, [`${folder}/rqlited`, `${folder}/data`]);
      execFileSync(program, args, { env: { PATH: `${folder}:/usr/bin:/bin` } });
      const { length } = await readFile(`${folder}/count`);
      assert.is(length > 2, !hasPerl, `stat ran ${String(length)} times`);
    });
});
