/** The backup target in the panel: its approval, its alarms and the schedule of its trial restore. */
import { mkdirSync, mkdtempSync, readdirSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { basename } from 'node:path';
import { DAY_MS, HOUR_MS } from '#cluster/base/durations.js';
import { sha256Of } from '#cluster/base/sha256.js';
import { applyMigrations } from '#cluster/store/migrations.js';
import { DATA_FOLDERS } from '#firmware-config/paths/data-folders.js';
import { findProgress } from '#ops/backup/target/target-status.js';
import { openPanel } from '#test/support/panel/open-panel.js';
import { assert, spec, type TestContext } from '#test/support/spec.js';
import { makeFolder } from '#test/support/store/make-folder.js';
import { openRqlitedStore } from '#test/support/store/test-store.js';
import type { BackupsView, TargetView } from '#web-admin/features/site/backups/schemas.js';

async function open(t: TestContext) {
  const client = await openRqlitedStore(t);
  await applyMigrations(client, { nowWallMs: 0, deadlineMs: 10_000 });
  const dataFolder = makeFolder(t);
  mkdirSync(`${dataFolder}/admin/backups`, { recursive: true });
  // The target must be on another file system than the data.
  const folder = mkdtempSync('/dev/shm/wardline-');
  t.defer(() => rmSync(folder, { recursive: true, force: true }));
  const panel = await openPanel({ database: client, dataFolder, archiveFolder: makeFolder(t) });
  t.defer(() => panel.server.close());
  await panel.server.ready();
  for (const node of ['b', 'd']) panel.answers.set(`${node} nodeBackups`, { backups: [] });
  const [operator, manager] = [await panel.logIn(['operations']), await panel.logIn(['dutyManager'])];
  const send = (method: 'GET' | 'PUT' | 'DELETE', payload?: object, url = '/api/backup-target') =>
    panel.server.inject({
      method,
      url,
      headers: panel.headers(operator),
      ...(payload && { payload }),
    });
  const approve = async (): Promise<void> => {
    const { approvalId } = panel.identity.options.cache.approvals.findLast(
      ({ state }) => state === 'pending',
    )!;
    const url = `/api/approvals/${approvalId}/decision`;
    const payload = { decision: 'approve' };
    assert.is(
      (await panel.server.inject({ method: 'POST', url, headers: panel.headers(manager), payload }))
        .statusCode,
      200,
    );
  };
  const run = async (...names: readonly string[]): Promise<readonly string[]> => {
    for (const name of [...names, 'backup-target', 'backup-target-alarms'])
      await panel.tasks.find((task) => task.name === name)!.run();
    const { alarms } = await panel.live.snapshot();
    return alarms.map(({ code }) => code).filter((code) => /^backup(Target|Missing|Trial)/.test(code));
  };
  return { panel, dataFolder, location: { kind: 'folder', folder }, send, approve, run };
}

spec('the backup target in the panel', { deadlineMs: 60_000 }, (it) => {
  it('changes only with a second person, and to exactly the approved place', async (t) => {
    const { location, send, approve } = await open(t);
    const bucket = {
      kind: 's3',
      endpoint: 'https://s3.example',
      bucket: 'backups',
      region: 'x',
      accessKeyId: 'key',
    };
    for (const [body, field] of [
      [{ kind: 'folder', folder: '/mnt/../etc' }, 'folder'],
      [{ ...bucket, endpoint: 'https://s3.example/path' }, 'endpoint'],
      [bucket, 'secretAccessKey'],
      [{ kind: 'smb', share: '//nas/backup', username: 'li' }, 'password'],
    ] as const)
      assert.match((await send('PUT', body)).body, `"path":"${field}"`);
    const other = { ...location, folder: `${location.folder}/other` };
    mkdirSync(other.folder);
    assert.match((await send('PUT', other)).body, 'PANEL_APPROVAL_REQUIRED');
    assert.equal(readdirSync(other.folder), []);
    await approve();
    assert.equal((await send('GET')).json<TargetView>().location, other);
    assert.match((await send('PUT', location)).body, 'PANEL_APPROVAL_REQUIRED');
    await approve();
    assert.is((await send('PUT', location)).statusCode, 200);
    assert.match((await send('PUT', { kind: 'nfs', share: '127.0.0.9:/a' })).body, 'OUTBOUND_REFUSED');
    const share = { kind: 'nfs', share: 'nas.example:/a' };
    assert.match((await send('PUT', share)).body, 'PANEL_APPROVAL_REQUIRED');
    await approve();
    assert.match((await send('PUT', share)).body, 'no usable answer');
    assert.match((await send('DELETE')).body, 'PANEL_APPROVAL_REQUIRED');
    assert.equal((await send('GET')).json<TargetView>().location, location);
    await approve();
    assert.is((await send('DELETE')).statusCode, 200);
    assert.is((await send('GET')).json<TargetView>().location, null);
  });

  it('keeps fewer backups only with a second person, and exactly as many as were approved', async (t) => {
    const { panel, send, approve } = await open(t);
    const save = async (keepDays: number, keepMonths: number, time = '01:30'): Promise<number> =>
      (await send('PUT', { every: 'day', time, keepDays, keepMonths }, '/api/backups/schedule')).statusCode;
    const readKept = async (): Promise<unknown> => {
      const { schedule } = (await send('GET', undefined, '/api/backups')).json<BackupsView>();
      return [schedule?.keepDays, schedule?.keepMonths];
    };
    assert.is(await save(6, 3), 409, 'the default schedule counts too');
    await approve();
    assert.equal(await readKept(), [6, 3]);
    assert.equal([await save(14, 3), await save(14, 3, '02:00')], [200, 200]);
    assert.equal([await save(13, 36), await save(90, 2), await save(1, 0)], [409, 409, 409]);
    assert.equal(await readKept(), [14, 3]);
    assert.is(await save(6, 3), 409, 'an approval counts once');
    await approve();
    assert.equal(await readKept(), [6, 3]);

    const stop = async (): Promise<number> =>
      (
        await send(
          'PUT',
          { every: 'never', time: '01:30', keepDays: 6, keepMonths: 3 },
          '/api/backups/schedule',
        )
      ).statusCode;
    assert.is(await stop(), 409, 'one person cannot switch the backups off');

    const { store } = panel.parts;
    const forge = (column: string) =>
      `${column} = json_set(${column}, '$.schedule.keepDays', 1, '$.keepDays', 1)`;
    await store.write([[`UPDATE backup_settings SET ${forge('value')}`]]);
    assert.equal(await readKept(), [6, 3], 'an unsealed row has no effect');
    await store.write([[`UPDATE backup_schedule SET ${forge('schedule')}`]]);
    assert.equal(await readKept(), [6, 3], 'a writer of the store cannot shorten it');
  });

  it('raises its alarms, and starts a trial restore after the scheduled backup', async (t) => {
    const { panel, dataFolder, location, send, approve, run } = await open(t);
    await send('PUT', location);
    await approve();
    await send('PUT', location);
    assert.equal(await run(), []);
    const { kinds } = (await findProgress(panel.parts.store, 'status'))!;
    const promised = Object.entries(DATA_FOLDERS).filter(([, { backup }]) => backup === 'target');
    assert.equal(
      kinds.map(({ kind }) => kind).toSorted(),
      ['store', ...promised.map(([name]) => (name === 'vault' ? 'keys' : basename(name)))].toSorted(),
      'the target receives exactly the folders for which the manual promises it',
    );
    renameSync(`${location.folder}/box`, `${location.folder}/away`);
    assert.equal(await run(), ['backupTargetFailing']);
    renameSync(`${location.folder}/away`, `${location.folder}/box`);
    panel.clock.jumpWall(DAY_MS + HOUR_MS);
    assert.equal(await run(), ['backupMissing']);

    const wallMs = panel.clock.wallMs();
    const info = { backupId: 'night', origin: 'scheduled', createdWallMs: wallMs, addedWallMs: wallMs };
    const content = { release: '0.0.0', keyId: 'lost', calls: 0, bytes: 4, sha256: sha256Of('junk') };
    writeFileSync(`${dataFolder}/admin/backups/night.tar.gz.gpg`, 'junk');
    writeFileSync(`${dataFolder}/admin/backups/night.json`, JSON.stringify({ ...info, ...content }));
    const finished = new Promise<void>((resolve) => panel.operations.onFinished(resolve));
    await run('backup-copies');
    assert.is(panel.operations.own.length, 1);
    await finished;
    assert.equal(await run(), ['backupTrialFailed']);
    assert.match((await findProgress(panel.parts.store, 'trial'))!.problem!, 'no intact copy');
    assert.equal(
      panel.operations.own.map(({ kind }) => kind),
      ['targetCheck'],
      'it is not repeated that night',
    );
  });
});
