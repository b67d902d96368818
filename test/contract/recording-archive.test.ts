/** Tests the recording archive with real files, mTLS and rqlite. S3 is tested in test/interop. */
import { appendFileSync, existsSync, readFileSync, rmSync, truncateSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { DAY_MS } from '../../appliance/recorder/archive/disk-space.js';
import { isOperatingError } from '../../cluster/base/errors.js';
import type { ArchiveContract, StoredPart } from '../../cluster/contracts/recorder.js';
import { clusterErrors } from '../../cluster/errors.js';
import { findManifestSigner, sha256Of } from '../../cluster/recording/manifest.js';
import { applyMigrations } from '../../cluster/store/migrations.js';
import type { StorePort } from '../../cluster/store/store-port.js';
import { ArchiveSite, type ArchiveNode, type TestPart } from '../support/recording/archive-site.js';
import { assert, assertRejects, spec } from '../support/spec.js';
import { startRqlited } from '../support/store/rqlited-group.js';
import { notYet, waitFor } from '../support/wait.js';

const NEW_KEY = { vaultId: 'v', fingerprint: 'new', packet: 'bmV3' };

const withCode = (code: string) => (error: unknown) => isOperatingError(error, code);
const hasSegments = (count: number) => (part: StoredPart) => part.manifest.segments.length === count;
const isInterrupted = (part: StoredPart): boolean => part.manifest.endReason === 'interrupted';
const signerOf = (node: ArchiveNode, part: StoredPart) => findManifestSigner(node.credentials.ca, part);
const recordPathOf = (node: ArchiveNode, part: TestPart): string =>
  join(dirname(node.pathOf(part)), `${part.ids.callId}.json`);

async function assertAudio(node: ArchiveNode, part: TestPart, count = part.segments.length): Promise<void> {
  assert.ok(
    (await node.read(part)).equals(Buffer.concat(part.segments.slice(0, count))),
    `audio on ${node.id}`,
  );
}

spec('the archive of one node', { deadlineMs: 20_000 }, (it) => {
  it('stores a signed part, serves ranges of it and reports its size', async (t) => {
    const a = (await ArchiveSite.open(t, ['a'])).node('a');
    const part = a.record().append(70).end();
    const stored = await a.waitForPart(part);
    assert.is(signerOf(a, stored), 'a');
    assert.is(signerOf(a, { ...stored, manifest: { ...stored.manifest, generation: 1 } }), undefined);
    assert.ok(readFileSync(a.pathOf(part)).equals(Buffer.concat(part.segments)));
    assert.ok((await a.read(part, 5, 100)).equals(Buffer.concat(part.segments.slice(5, 65))));
    await a.stop();
    await a.start();
    const { disk } = await a.ask('status');
    assert.equal([disk.usedBytes, disk.daily.reduce((sum, { bytes }) => sum + bytes, 0)], [70_000, 70_000]);
  });

  it('keeps malformed IDs out of paths, and other services out of the archive', async (t) => {
    const site = await ArchiveSite.open(t, ['a', 'b']);
    await assertRejects(site.node('a').ask('erase', { callId: '../../s3' }), withCode('RECORDING_BAD_PARAM'));
    const asRecorder = site.clientOf<ArchiveContract>(site.node('b').credentials, 'a');
    await assertRejects(asRecorder('erase', { callId: site.nextId() }), withCode('PKI_FORBIDDEN'));
  });

  it('recovers an open part up to its last whole segment after a power cut', async (t) => {
    const a = (await ArchiveSite.open(t, ['a'])).node('a');
    const part = a.record().append(5);
    await a.waitForPart(part, hasSegments(5));
    await a.crash();
    truncateSync(a.pathOf(part), 3500);
    appendFileSync(join(a.folder, 'open', `${part.ids.partId}.jsonl`), '{"seq":5,"sta');
    appendFileSync(join(a.folder, 'changes.log'), Buffer.alloc(150));
    await a.start();
    const stored = await a.waitForPart(part, isInterrupted);
    assert.equal([signerOf(a, stored), stored.keyPackets.length], ['a', 1]);
    await assertAudio(a, part, 3);
  });

  it('buffers while only the reserve is left, states what it drops, and recovers', async (t) => {
    const a = (await ArchiveSite.open(t, ['a'])).node('a');
    const large = (): Buffer => Buffer.alloc(8 * 2 ** 20);
    a.availableBytes = 4e9;
    await a.waitForAlarms(['recordingDiskFull']);
    const part = a.record().append(6, large);
    const lost = a.record().append(2).end();
    const { manifest } = await a.waitForPart(lost);
    assert.equal([manifest.segments, manifest.lostTail?.durationMs], [[], 4000]);
    assert.not.ok(existsSync(a.pathOf(part)));

    a.availableBytes = 8e9;
    await a.waitForAlarms(['recordingAudioLost', 'recordingDiskLow']);
    const { segments } = (await a.waitForPart(part.append(1).end())).manifest;
    assert.equal(
      segments.map(({ seq, gapBefore }) => gapBefore ?? seq),
      [0, 1, 2, 3, 'diskFull'],
    );
    assert.ok((await a.read(part, 4)).equals(part.segments[6]!));
  });

  it('retries a write that the file system refused', async (t) => {
    const a = (await ArchiveSite.open(t, ['a'])).node('a');
    writeFileSync(join(a.folder, 'calls'), 'in the way');
    const part = a.record().append(3).end();
    await a.waitForAlarms(['recordingDiskFull']);
    rmSync(join(a.folder, 'calls'));
    await a.waitForPart(part);
    await assertAudio(a, part);
    await a.waitForAlarms([]);
  });
});

spec('replication of recordings', { deadlineMs: 30_000 }, (it) => {
  it('closes the parts of a dead node, and converges on its longer version when it returns', async (t) => {
    const site = await ArchiveSite.open(t, ['a', 'b', 'd']);
    const [a, b, d] = [site.node('a'), site.node('b'), site.node('d')];
    await d.stop();
    const part = a.record().append(3);
    await b.waitForPart(part, hasSegments(3));
    a.isCutOff = true;
    await a.waitForPart(part.append(2), hasSegments(5));
    await a.crash();
    site.clock.jump(5000);
    await d.start();
    assert.is(signerOf(d, await d.waitForPart(part, isInterrupted)), 'b');
    await assertAudio(d, part, 3);

    a.isCutOff = false;
    await a.start();
    for (const node of site.nodes) {
      await node.waitForPart(part, (stored) => signerOf(node, stored) === 'a');
      await assertAudio(node, part);
    }
  });

  it('reports a WAN outage, and resumes open and closed parts after it', async (t) => {
    const site = await ArchiveSite.open(t, ['a', 'd']);
    const [a, d] = [site.node('a'), site.node('d')];
    const open = a.record().append(2);
    await d.waitForPart(open, hasSegments(2));
    d.isCutOff = true;
    const closed = a.record().append(40).end();
    await a.waitForPart(closed);
    await a.waitForAlarms(['recordingPeerUnreachable', 'recordingReplicationBehind'], 300_000);
    const [backlog] = (await a.ask('status')).backlog;
    assert.equal([backlog?.target, backlog?.parts, backlog?.bytes], ['d', 1, 40_000]);
    await d.waitForPart(open, isInterrupted);

    d.isCutOff = false;
    await d.waitForPart(open.append(20), hasSegments(22));
    await d.waitForPart(open.end());
    await d.waitForPart(closed);
    await assertAudio(d, open);
    await assertAudio(d, closed);
    await a.waitForAlarms([]);
  });

  it('fills an empty disk, spreads new key packets, and does not bring back an erased recording', async (t) => {
    const site = await ArchiveSite.open(t, ['a', 'b', 'd']);
    const [a, b, d] = [site.node('a'), site.node('b'), site.node('d')];
    const [kept, erased] = [a.record().append(2).end(), a.record().append(2).end()];
    for (const node of site.nodes) for (const part of [kept, erased]) await node.waitForPart(part);
    await d.stop();
    await b.stop();
    await a.ask('putKeyPacket', { ...kept.ids, keyPacket: NEW_KEY });
    assert.equal(await a.ask('erase', erased.ids), { parts: 1 });
    await a.stop();
    rmSync(b.folder, { recursive: true });
    await d.start();
    await b.start();
    await b.waitForPart(erased);

    await a.start();
    const later = b.record().append(1).end();
    for (const node of site.nodes) {
      await node.waitForPart(later);
      const { keyPackets } = await node.waitForPart(
        kept,
        (part) => part.keyPackets[0]?.fingerprint === 'new',
      );
      assert.equal(keyPackets, [NEW_KEY]);
      await assertAudio(node, kept);
      await waitFor(
        'the recording is erased',
        async () => (await node.ask('parts', erased.ids)).parts.length === 0,
      );
      assert.not.ok(existsSync(node.pathOf(erased)));
      assert.not.match(readFileSync(recordPathOf(node, erased), 'utf8'), 'b2xk');
    }
  });

  it('refuses a manifest that was edited, and goes on with later calls', async (t) => {
    const site = await ArchiveSite.open(t, ['a', 'b']);
    const [a, b] = [site.node('a'), site.node('b')];
    await b.stop();
    const forged = a.record().append(2).end();
    await a.waitForPart(forged);
    const json = readFileSync(recordPathOf(a, forged), 'utf8')
      .split('\n')[0]!
      .replace('outpatient', 'emergency');
    writeFileSync(recordPathOf(a, forged), `${json}\n${sha256Of(json)}\n`);
    await b.start();
    await b.waitForPart(a.record().append(1).end());
    await b.waitForAlarms(['recordingCorrupt']);
    assert.equal(await b.ask('parts', forged.ids), { parts: [] });
  });
});

spec('damaged recordings', { deadlineMs: 30_000 }, (it) => {
  it('are never served, and are repaired once another copy is reachable', async (t) => {
    const site = await ArchiveSite.open(t, ['a', 'b']);
    const [a, b] = [site.node('a'), site.node('b')];
    const part = a.record().append(3).end();
    await b.waitForPart(part);
    b.isCutOff = true;
    a.damage(a.pathOf(part));
    await assertRejects(a.read(part), withCode('RECORDING_CORRUPT'));
    await a.waitForAlarms(['recordingCorrupt']);
    b.isCutOff = false;
    await assertAudio(a, part);
    await a.waitForAlarms(['recordingRepaired']);
  });

  it('are found by the scrub, whether a segment or a record is damaged or missing', async (t) => {
    const site = await ArchiveSite.open(t, ['a', 'b']);
    const [a, b] = [site.node('a'), site.node('b')];
    const parts = [0, 1, 2].map(() => a.record().append(3).end());
    for (const part of parts) await b.waitForPart(part);
    await b.stop();
    await a.stop();
    const paths = [a.pathOf(parts[0]!), recordPathOf(a, parts[1]!), recordPathOf(a, parts[2]!)];
    const intact = paths.map((path) => readFileSync(path));
    a.damage(paths[0]!);
    a.damage(paths[1]!);
    rmSync(paths[2]!);
    await a.start();
    await waitFor('the scrub has found all three', async () => {
      site.clock.jump(DAY_MS);
      const { alarms } = await a.ask('status');
      return alarms.some(({ detail }) => detail.includes('3 in total')) || notYet(alarms);
    });
    await b.start();
    await waitFor('the files are restored', () =>
      paths.every((path, at) => readFileSync(path).equals(intact[at]!)),
    );
  });
});

spec('the recording index', { deadlineMs: 40_000 }, (it) => {
  it('catches up after a store outage, and follows key changes and erasure', async (t) => {
    const { client } = await startRqlited(t);
    await applyMigrations(client, { nowWallMs: 0, deadlineMs: 10_000 });
    let isDown = true;
    const store: StorePort = {
      execute: (...args) => (isDown ? Promise.reject(clusterErrors.STORE_CLOSED()) : client.execute(...args)),
      query: (...args) => client.query(...args),
    };
    const rowsOf = (sql: string) => client.query([sql], 'weak', 10_000);
    const site = await ArchiveSite.open(t, ['a', 'b'], store);
    const [a, b] = [site.node('a'), site.node('b')];
    const part = a.record().append(3).end();
    await b.waitForPart(part);
    await a.waitForAlarms(['recordingIndexBehind'], 100_000);

    isDown = false;
    await waitFor(
      'both copies are listed',
      async () => (await rowsOf('SELECT * FROM recording_copies')).length === 2,
    );
    assert.equal(
      await rowsOf('SELECT call_id, node, ended_wall_ms, duration_ms, bytes FROM recording_parts'),
      [{ call_id: part.ids.callId, node: 'a', ended_wall_ms: 1e12 + 6000, duration_ms: 6000, bytes: 3000 }],
    );
    await b.stop();
    await a.ask('putKeyPacket', { ...part.ids, keyPacket: NEW_KEY });
    assert.equal(await rowsOf('SELECT fingerprint FROM recording_keys'), [{ fingerprint: 'new' }]);
    await a.ask('erase', part.ids);
    for (const table of ['parts', 'copies', 'keys'])
      assert.equal(await rowsOf(`SELECT * FROM recording_${table}`), []);
  });
});
