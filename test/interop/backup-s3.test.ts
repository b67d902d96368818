/** Tests the backup target against SeaweedFS with Object Lock. */
import { randomBytes } from 'node:crypto';
import { existsSync } from 'node:fs';
import { RealClock } from '#cluster/base/clock.js';
import { DAY_MS } from '#cluster/base/durations.js';
import { readExports } from '#ops/backup/target/key-objects.js';
import { callFolderOf } from '#ops/backup/target/recording-objects.js';
import { AGAIN } from '#cluster/jobs/job.js';
import { continueScrub } from '#ops/backup/target/target-scrub.js';
import { findProgress } from '#ops/backup/target/target-status.js';
import { S3Target } from '#ops/backup/target/s3-target.js';
import { listTargetBackups } from '#ops/backup/target/store-objects.js';
import { targetCheckPlan } from '#ops/backup/target/target-plans.js';
import type { Target, TargetObject } from '#ops/backup/target/target-port.js';
import { getTarget, saveLocation } from '#ops/backup/target/target-setting.js';
import { runPlan } from '#test/support/backup/backup-node.js';
import { TargetSite } from '#test/support/backup/target-site.js';
import { S3_KEYS, SeaweedFs, VIRTUAL_DOMAIN } from '#test/support/interop/seaweedfs.js';
import { connector, everyNameConnector } from '#test/support/loopback-connector.js';
import { assert, assertRejects, spec, type TestContext } from '#test/support/spec.js';
import { waitFor } from '#test/support/wait.js';

async function listAll(target: Target, folder: string): Promise<readonly TargetObject[]> {
  const { objects, folders } = await target.list(folder);
  return [
    ...objects,
    ...(await Promise.all(folders.map((name) => listAll(target, `${folder}/${name}`)))).flat(),
  ];
}

