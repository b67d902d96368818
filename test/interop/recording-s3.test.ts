/** Tests the move of recordings to S3 against SeaweedFS. */
import { randomBytes } from 'node:crypto';
import { existsSync, rmSync } from 'node:fs';
import { segmentsName } from '#appliance/recorder/archive/call-store.js';
import { DAY_MS } from '#cluster/base/durations.js';
import { S3_KEYS, SeaweedFs } from '#test/support/interop/seaweedfs.js';
import { withCode } from '#test/support/recording/archive-checks.js';
import { ArchiveSite, type TestPart } from '#test/support/recording/archive-site.js';
import { envelopesOf, startSmRecorder } from '#test/support/recording/sm-recorder.js';
import { assert, assertRejects, spec, type TestContext } from '#test/support/spec.js';
import { makeFolder } from '#test/support/store/make-folder.js';
import { VaultScene } from '#test/support/vault/vault-scene.js';
import { waitFor } from '#test/support/wait.js';

const SLOW = { deadlineMs: 30_000 };

const segment = (): Buffer => randomBytes(32_100);

spec('recordings in S3', { deadlineMs: 90_000 }, (it, before) => {
  let server: SeaweedFs;
  before({ deadlineMs: 90_000 }, async (t) => {
    server = await SeaweedFs.open(t);
  });

  /** Starts two nodes that move recordings to a new bucket after 30 days. */
  async function openSite(t: TestContext, bucket: string) {
    await server.createBucket(bucket);
    const site = await ArchiveSite.open(t, ['a', 'b']);
    const [a, b] = [site.node('a'), site.node('b')];
    const settings = { ...S3_KEYS, endpoint: server.endpoint, bucket, ageDays: 30 };
    await a.ask('setS3', { settings });
    const record = async (count: number): Promise<TestPart> => {
      const part = a.record().append(count, segment).end();
      await b.waitForPart(part);
      return part;
    };
    const waitUntilMoved = (part: TestPart) =>
      waitFor(
        'no node has a local copy',
        () => site.nodes.every((node) => !existsSync(node.pathOf(part))),
        SLOW,
      );
    const objectOf = (part: TestPart): string => `${bucket}/${segmentsName(part.ids)}`;
    return { site, a, b, settings, record, waitUntilMoved, objectOf };
  }

  it('moves only old recordings, reads ranges of them on every node, and erases them', async (t) => {
    const { site, a, b, record, waitUntilMoved, objectOf } = await openSite(t, 'moves');
    const old = await record(130);
    site.clock.jump(20 * DAY_MS);
    const recent = await record(2);
    site.clock.jump(11 * DAY_MS);
    await waitUntilMoved(old);
    const object = Buffer.from(await (await server.request('GET', objectOf(old))).arrayBuffer());
    assert.ok(object.equals(Buffer.concat(old.segments)));
    assert.is((await server.request('GET', objectOf(recent))).status, 404);
    assert.is((await a.ask('status')).disk.usedBytes, 2 * 32_100);

    await b.stop();
    rmSync(b.folder, { recursive: true });
    await b.start();
    await b.waitForPart(old);
    assert.not.ok(existsSync(b.pathOf(old)), 'a new disk does not download what is in S3');
    for (const node of site.nodes) {
      assert.ok((await node.read(old, 100, 5)).equals(Buffer.concat(old.segments.slice(100, 105))));
    }
    await b.ask('erase', old.ids);
    assert.is((await server.request('GET', objectOf(old))).status, 404);
  });

  it('plays a recording of the SM profile from S3 on the other node', async (t) => {
    const { site, a, b, waitUntilMoved } = await openSite(t, 'envelopes');
    const scene = new VaultScene();
    const vault = await scene.startVault(t);
    const recorder = await startSmRecorder(makeFolder(t), [vault]);
    await recorder.keys.useProfile('sm');
    const recorded = await recorder.record();
    const part = a.record({ keyPackets: recorded.keyPackets });
    for (const text of recorded.segments) part.append(1, () => Buffer.from(text, 'base64'));
    await b.waitForPart(part.end());
    site.clock.jump(31 * DAY_MS);
    await waitUntilMoved(part);
    const { keyPackets } = await b.waitForPart(part);
    const { segments } = await b.ask('segments', { ...part.ids, fromSeq: 0, count: 3 });
    assert.is(envelopesOf({ keyPackets, segments }), 'SM2 SM4');
    await scene.assertPlays(vault, { ...recorded, segments }, keyPackets[0]!);
  });

  it('refuses wrong settings and a bucket that lacks the moved recordings', async (t) => {
    const { site, a, b, settings, record, waitUntilMoved, objectOf } = await openSite(t, 'first');
    await assertRejects(a.ask('testS3', { settings: { ...settings, secretAccessKey: 'wrong' } }), /HTTP 403/);
    const part = await record(2);
    site.clock.jump(31 * DAY_MS);
    await waitUntilMoved(part);
    await server.createBucket('second');
    const second = {
      endpoint: server.endpoint,
      region: 'us-east-1',
      accessKeyId: 'wardline',
      bucket: 'second',
      ageDays: 9,
    };
    await assertRejects(a.ask('setS3', { settings: second }), withCode('RECORDING_S3_IN_USE'));
    await assertRejects(a.ask('setS3', {}), withCode('RECORDING_S3_IN_USE'));

    await server.request('PUT', objectOf(part).replace('first', 'second'), Buffer.concat(part.segments));
    await server.request('DELETE', objectOf(part));
    await a.ask('setS3', { settings: second });
    await waitFor(
      'the partner has the settings',
      async () => (await b.ask('s3Settings')).settings?.ageDays === 9,
    );
    assert.equal((await b.ask('s3Settings')).settings, second);
    assert.ok((await b.read(part)).equals(Buffer.concat(part.segments)));
  });

  it('replaces a damaged object from a node that still has the recording', async (t) => {
    const { site, a, b, record, waitUntilMoved, objectOf } = await openSite(t, 'damage');
    const part = await record(3);
    await b.stop();
    site.clock.jump(31 * DAY_MS);
    await waitFor('node a has moved the part', () => !existsSync(a.pathOf(part)), SLOW);
    await server.request('PUT', objectOf(part), randomBytes(3 * 32_100));
    await assertRejects(a.read(part), withCode('RECORDING_CORRUPT'));
    await b.start();
    await waitUntilMoved(part);
    assert.ok((await a.read(part)).equals(Buffer.concat(part.segments)));
  });

  it('deletes nothing during an outage, raises an alarm, and catches up', async (t) => {
    const { site, a, record, waitUntilMoved, objectOf } = await openSite(t, 'outage');
    const erased = await record(2);
    site.clock.jump(31 * DAY_MS);
    await waitUntilMoved(erased);
    const part = await record(3);
    await server.kill();
    site.clock.jump(31 * DAY_MS);
    await a.waitForAlarms(['recordingS3Failing'], 10_000);
    assert.ok(site.nodes.every((node) => existsSync(node.pathOf(part))));
    assert.is((await a.ask('status')).backlog.find(({ target }) => target === 's3')?.parts, 1);
    await assertRejects(a.read(erased), withCode('RECORDING_S3_FAILED'));
    await assertRejects(a.ask('erase', erased.ids), withCode('RECORDING_S3_FAILED'));

    await server.start();
    await waitUntilMoved(part);
    assert.ok((await a.read(part)).equals(Buffer.concat(part.segments)));
    await waitFor(
      'the object is erased',
      async () => (await server.request('GET', objectOf(erased))).status === 404,
      SLOW,
    );
    await a.waitForAlarms([]);
  });
});
