/** Tests the recording archive with real files, mTLS and rqlite. Replication is in test/faults, and S3 in test/interop. */
import { once } from 'node:events';
import { appendFileSync, existsSync, readFileSync, rmSync, truncateSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { ArchiveContract } from '#cluster/contracts/recorder.js';
import { clusterErrors } from '#cluster/errors.js';
import { applyMigrations } from '#cluster/store/migrations.js';
import type { StorePort } from '#cluster/store/store-port.js';
import {
  assertAudio,
  hasSegments,
  isInterrupted,
  NEW_KEY,
  signerOf,
  withCode,
} from '#test/support/recording/archive-checks.js';
import { ArchiveSite } from '#test/support/recording/archive-site.js';
import { assert, assertRejects, spec } from '#test/support/spec.js';
import { openRqlitedStore } from '#test/support/store/test-store.js';
import { waitFor } from '#test/support/wait.js';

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

  it('recovers a part whose unsynced segments reached the disk out of order', async (t) => {
    const a = (await ArchiveSite.open(t, ['a'])).node('a');
    const part = a.record().append(12);
    await a.waitForPart(part, hasSegments(12));
    await a.crash();
    writeFileSync(a.pathOf(part), readFileSync(a.pathOf(part)).fill(0, 4096, 8192));
    await a.start();
    await a.waitForPart(part, isInterrupted);
    await assertAudio(a, part, 4);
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

spec('the recording index', { deadlineMs: 40_000 }, (it) => {
  it('catches up after a store outage, and follows key changes and erasure', async (t) => {
    const client = await openRqlitedStore(t);
    await applyMigrations(client, { nowWallMs: 0, deadlineMs: 10_000 });
    let isDown = true;
    const store: StorePort = {
      // On a busy machine, the archive's own deadline would leave a write to the next pass.
      execute: (statements) =>
        isDown ? Promise.reject(clusterErrors.STORE_CLOSED()) : client.execute(statements, 30_000),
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
    const text = a.record({ callId: part.ids.callId, isTranscript: true }).append(2).end();
    await b.waitForPart(text);
    await waitFor('the transcript is listed without a duration', async () => {
      return (
        (await rowsOf('SELECT * FROM recording_parts WHERE duration_ms = 0 AND bytes = 2000')).length === 1
      );
    });
    await b.stop();
    await a.ask('putKeyPacket', { ...part.ids, keyPacket: NEW_KEY });
    assert.equal(await rowsOf('SELECT fingerprint FROM recording_keys ORDER BY part_id'), [
      { fingerprint: 'new' },
      { fingerprint: 'old' },
    ]);
    await a.ask('erase', part.ids);
    for (const table of ['parts', 'copies', 'keys'])
      assert.equal(await rowsOf(`SELECT * FROM recording_${table}`), []);
  });

  it('does not let a slow write list a recording again after its erasure, or hold up other calls', async (t) => {
    const verbs: string[] = [];
    const release = new AbortController();
    let isHeld = false;
    const store: StorePort = {
      execute: async ([first]) => {
        if (!isHeld && first?.includes(part.ids.callId)) {
          isHeld = true;
          await once(release.signal, 'abort');
        }
        if (first?.includes(part.ids.callId)) verbs.push(first[0].split(' ')[0]!);
      },
      query: async () => [],
    };
    const site = await ArchiveSite.open(t, ['a'], store);
    t.defer(() => {
      release.abort();
    });
    const a = site.node('a');
    const part = a.record().append(1).end();
    await waitFor('the write that lists the part has begun', () => isHeld);
    const erased = a.ask('erase', part.ids);
    await waitFor('the part is erased', async () => (await a.ask('parts', part.ids)).parts.length === 0);
    await a.ask('erase', { callId: site.nextId() });
    release.abort();
    await erased;
    await waitFor('both writes have ended', () => verbs.length >= 2);
    assert.equal(verbs.slice(0, 2), ['INSERT', 'DELETE']);
  });
});
