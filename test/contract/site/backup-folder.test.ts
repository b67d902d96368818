/** The backup target in a folder. test/interop/backup-s3.test.ts has the cases of a bucket. */
import { randomBytes } from 'node:crypto';
import { existsSync, readdirSync, readFileSync, renameSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { DAY_MS, HOUR_MS } from '#cluster/base/durations.js';
import { sha256Of } from '#cluster/base/sha256.js';
import { AGAIN } from '#cluster/jobs/job.js';
import { RqliteCdrs } from '#cluster/store/cdr/rqlite-cdrs.js';
import { startHistory } from '#ops/backup/target/history.js';
import { callFolderOf } from '#ops/backup/target/recording-objects.js';
import { targetCheckPlan } from '#ops/backup/target/target-plans.js';
import { continueScrub } from '#ops/backup/target/target-scrub.js';
import { saveLocation } from '#ops/backup/target/target-setting.js';
import { findProgress, type TargetStatus } from '#ops/backup/target/target-status.js';
import { runPlan } from '#test/support/backup/backup-node.js';
import { limitShare, mountShare } from '#test/support/backup/mount-share.js';
import { TargetSite } from '#test/support/backup/target-site.js';
import { assert, assertRejects, spec, type TestContext } from '#test/support/spec.js';
import { planAgedCalls } from '#test/support/store/aged-calls.js';
import { makeFolder } from '#test/support/store/make-folder.js';
import { MARKER } from '#test/support/vault/vault-scene.js';

async function open(t: TestContext) {
  const share = mountShare(t);
  const site = await TargetSite.open(t, share);
  const root = `${share.folder}/${site.services.host.siteId}`;
  const list = (folder = ''): string[] =>
    existsSync(`${root}/${folder}`)
      ? readdirSync(`${root}/${folder}`, { recursive: true, encoding: 'utf8' })
          .map((name) => `${root}/${folder}/${name}`)
          .filter((path) => statSync(path).isFile())
          .toSorted()
      : [];
  return { share, site, root, list };
}

const pendingOf = ({ kinds }: TargetStatus): Record<string, number> =>
  Object.fromEntries(kinds.map(({ kind, pending }) => [kind, pending]));

spec('a backup target in a folder', { deadlineMs: 120_000 }, (it) => {
  it('still reports the backup of the store after a restart of the panel', async (t) => {
    const { site } = await open(t);
    await site.backUp();
    const { storeWallMs } = await site.syncAll();
    site.restartPanel();
    assert.is((await site.syncAll()).storeWallMs, storeWallMs);
  });

  it('receives everything once, and rebuilds a site on which a destroyed key stays destroyed', async (t) => {
    const { share, site, list } = await open(t);
    const [kept, erased] = [await site.record(), await site.record()];
    const long = site.archives.node('a').record().append(130).end();
    await site.archives.node('b').waitForPart(long);
    const file = site.files.create(Buffer.from(MARKER));
    const backupId = await site.backUp();
    await site.syncAll();
    assert.not.ok(list().some((path) => readFileSync(path).includes(MARKER)));
    const times = (): unknown => list().map((path) => [path, statSync(path).mtimeMs]);
    const before = times();
    await saveLocation(site.services, share);
    await site.services.tables.write([['DELETE FROM backup_progress']]);
    await site.syncAll();
    assert.equal(times(), before, 'nothing is written twice');

    const destroyed = await site.destroyOldKey();
    const { keyPackets, stored } = kept;
    const keyPacket = await site.vault.panel('rewrap', {
      keyPacket: keyPackets[0]!,
      toVaultId: 'v',
      retentionClass: 'inpatient',
    });
    await site.archives.node('a').ask('putKeyPacket', { ...stored.ids, keyPacket });
    await site.archives.node('a').ask('erase', erased.stored.ids);
    assert.is((await site.syncAll()).destroyedKeysWallMs, null);
    const exports = list('keys').map(
      (path) => JSON.parse(readFileSync(path, 'utf8')) as { destroyedKeys: string[] },
    );
    assert.equal(
      exports.map(({ destroyedKeys }) => destroyedKeys),
      [[destroyed]],
    );
    assert.equal(list(callFolderOf(erased.stored.ids.callId)), []);

    const bare = await TargetSite.open(t, share, site);
    const all = list();
    assert.match((await bare.sync()).kinds.find(({ kind }) => kind === 'keys')!.problem!, 'Restore the keys');
    assert.equal(list(), all, 'an empty site deletes nothing');
    const history = await bare.rebuild(site, backupId);
    assert.equal(
      [history.restored, history.unreadable, history.foldersDone, history.problem],
      [3, 0, history.folders, null],
    );
    await bare.assertPlays(kept);
    assert.equal((await bare.archives.node('a').waitForPart(stored)).keyPackets, [keyPacket]);
    assert.ok(
      (await bare.archives.node('a').read(long, 100, 30)).equals(Buffer.concat(long.segments.slice(100))),
    );
    assert.is(bare.files.contents.get(file)?.toString(), MARKER);
    const { keys } = await bare.vault.panel('status');
    assert.type(keys.find(({ fingerprint }) => fingerprint === destroyed)?.destroyedWallMs, 'number');
  });

  it('brings the archive back, and no recording that the archive lists as erased', async (t) => {
    const { share, site, list } = await open(t);
    const [kept, erased] = [await site.record(), await site.record()];
    const nowWallMs = Math.floor(site.clock.wallMs());
    const { callId } = erased.stored.ids;
    // The target still has the recording, as if it had been unreachable since the erasure.
    await site.services.tables.write([
      ...planAgedCalls(site.services.dataKey, [{ wallMs: nowWallMs, caller: '13800138000' }]),
      ["INSERT INTO expired_recordings VALUES (?1, ?2, ?2, 'holdReleased', ?2, ?2)", callId, nowWallMs],
    ]);
    await site.records.passDays(60);
    await site.records.settle();
    assert.equal(
      await site.services.tables.read(['SELECT 1 FROM calls UNION SELECT 1 FROM expired_recordings']),
      [],
    );
    const backupId = await site.backUp();
    await site.syncAll();
    assert.is(list('files/archive').length, site.records.filesOf('a').length);

    const bare = await TargetSite.open(t, share, site);
    const { unreadable, problem } = await bare.rebuild(site, backupId);
    assert.equal([unreadable, problem, bare.records.filesOf('a')], [0, null, site.records.filesOf('a')]);
    const { store, dataKey } = bare.services;
    await dataKey.archiveKeysJob(store).run();
    const found = await new RqliteCdrs({ store, dataKey, deadlineMs: 10_000 }).findCalls({
      fromWallMs: 0,
      toWallMs: 2 * nowWallMs,
      number: '13800138000',
      limit: 5,
    });
    assert.equal(
      found.map(({ caller }) => caller),
      ['13800138000'],
    );
    await bare.assertPlays(kept);
    assert.is((await bare.archives.node('a').ask('parts', { callId })).parts.length, 0, 'it stays erased');
  });

  it('deletes nothing while it is full or unmounted, says which, and catches up', async (t) => {
    const { share, site, root, list } = await open(t);
    await assertRejects(
      saveLocation(site.services, { kind: 'folder', folder: makeFolder(t) }),
      /on this node's disk/,
    );
    site.retention = { keepDays: 1, keepMonths: 0 };
    const removed = site.files.create();
    const first = await site.backUp();
    await site.syncAll();
    site.files.rows = site.files.rows.map((row) => ({ ...row, removedWallMs: site.clock.wallMs() }));
    await site.syncAll();
    assert.is(list('files').length, 1, 'the backup still refers to the removed file');

    site.clock.offsetMs += 2 * DAY_MS;
    const [all, second] = [list(), await site.backUp()];
    await site.record();
    await site.vault.panel('rotate');
    limitShare(share, 0);
    const full = await site.sync();
    assert.is(full.failure?.code, 'BACKUP_TARGET_FULL');
    assert.equal([pendingOf(full)['store'], pendingOf(full)['recordings']], [1, 1]);
    assert.equal(list(), all);

    limitShare(share, 2 ** 30);
    renameSync(root, `${root}-away`);
    assert.match((await site.sync()).failure!.message, 'is not mounted');
    assert.not.ok(existsSync(root));
    renameSync(`${root}-away`, root);
    await site.syncAll();
    assert.equal(
      [first, second, removed].map((name) => list().some((path) => path.includes(name))),
      [false, true, false],
    );
    assert.equal([list('keys').length, list('recordings').length], [1, 2]);
  });

  it('reports its free space', async (t) => {
    const { share, site, root } = await open(t);
    await site.backUp();
    assert.ok((await site.syncAll()).freePercent! > 50);
    writeFileSync(`${root}/ballast`, Buffer.alloc(20 * 2 ** 20));
    limitShare(share, 2 ** 20);
    assert.ok((await site.syncAll()).freePercent! < 10);
  });

  it('is read back once a month, and gets again what is missing or damaged', async (t) => {
    const { share, site, list } = await open(t);
    const recordings = [await site.record(), await site.record(), await site.record(), await site.record()];
    const [, damagedFile, lostFile] = [site.files.create(), site.files.create(), site.files.create()];
    const scrubAfter = async (days: number) => {
      site.clock.offsetMs += days * DAY_MS;
      await site.backUp();
      await site.syncAll();
      while ((await continueScrub(site.services)) === AGAIN);
      return (await findProgress(site.services.tables, 'scrub'))?.counts;
    };
    assert.is(await scrubAfter(0), undefined);

    const pathsOf = (index: number) => list(callFolderOf(recordings[index]!.stored.ids.callId));
    const damaged = [
      ...pathsOf(0).filter((path) => path.endsWith('.rec')),
      ...pathsOf(1).filter((path) => path.endsWith('.json')),
      ...list('files').filter((path) => path.includes(damagedFile) || path.includes(lostFile)),
    ];
    for (const path of damaged) writeFileSync(path, randomBytes(statSync(path).size));
    for (const path of pathsOf(2)) rmSync(path);
    site.files.contents.delete(lostFile);
    assert.equal(await scrubAfter(31), { intact: 2, repaired: 4, lost: 1 });
    assert.equal(await scrubAfter(29), { intact: 2, repaired: 4, lost: 1 });
    assert.equal(await scrubAfter(2), { intact: 6, repaired: 0, lost: 1 });

    const backupId = await site.backUp();
    await site.syncAll();
    const bare = await TargetSite.open(t, share, site);
    await bare.rebuild(site, backupId);
    for (const recording of recordings) await bare.assertPlays(recording);
  });

  it('has the replaced file that its backup refers to, and keeps it until it has the successor', async (t) => {
    const { site, list } = await open(t);
    const has = (sha256: string): boolean => list('files').some((path) => path.includes(sha256));
    site.retention = { keepDays: 1, keepMonths: 0 };
    const replaced = site.files.create();
    await site.backUp();
    site.files.rows = site.files.rows.map((row) => ({ ...row, removedWallMs: site.clock.wallMs() + 1 }));
    await site.syncAll();
    const isCopied = has(replaced);
    site.files.rows = site.files.rows.map((row) => ({ ...row, removedWallMs: null }));
    await site.syncAll();

    site.files.rows = site.files.rows.map((row) => ({ ...row, removedWallMs: site.clock.wallMs() }));
    const successor = site.files.create();
    const content = site.files.contents.get(successor)!;
    site.files.contents.delete(successor);
    site.clock.offsetMs += 2 * DAY_MS;
    await site.backUp();
    await site.sync();
    assert.equal({ isCopied, isKept: has(replaced) }, { isCopied: true, isKept: true });
    site.files.contents.set(successor, content);
    await site.syncAll();
    assert.equal([has(replaced), has(successor)], [false, true]);
  });

  it('reports keys that a vault lacks in preference to the remark about its hardware token', async (t) => {
    const { site, root } = await open(t);
    const status = await site.vault.panel('status');
    const token = { ...status.token, isSoftware: false };
    Object.assign(site.services, {
      vaults: () => [{ id: 'v', ask: site.vault.panel, status: { ...status, token } }],
    });
    const readRemark = async (): Promise<string> =>
      (await site.sync()).kinds.find(({ kind }) => kind === 'keys')!.problem!;
    assert.match(await readRemark(), 'hardware token');
    const older = JSON.stringify({ sequence: 1, liveKeys: ['lost'], destroyedKeys: [], sealed: 'AAAA' });
    writeFileSync(`${root}/keys/v/${sha256Of(older)}.json`, older);
    assert.match(await readRemark(), 'older keys that the vault lacks');
  });

  it('copies the other recordings past a damaged one, and that one after its repair', async (t) => {
    const { site, list } = await open(t);
    const [damaged, intact] = [await site.record(), await site.record()];
    for (const node of site.archives.nodes) node.damage(node.pathOf(damaged.stored));
    assert.is(pendingOf(await site.sync())['recordings'], 1);
    assert.equal(
      [damaged, intact].map(({ stored }) => list(callFolderOf(stored.ids.callId)).length),
      [0, 2],
    );
    writeFileSync(site.archives.node('b').pathOf(damaged.stored), Buffer.concat(damaged.stored.segments));
    site.clock.offsetMs += HOUR_MS;
    assert.is(pendingOf(await site.sync())['recordings'], 0);
    assert.is(list('recordings').length, 4);
  });

  it('restores nothing that was altered on it, and leaves room for new recordings', async (t) => {
    const { share, site, list } = await open(t);
    const [audio, packet, intact] = [await site.record(), await site.record(), await site.record()];
    site.files.create();
    const backupId = await site.backUp();
    await site.syncAll();
    const find = ({ stored }: typeof audio, suffix: string): string =>
      list(callFolderOf(stored.ids.callId)).find((path) => path.endsWith(suffix))!;
    for (const path of [find(audio, '.rec'), ...list('files')]) site.archives.node('a').damage(path);
    const json = find(packet, '.json');
    writeFileSync(json, readFileSync(json, 'utf8').replace(packet.keyPackets[0]!.packet, 'AAAA'));

    const bare = await TargetSite.open(t, share, site);
    bare.archives.node('a').availableBytes = 10e9;
    const waiting = await bare.rebuild(site, backupId);
    assert.equal([waiting.endedWallMs, waiting.restored], [null, 0]);
    assert.match(waiting.problem!, 'no room for recordings');
    bare.archives.node('a').availableBytes = 50e9;
    await bare.archives.node('a').waitForAlarms([]);
    const { restored, unreadable, problem } = await bare.restoreHistory();
    assert.equal([restored, unreadable, problem], [1, 3, null]);
    await bare.assertPlays(intact);
    await startHistory(bare.services);
    assert.is((await bare.restoreHistory()).restored, 0, 'a second run finds nothing to do');
  });

  it('passes a trial restore that opens a drill recording, and fails it for each kind of damage', async (t) => {
    const { site, list } = await open(t);
    await site.record();
    site.files.create();
    const backupId = await site.backUp();
    await site.syncAll();
    const trial = () => runPlan(targetCheckPlan(site.services));
    const first = await trial();
    assert.equal(
      [first['checkTargetBackup']?.['backupId'], first['checkTargetFiles']],
      [backupId, { checkedFiles: 2 }],
    );
    assert.ok(site.vault.journalEvents().some(({ type }) => type === 'drillKeyUsed'));
    const steps = targetCheckPlan(site.services).steps({});
    const run = (id: string) => runPlan({ steps: () => steps.filter((step) => step.id === id) });
    site.clock.offsetMs += DAY_MS;
    assert.equal((await run('openDrillRecording:v'))['openDrillRecording:v'], first['openDrillRecording:v']);
    for (const [folder, suffix, id] of [
      ['store', '.gpg', 'checkTargetBackup'],
      ['files', '.gpg', 'checkTargetFiles'],
      ['recordings', '.rec', 'checkTargetFiles'],
      ['keys', '.json', 'checkTargetKeys:v'],
      ['drill', '.rec', 'openDrillRecording:v'],
    ] as const) {
      const path = list(folder).find((one) => one.endsWith(suffix))!;
      const content = readFileSync(path);
      writeFileSync(path, randomBytes(content.length));
      await assertRejects(run(id), /no intact copy|checksum/);
      rmSync(path);
      writeFileSync(path, content);
    }
  });
});
