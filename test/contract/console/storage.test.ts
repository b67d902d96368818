/** The storage page's API and alarm, on a real store and a real folder. */
import { mkdirSync, writeFileSync } from 'node:fs';
import { addDays } from '#cluster/base/calendar.js';
import { createClient } from '#cluster/base/contract.js';
import { DAY_MS, HOUR_MS } from '#cluster/base/durations.js';
import { sum } from '#cluster/base/lists.js';
import type { ArchiveContract, RecorderStatus } from '#cluster/contracts/recorder.js';
import { clusterErrors } from '#cluster/errors.js';
import { applyMigrations } from '#cluster/store/migrations.js';
import type { StorePort } from '#cluster/store/store-port.js';
import { saveProgress, type TargetStatus } from '#ops/backup/target/target-status.js';
import type { StorageView } from '#web-admin/features/console/storage/schemas.js';
import { listSamples, saveSample } from '#web-admin/features/console/storage/samples.js';
import { openPanel } from '#test/support/panel/open-panel.js';
import { seedPanel } from '#test/support/panel/seed-panel.js';
import { assert, assertRejects, spec, type TestContext } from '#test/support/spec.js';
import { makeFolder } from '#test/support/store/make-folder.js';
import { openRqlitedStore } from '#test/support/store/test-store.js';
import { run } from '#test/support/store/sample-rows.js';

const MB = 1e6;

