/** Tests the move of the archive's files to S3, through a real recorder, against SeaweedFS. */
import { rmSync } from 'node:fs';
import { DAY_MS } from '#cluster/base/durations.js';
import { RqliteCdrs } from '#cluster/store/cdr/rqlite-cdrs.js';
import { applyMigrations } from '#cluster/store/migrations.js';
import { archiveTierOf } from '#web-admin/features/platform/archive/remote-copies.js';
import { watchArchives } from '#web-admin/site-state/service-group.js';
import { S3_KEYS, SeaweedFs } from '#test/support/interop/seaweedfs.js';
import { withCode } from '#test/support/recording/archive-checks.js';
import { ArchiveSite } from '#test/support/recording/archive-site.js';
import { assert, assertRejects, spec } from '#test/support/spec.js';
import { callIdAt, planAgedCalls } from '#test/support/store/aged-calls.js';
import { ArchiveNodes } from '#test/support/store/archive-nodes.js';
import { startRqlited } from '#test/support/store/rqlited-group.js';
import { dataKey } from '#test/support/store/test-data-key.js';

const deadlineMs = 30_000;
const START = Date.parse('2026-03-02T03:00:00Z');

spec('archive files in S3', { deadlineMs: 200_000 }, (it) => {
  it('moves old files once they are read back, fetches them for a search, and deletes expired ones', async (t) => {
    const [server, { client }, recorders] = await Promise.all([
      SeaweedFs.open(t),
      startRqlited(t),
      ArchiveSite.open(t, ['a']),
    ]);
    await applyMigrations(client, { nowWallMs: 0, deadlineMs });
    const callId = callIdAt(START);
    // The note makes the file longer than one chunk.
    const note = "INSERT INTO call_notes VALUES ('n', ?, '', 'x', ?, hex(zeroblob(1500000)), NULL, 0)";
    await client.execute(
      [...planAgedCalls(dataKey, [{ wallMs: START, caller: '13800138000' }]), [note, callId, START]],
      deadlineMs,
    );
    for (const bucket of ['records', 'empty']) await server.createBucket(bucket);
    const { ask } = recorders.node('a');
    const settings = { ...S3_KEYS, endpoint: server.endpoint, bucket: 'records', ageDays: 30 };
    await ask('setS3', { settings });
    const tier = archiveTierOf(watchArchives([{ id: 'a', location: 'site', ask }], recorders.clock));
    const nodes = new ArchiveNodes(t, client, ['a', 'b'], { tier });
    const search = (id: string, number: string) =>
      new RqliteCdrs({ store: nodes.node(id).store, dataKey, deadlineMs }).findCalls({
        fromWallMs: 0,
        toWallMs: 2 * START,
        number,
        limit: 5,
      });
    await nodes.travelTo(START + 60 * DAY_MS);
    await nodes.settle();
    const [file] = await nodes.node('a').store.archive!.list({ series: 'calls' });
    const object = `records/records/${file!.sha256}/000001`;
    assert.is(
      (await server.request('GET', object)).status,
      404,
      'a file of the last year stays on the nodes',
    );

    await nodes.passDays(400);
    await nodes.settle();
    assert.equal([nodes.filesOf('a'), nodes.filesOf('b')], [[], []]);
    assert.equal([await search('b', '13900000000'), nodes.filesOf('b')], [[], []]);
    assert.equal(
      (await search('b', '13800138000')).map((call) => call.callId),
      [callId],
    );
    await assertRejects(
      ask('setS3', { settings: { ...settings, bucket: 'empty' } }),
      withCode('RECORDING_S3_IN_USE'),
    );

    // Node b has the file again, and must repair the object before it deletes that copy.
    await server.request('PUT', object, Buffer.from('damaged'));
    await nodes.passDays(2);
    await nodes.settle();
    assert.equal(nodes.filesOf('b'), []);
    rmSync(nodes.folderOf('a'), { recursive: true });
    nodes.restart('a');
    assert.is((await search('a', '13800138000')).length, 1, 'a new disk reads from S3');

    await nodes.passDays(30 * 366);
    await nodes.settle();
    await nodes.passDays(2);
    await nodes.settle();
    assert.equal([await search('a', '13800138000'), (await server.request('GET', object)).status], [[], 404]);

    await client.execute(
      planAgedCalls(dataKey, [{ wallMs: START + 20 * 366 * DAY_MS, caller: '13800138001' }]),
      deadlineMs,
    );
    await server.kill();
    for (let turn = 0; turn < 5; turn += 1) await nodes.turn().catch(() => undefined);
    await nodes.passDays(1);
    assert.ok(
      nodes
        .node('a')
        .alarms()
        .some(({ params }) => params['detail']?.includes('S3')),
    );
    assert.is((await search('a', '13800138001')).length, 1, 'the local copy stays while S3 is down');
  });
});