spec('a backup target in S3', { deadlineMs: 120_000 }, (it, before) => {
  let server: SeaweedFs;
  before({ deadlineMs: 90_000 }, async (t) => {
    server = await SeaweedFs.open(t);
  });

  async function open(t: TestContext, bucket: string) {
    await server.createLockedBucket(bucket);
    const location = { ...S3_KEYS, kind: 's3', endpoint: server.endpoint, bucket } as const;
    const site = await TargetSite.open(t, location);
    const pathOf = ({ folder, name }: TargetObject): string =>
      `${bucket}/${site.services.host.siteId}/${folder}/${name}`;
    return { location, site, pathOf, target: await getTarget(site.services) };
  }

  it('writes, lists and reads a bucket that is named in the host, as Aliyun and Tencent Cloud require', async () => {
    await server.createBucket('hosted');
    const endpoint = server.endpoint.replace('127.0.0.1', VIRTUAL_DOMAIN);
    const access = { ...S3_KEYS, endpoint, bucket: 'hosted' };
    const target = new S3Target({
      access,
      siteId: 'site',
      connector: everyNameConnector,
      clock: new RealClock(),
    });
    await target.write('files', 'one', Buffer.from('content'));
    const [object] = await listAll(target, 'files');
    assert.is(String(await target.read(object!)), 'content');
    assert.is(await (await server.request('GET', 'hosted/site/files/one')).text(), 'content');
  });

  it('rebuilds a site although an attacker with the access key has overwritten and deleted everything', async (t) => {
    const { location, site, pathOf, target } = await open(t, 'attacked');
    const [recording, erased] = [await site.record(), await site.record()];
    const file = site.files.create();
    await site.sync();
    const destroyed = await site.destroyOldKey();
    await site.archives.node('a').ask('erase', erased.stored.ids);
    const { destroyedKeysWallMs } = await site.sync();
    assert.ok(
      Math.abs(destroyedKeysWallMs! - Date.now() - DAY_MS) < 300_000,
      'the status says when the key is gone',
    );
    assert.is((await readExports(target, 'v')).length, 2);
    const backupId = await site.backUp();
    await site.syncAll();
    await runPlan(targetCheckPlan(site.services));

    for (const folder of ['id', 'store', 'keys', 'files', 'recordings'])
      for (const object of await listAll(target, folder)) {
        const path = pathOf(object);
        assert.is((await server.request('DELETE', `${path}?versionId=${object.versionId!}`)).status, 403);
        assert.ok((await server.request('PUT', path, randomBytes(object.bytes))).ok);
        assert.ok((await server.request('DELETE', path)).ok);
      }
    const bare = await TargetSite.open(t, location, site);
    const { restored, unreadable, problem } = await bare.rebuild(site, backupId);
    assert.equal([restored, unreadable, problem], [2, 0, null]);
    await bare.assertPlays(recording);
    assert.equal(bare.files.contents.get(file), site.files.contents.get(file));
    assert.equal((await bare.archives.node('a').ask('parts', erased.stored.ids)).parts, []);
    const { keys } = await bare.vault.panel('status');
    assert.type(keys.find(({ fingerprint }) => fingerprint === destroyed)?.destroyedWallMs, 'number');
  });

  it('deletes an old export, an expired backup and an erased recording once their locks have ended', async (t) => {
    const { site, target } = await open(t, 'expiring');
    // The shortest default retention is a day, so the objects that are to expire are written without one.
    const unlocked =
      '<ObjectLockConfiguration><ObjectLockEnabled>Enabled</ObjectLockEnabled></ObjectLockConfiguration>';
    assert.ok((await server.request('PUT', 'expiring?object-lock', Buffer.from(unlocked))).ok);
    site.retention = { keepDays: 1, keepMonths: 0 };
    const erased = await site.record();
    await site.backUp();
    await site.syncAll();
    const destroyed = await site.destroyOldKey();
    await site.archives.node('a').ask('erase', erased.stored.ids);
    site.clock.offsetMs += 2 * DAY_MS;
    const backupId = await site.backUp();
    assert.is((await site.syncAll()).destroyedKeysWallMs, null);
    assert.equal(
      (await readExports(target, 'v')).map(({ destroyedKeys }) => destroyedKeys),
      [[destroyed]],
    );
    assert.equal(
      (await listTargetBackups(target)).map((one) => one.backupId),
      [backupId],
    );
    assert.equal((await target.list(callFolderOf(erased.stored.ids.callId))).objects, []);
  });

  it('is read back every three months, and gets a missing and an altered object again', async (t) => {
    const { site, pathOf, target } = await open(t, 'scrubbed');
    const unlocked =
      '<ObjectLockConfiguration><ObjectLockEnabled>Enabled</ObjectLockEnabled></ObjectLockConfiguration>';
    assert.ok((await server.request('PUT', 'scrubbed?object-lock', Buffer.from(unlocked))).ok);
    const recordings = [await site.record(), await site.record(), await site.record()];
    const scrubAfter = async (days: number) => {
      site.clock.offsetMs += days * DAY_MS;
      await site.backUp();
      await site.syncAll();
      while ((await continueScrub(site.services)) === AGAIN);
      return (await findProgress(site.services.tables, 'scrub'))?.counts;
    };
    assert.is(await scrubAfter(89), undefined);
    for (const [index, { stored }] of recordings.slice(0, 2).entries()) {
      const { objects } = await target.list(callFolderOf(stored.ids.callId));
      const audio = objects.find(({ name }) => name.endsWith('.rec'))!;
      assert.is(await target.remove(audio), undefined);
      if (index === 1) assert.ok((await server.request('PUT', pathOf(audio), randomBytes(audio.bytes))).ok);
    }
    assert.equal(await scrubAfter(2), { intact: 1, repaired: 2, lost: 0 });
    assert.equal(await scrubAfter(91), { intact: 3, repaired: 0, lost: 0 });
  });

  it('refuses a wrong key and a bucket without a lock, and catches up after an outage', async (t) => {
    const { location, site, target } = await open(t, 'outage');
    await server.createBucket('plain');
    await assertRejects(saveLocation(site.services, { ...location, bucket: 'plain' }), /locks nothing/);
    await assertRejects(saveLocation(site.services, { ...location, secretAccessKey: 'wrong' }), /HTTP 403/);
    await site.backUp();
    await site.syncAll();
    await server.kill();
    const { stored } = await site.record();
    const { failure, kinds } = await site.sync();
    assert.equal(
      [failure?.code, kinds.find(({ kind }) => kind === 'recordings')?.pending],
      ['BACKUP_TARGET_FAILED', 1],
    );
    await server.start();
    await waitFor('the target is used again', async () => (await site.sync()).failure === null, {
      deadlineMs: 30_000,
      intervalMs: 1000,
    });
    assert.is((await target.list(callFolderOf(stored.ids.callId))).objects.length, 2);
  });

  it('lists a folder of more than one page', async () => {
    await server.createLockedBucket('pages');
    const access = { ...S3_KEYS, endpoint: server.endpoint, bucket: 'pages' };
    const target = new S3Target({ access, siteId: 'box', connector, clock: new RealClock(), pageSize: 3 });
    const names = Array.from({ length: 8 }, (_, index) => `n${String(index)}`);
    for (const name of names) {
      await target.write('objects', name, Buffer.from(name));
      await target.write(`folders/${name}`, 'object', Buffer.from(name));
    }
    assert.equal((await target.list('objects')).objects.map(({ name }) => name).toSorted(), names);
    assert.equal((await target.list('folders')).folders.toSorted(), names);
  });

  it('returns old recordings to the S3 tier instead of the disks', async (t) => {
    const { location, site } = await open(t, 'tiered');
    await server.createBucket('tier');
    const settings = { ...S3_KEYS, endpoint: server.endpoint, bucket: 'tier', ageDays: 30 };
    await site.archives.node('a').ask('setS3', { settings });
    const moved = await site.record();
    site.archives.clock.jump(31 * DAY_MS);
    const isOnDisk = (one: TargetSite, { stored }: typeof moved): boolean =>
      existsSync(one.archives.node('a').pathOf(stored));
    await waitFor('the recording is in the tier', () => !isOnDisk(site, moved), { deadlineMs: 30_000 });
    const local = await site.record();
    const backupId = await site.backUp();
    await site.syncAll();

    const bare = await TargetSite.open(t, location, site);
    await bare.archives.node('a').ask('setS3', { settings });
    bare.archives.clock.jump(70 * DAY_MS);
    // This call is too young to move, and the usual move waits behind it.
    await bare.archives.node('b').waitForPart(bare.archives.node('a').record().append(1).end());
    assert.is((await bare.rebuild(site, backupId)).restored, 1, 'what the tier still has is not transferred');
    assert.equal([isOnDisk(bare, moved), isOnDisk(bare, local)], [false, false]);
    await bare.assertPlays(moved);
    await bare.assertPlays(local);
  });
});