spec('the storage page', { deadlineMs: 60_000 }, (it, before) => {
  let port: StorePort;

  before({ deadlineMs: 60_000 }, async (t) => {
    port = await openRqlitedStore(t);
    await applyMigrations(port, { nowWallMs: 0, deadlineMs: 30_000 });
  });

  async function openSite(t: TestContext) {
    await run(port, ['DELETE FROM storage_samples', 'DELETE FROM backup_progress']);
    const disk: { -readonly [Key in keyof RecorderStatus['disk']]: RecorderStatus['disk'][Key] } = {
      usedBytes: 5 * MB,
      freeBytes: 100 * MB,
      daily: [],
      fullWallMs: null,
    };
    const state = { hasQuorum: true };
    const panel = await openPanel({
      dataFolder: makeFolder(t),
      database: {
        query: (...request) => port.query(...request),
        execute: (...request) =>
          state.hasQuorum ? port.execute(...request) : Promise.reject(clusterErrors.STORE_CLOSED()),
      },
      archives: [
        { id: 'a', location: 'site', ask: createClient<ArchiveContract>(async () => ({ disk, alarms: [] })) },
      ],
    });
    t.defer(() => panel.server.close());
    await panel.server.ready();
    const read = async (): Promise<StorageView> => {
      const headers = panel.headers(await panel.logIn(['operations']));
      return (await panel.server.inject({ url: '/api/storage', headers })).json<StorageView>();
    };
    /** Lets an hour pass, and returns the alarms. */
    const measure = async (): Promise<readonly string[]> => {
      await panel.clock.advance(HOUR_MS);
      await panel.tasks.find(({ name }) => name === 'storage-watch')!.run();
      return alarms();
    };
    const alarms = async (): Promise<readonly string[]> =>
      (await panel.live.snapshot()).alarms
        .filter(({ code }) => code.startsWith('storageLow'))
        .map(({ code, severity }) => `${code} ${severity}`);
    /** Adds a past in which a kind grew by so much each day. */
    const addPast = async (kind: 'backups' | 'other', dailyBytes: number): Promise<void> => {
      const latest = (await listSamples(panel.parts.store, 'a', '9999')).at(-1)!;
      for (let ago = 1; ago <= 6; ago += 1)
        await saveSample(panel.parts.store, 'a', {
          ...latest,
          day: addDays(latest.day, -ago),
          wallMs: latest.wallMs - ago * DAY_MS,
          bytes: { ...latest.bytes, [kind]: latest.bytes[kind] - ago * dailyBytes },
        });
    };
    return { panel, disk, state, read, measure, alarms, addPast };
  }

  it('shows the use of a node by kind, and the nodes that have not been measured', async (t) => {
    const { panel, read, measure } = await openSite(t);
    const { backups, data } = panel.parts.storageFolders;
    mkdirSync(`${backups}/inner`, { recursive: true });
    // Stands for the recordings and the database. The file system may be empty otherwise.
    writeFileSync(`${data}/other`, Buffer.alloc(16 * MB, 1));
    writeFileSync(`${backups}/one`, Buffer.alloc(MB, 1));
    writeFileSync(`${backups}/inner/two`, Buffer.alloc(2 * MB, 1));
    assert.equal(await measure(), []);
    const { nodes } = await read();
    assert.equal(
      nodes.map(({ nodeId, disk }) => `${nodeId} ${String(disk !== null)}`),
      ['a true', 'b false', 'd false'],
    );
    const { bytes, totalBytes, freeBytes, dailyBytes } = nodes[0]!.disk!;
    assert.equal(
      [Math.round(bytes.backups / MB), bytes.recordings, bytes.archive, dailyBytes],
      [3, 5 * MB, 0, null],
    );
    assert.ok(bytes.database > 100_000);
    assert.is(sum(Object.values(bytes)), totalBytes - freeBytes);

    await seedPanel(panel, 'storage');
    const { history, dailyBytes: seeded } = (await read()).nodes[0]!.disk!;
    assert.ok(history.length > 30 && seeded!.backups > 0);
  });

  it('raises an alarm 60 days ahead that names the fix, and ends it once there is room', async (t) => {
    const { panel, disk, read, measure, addPast } = await openSite(t);
    await measure();
    await addPast('backups', MB);
    for (const [freeMb, expected] of [
      [62, []],
      [59, ['storageLow.backups warning']],
      [62, ['storageLow.backups warning']],
      [5, ['storageLow.backups critical']],
      [100, []],
    ] as const) {
      disk.freeBytes = freeMb * MB;
      assert.equal(await measure(), expected, `${String(freeMb)} MB`);
    }
    assert.ok(Math.abs((await read()).nodes[0]!.disk!.daysLeft! - 100) <= 1);

    disk.fullWallMs = panel.clock.wallMs() + 50 * DAY_MS;
    assert.equal(await measure(), ['storageLow.recordings warning']);
  });

  it('raises the alarm without a quorum', async (t) => {
    const { state, measure, alarms, addPast } = await openSite(t);
    await measure();
    await addPast('other', 5 * MB);
    state.hasQuorum = false;
    await assertRejects(measure(), /isolated or fenced/);
    assert.equal(await alarms(), ['storageLow.disk warning']);
  });

  it('ignores what was measured under a clock that had jumped ahead', async (t) => {
    const { panel, disk, read, measure } = await openSite(t);
    panel.clock.jumpWall(4000 * DAY_MS);
    await measure();
    panel.clock.jumpWall(-4000 * DAY_MS);
    disk.usedBytes = 7 * MB;
    await measure();
    const { history, bytes } = (await read()).nodes[0]!.disk!;
    assert.equal([history.length, bytes.recordings], [1, 7 * MB]);
  });

  it('calls nothing backed up unless a recent check of the target says so', async (t) => {
    const { panel, read } = await openSite(t);
    const summary = async (): Promise<string> => {
      const { backupTarget, backups } = await read();
      return [backupTarget, ...backups.slice(0, 3).map(({ kind, state }) => `${kind}:${state}`)].join(' ');
    };
    assert.is(await summary(), 'none store:none keys:none recordings:none');
    const done = { pending: 0, pendingBytes: 0, oldestWallMs: null, problem: null };
    const status: TargetStatus = {
      checkedWallMs: panel.clock.wallMs(),
      copiedWallMs: panel.clock.wallMs(),
      failure: null,
      kinds: [
        { ...done, kind: 'store' },
        { ...done, kind: 'recordings', pending: 3, oldestWallMs: 1 },
      ],
      storeWallMs: 1,
      destroyedKeysWallMs: null,
    };
    await saveProgress(panel.parts.store, 'status', status);
    assert.is(await summary(), 'working store:copied keys:none recordings:waiting');
    await saveProgress(panel.parts.store, 'status', {
      ...status,
      checkedWallMs: status.checkedWallMs - DAY_MS,
      copiedWallMs: status.checkedWallMs - DAY_MS,
    });
    assert.is(await summary(), 'failing store:unknown keys:none recordings:waiting');
  });
});
