/** The archive of closed records, with three nodes on a test store. test/faults/platform has its crashes and its 31 years. */
import { copyFileSync, readFileSync, rmSync, statSync, utimesSync, writeFileSync } from 'node:fs';
import { RollUp } from '#appliance/business/workforce/reports/index.js';
import { findContactIds } from '#appliance/business/governance/sharing/index.js';
import type { ServiceContext } from '#appliance/business/base/context.js';
import { withArchiveFolder } from '#cluster/archive/archive-reader.js';
import { FakeClock } from '#cluster/base/clock.js';
import { createDataKeyFile } from '#cluster/base/data-key-file.js';
import { DAY_MS, HOUR_MS } from '#cluster/base/durations.js';
import { sha256Of } from '#cluster/base/sha256.js';
import type { PatientCard } from '#cluster/contracts/business.js';
import { endingLookups } from '#cluster/store/cdr/call-numbers.js';
import { RqliteCdrs } from '#cluster/store/cdr/rqlite-cdrs.js';
import { DataKey } from '#cluster/store/data-key.js';
import { applyMigrations } from '#cluster/store/migrations.js';
import type { Statement, StorePort } from '#cluster/store/store-port.js';
import { Store } from '#cluster/store/store.js';
import { archiveForBackup } from '#web-admin/features/platform/archive/backup-files.js';
import { findRecordings } from '#web-admin/features/recording/recordings/recording-index.js';
import { REPORT_DIRECTORY } from '#test/support/reports/report-site.js';
import { assert, assertRejects, spec, type TestContext } from '#test/support/spec.js';
import { callIdAt, planAgedCalls } from '#test/support/store/aged-calls.js';
import { ArchiveNodes, emptyStore, openBucket } from '#test/support/store/archive-nodes.js';
import { makeFolder } from '#test/support/store/make-folder.js';
import { openTestStore } from '#test/support/store/test-store.js';
import { dataKey } from '#test/support/store/test-data-key.js';

const deadlineMs = 20_000;
const START = Date.parse('2026-03-02T03:00:00Z');
/** Three calls on each of three days. Every third is recorded and has a patient. */
const CALLS = Array.from({ length: 9 }, (_, index) => ({
  wallMs: START + Math.floor(index / 3) * DAY_MS + (index % 3) * HOUR_MS,
  caller: `1380013800${String(index)}`,
  ...(index % 3 === 0 && { isRecorded: true, patientRef: 'p1' }),
}));
const IDS = CALLS.map(({ wallMs }) => callIdAt(wallMs));
const ALWAYS = { fromWallMs: 0, toWallMs: Number.MAX_SAFE_INTEGER, limit: 100 };

async function openSite(t: TestContext, client: StorePort, nodeIds?: string[]) {
  await emptyStore(client);
  const write = (...statements: readonly Statement[]) => client.execute(statements, deadlineMs);
  await write(...planAgedCalls(dataKey, CALLS));
  const nodes = new ArchiveNodes(t, client, nodeIds);
  await nodes.travelTo(START + 60 * DAY_MS);
  const count = async (table: string): Promise<unknown> =>
    (await client.query([`SELECT COUNT(*) AS count FROM ${table}`], 'weak', deadlineMs))[0]?.['count'];
  const cdrsOf = (store: StorePort, key = dataKey) => new RqliteCdrs({ store, dataKey: key, deadlineMs });
  const cdrs = (id = 'a') => cdrsOf(nodes.node(id).store);
  const storeOf = (id = 'a') => new Store(nodes.node(id).store, nodes.clock);
  const listIds = async (id = 'a') =>
    (await cdrs(id).findCalls(ALWAYS)).map(({ callId }) => callId).toReversed();
  const alarms = (id: string) =>
    nodes
      .node(id)
      .alarms()
      .map(({ code, params }) => `${code} ${params['node'] ?? ''}`);
  return { nodes, write, count, cdrs, cdrsOf, storeOf, listIds, alarms };
}

spec('the archive', { deadlineMs: 60_000 }, (it, before) => {
  let client: StorePort;
  before({ deadlineMs: 60_000 }, async (t) => {
    client = await openTestStore(t);
    await applyMigrations(client, { nowWallMs: 0, deadlineMs });
  });

  it('answers every search as before, at each step and on every node', async (t) => {
    const { nodes, count, cdrs, storeOf } = await openSite(t, client);
    const card = { ref: 'p1', mergedRefs: [] } as unknown as PatientCard;
    const readAll = async (id: string) => {
      const first = await cdrs(id).findCalls({ ...ALWAYS, limit: 4 });
      return {
        first,
        second: await cdrs(id).findCalls({ ...ALWAYS, limit: 4, before: first.at(-1)! }),
        byNumber: await cdrs(id).findCalls({ ...ALWAYS, number: '8004' }),
        byParty: await cdrs(id).findCalls({ ...ALWAYS, party: ['13800138001'] }),
        one: await cdrs(id).findCall(IDS[0]!),
        recordings: await findRecordings(storeOf(id), dataKey, { limit: 2 }),
        ofPatient: await findContactIds({ store: storeOf(id) } as ServiceContext, card),
      };
    };
    const earlier = await readAll('a');
    assert.equal(
      [earlier.second.length, earlier.byNumber.length, earlier.byParty.length, earlier.ofPatient.length],
      [4, 1, 1, 3],
    );
    while (await nodes.turn()) assert.equal(await readAll('b'), earlier);
    for (const table of ['calls', 'call_steps', 'recording_keys', 'agent_states', 'archive_batch'])
      assert.is(await count(table), 0, table);
    for (const id of ['a', 'b', 'd']) assert.equal(await readAll(id), earlier, id);
  });

  it('reads only the calls with a number, also in older files once it has indexed them again', async (t) => {
    const { nodes, write, cdrs, storeOf } = await openSite(t, client, ['a']);
    const { caller, wallMs } = CALLS[3]!;
    const frequent = Array.from({ length: 101 }, (_, at) => ({
      wallMs: wallMs + 1 + at,
      caller: '13900139000',
    }));
    await write(...planAgedCalls(dataKey, [...frequent, { wallMs: wallMs + 500, caller, isRecorded: true }]));
    await nodes.settle();
    const file = (await nodes.node('a').store.archive!.list({ series: 'calls' }))[1]!;
    const keysOf = (number: string) =>
      nodes.node('a').store.archive!.findKeys(file, endingLookups(dataKey, number));
    const search = async () => [
      (await cdrs().findCalls({ ...ALWAYS, number: caller })).map(({ callId }) => callId),
      (await findRecordings(storeOf(), dataKey, { number: '8003', limit: 9 })).map(({ callId }) => callId),
      (await cdrs().findCalls({ ...ALWAYS, number: '13900139000', limit: 200 })).length,
    ];
    const ids = [callIdAt(wallMs + 500), IDS[3]];
    assert.equal([await keysOf(caller), await keysOf('13900139000')], [ids.toReversed(), undefined]);
    assert.equal(await search(), [ids, ids, 101]);

    // An older index is the first half, and its note does not have the flag.
    const { copies } = nodes.node('a');
    const index = readFileSync(copies.pathOf(file.sha256, 'index'));
    const old = index.subarray(0, index.length / 2);
    writeFileSync(copies.pathOf(file.sha256, 'index'), old);
    const note = {
      ...(await copies.readNotes()).get(file.sha256),
      indexSha256: sha256Of(old),
      hasRowids: undefined,
    };
    writeFileSync(copies.pathOf(file.sha256, 'json'), JSON.stringify(note));
    nodes.restart('a');
    assert.equal([await keysOf(caller), await search()], [undefined, [ids, ids, 101]]);
    await nodes.settle();
    assert.equal(await keysOf(caller), ids.toReversed());
  });

  it('keeps open and recent records, and moves nothing while the clock is not trusted', async (t) => {
    const { nodes, write, count, listIds } = await openSite(t, client);
    await write(
      ['UPDATE calls SET ended_wall_ms = NULL WHERE call_id = ?', IDS[0]!],
      ['DELETE FROM report_periods'],
    );
    await nodes.travelTo(START + 42 * DAY_MS);
    nodes.clock.shiftMs += 3650 * DAY_MS;
    await nodes.settle();
    assert.is(await count('calls'), 9);
    nodes.clock.shiftMs -= 3650 * DAY_MS;
    await nodes.settle();
    assert.equal([await count('calls'), await listIds()], [4, IDS]);
  });

  it('deletes nothing until two other nodes have the file, and names the node that it waits for', async (t) => {
    const { nodes, count, alarms } = await openSite(t, client);
    nodes.down.add('d');
    for (let turn = 0; turn < 3; turn += 1) await nodes.turn();
    await nodes.passDays(1);
    await nodes.turn();
    assert.equal([await count('calls'), alarms('a')], [9, ['archiveWaiting d']]);
    nodes.down.clear();
    await nodes.turn();
    await nodes.settle();
    assert.equal([await count('calls'), alarms('a')], [0, []]);
  });

  it('keeps a record that changes just before its deletion, and adds late rows to its day', async (t) => {
    const { nodes, write, count, cdrs, storeOf } = await openSite(t, client);
    const change: Statement = [
      "UPDATE calls SET disposition = 'late', disposition_wall_ms = 5 WHERE call_id = ?",
      IDS[0]!,
    ];
    nodes.restart('a', {
      store: {
        query: (...request) => client.query(...request),
        execute: async (statements) => {
          if (statements.some(([sql]) => sql.startsWith('DELETE FROM calls')))
            await write(change, ['DELETE FROM report_periods']);
          await write(...statements);
        },
      },
    });
    await nodes.settle();
    // A recorder indexes a call again when it moves the audio to S3.
    await write(
      [
        "INSERT INTO recording_parts VALUES (?1, ?1, 'a', 'outpatient', ?2, ?2 + 60000, 60000, 9, '')",
        IDS[3]!,
        CALLS[3]!.wallMs,
      ],
      ["INSERT INTO recording_copies VALUES (?, 's3')", IDS[3]!],
    );
    const findRecording = async () => findRecordings(storeOf(), dataKey, { callId: IDS[3]!, limit: 5 });
    assert.equal(
      (await findRecording()).map(({ call }) => call?.caller),
      [CALLS[3]!.caller],
    );
    await nodes.settle();
    assert.equal([await count('calls'), await count('recording_parts')], [0, 0]);
    assert.is((await cdrs().findCall(IDS[0]!))?.call.disposition, 'late');
    assert.equal((await findRecording())[0]?.copies, ['s3']);
    assert.is(nodes.filesOf('d').length, 8);
    await nodes.passDays(2);
    await nodes.settle();
    assert.is(nodes.filesOf('d').length, 6, 'the replaced files are deleted');
  });

  it('repairs a changed, rotten or lost file from a copy, and reports one that has none', async (t) => {
    const { nodes, listIds, cdrs, alarms } = await openSite(t, client);
    await nodes.settle();
    const [file] = await nodes.node('a').store.archive!.list({ series: 'calls' });
    const pathOf = (id: string, kind = 'sqlite'): string => `${nodes.folderOf(id)}/${file!.sha256}.${kind}`;
    const intact = readFileSync(pathOf('a'));
    const forged = Buffer.from(intact.toString('latin1').replaceAll('reception', 'pharmacy!'), 'latin1');

    const index = readFileSync(pathOf('a', 'index'));
    const damagedIndexes = {
      zeroed: Buffer.alloc(index.length),
      emptied: Buffer.alloc(0),
      cut: index.subarray(0, 8),
      wrongRows: Buffer.concat([index.subarray(0, -4088), Buffer.alloc(4088, 1)]),
      flipped: index.map((byte, at) => (at % 4 === 0 ? byte ^ 1 : byte)),
    };
    for (const [name, content] of Object.entries(damagedIndexes)) {
      writeFileSync(pathOf('a', 'index'), content);
      const found = await cdrs().findCalls({ ...ALWAYS, number: '13800138008' });
      assert.is(found.length, 1, `a search misses a call if the index is ${name}`);
    }

    writeFileSync(pathOf('a'), forged);
    assert.ok((await cdrs().findCalls(ALWAYS)).every(({ department }) => department === 'reception'));
    assert.ok(readFileSync(pathOf('a')).equals(intact));

    // Rot changes no modification time, so the scrub must find it.
    utimesSync(pathOf('b'), 1000, 1000);
    await listIds('b');
    writeFileSync(pathOf('b'), forged);
    utimesSync(pathOf('b'), 1000, 1000);
    writeFileSync(pathOf('b', 'index'), Buffer.alloc(statSync(pathOf('b', 'index')).size));
    rmSync(pathOf('d'));
    await nodes.passDays(31);
    await nodes.settle();
    for (const id of ['b', 'd']) assert.ok(readFileSync(pathOf(id)).equals(intact), id);
    assert.is((await cdrs('b').findCalls({ ...ALWAYS, number: '8008' })).length, 1);

    for (const id of ['a', 'b', 'd']) writeFileSync(pathOf(id), forged);
    await assertRejects(listIds(), /records of 2026-03-04 cannot be read/);
    await nodes.passDays(1);
    await assertRejects(nodes.node('a').jobs[1].run(), /intact copy/);
    await nodes.passDays(1);
    assert.equal(alarms('a'), ['archiveFileMissing a']);
  });

  it('hides nothing from the business process or a panel, whatever a writer does to the register', async (t) => {
    const { nodes, write, listIds, cdrsOf } = await openSite(t, client, ['a']);
    await nodes.settle();
    const [third, second, first] = await nodes.node('a').store.archive!.list({ series: 'calls' });
    const business = cdrsOf(withArchiveFolder(client, nodes.folderOf('a'), new FakeClock()));
    const unsigned = { ...first!, sha256: 'f'.repeat(64), records: 0, replaces: [first!.sha256] };
    const attacks: readonly Statement[] = [
      ["INSERT INTO archive_files VALUES (?, 1, ?, '{}')", unsigned.sha256, JSON.stringify(unsigned)],
      ["UPDATE archive_files SET manifest = json_set(manifest, '$.records', 0), stored_wall_ms = 1"],
      ['UPDATE archive_files SET stored_wall_ms = NULL WHERE sha256 = ?', second!.sha256],
      ['DELETE FROM archive_files WHERE sha256 = ?', third!.sha256],
    ];
    for (const attack of attacks) {
      await write(attack);
      const found = (await business.findCalls(ALWAYS)).map(({ callId }) => callId).toReversed();
      assert.equal([found, await listIds()], [IDS, IDS], attack[0]);
    }
    const path = nodes.node('a').copies.pathOf(third!.sha256);
    writeFileSync(path, readFileSync(path, 'latin1').replaceAll('reception', 'pharmacy!'), 'latin1');
    await assertRejects(business.findCalls(ALWAYS), /missing or damaged/);
  });

  it('refuses a file that no panel of the site has signed', async (t) => {
    const { nodes, write, count } = await openSite(t, client);
    await nodes.node('a').jobs[0].run();
    await write(["UPDATE archive_files SET manifest = json_set(manifest, '$.records', 1000)"]);
    for (let turn = 0; turn < 3; turn += 1) await nodes.turn();
    assert.equal([nodes.filesOf('b'), await count('calls')], [[], 9]);
  });

  it('neither hides nor deletes a file for a writer of the store who changes the register', async (t) => {
    const { nodes, write, listIds } = await openSite(t, client);
    await nodes.settle();
    const [third, second, first] = await nodes.node('a').store.archive!.list({ series: 'calls' });
    const forge = (sha256: string, change: object): Statement => [
      'UPDATE archive_files SET manifest = json_patch(manifest, ?) WHERE sha256 = ?',
      JSON.stringify(change),
      sha256,
    ];
    // A late row makes the archiver sign the next version of the first day.
    await write(forge(first!.sha256, { replaces: [second!.sha256] }), forge(third!.sha256, { series: 'x' }), [
      "INSERT INTO call_patients (call_id, patient_ref, wall_ms) VALUES (?, 'p2', ?)",
      IDS[1]!,
      START,
    ]);
    for (const id of ['a', 'b', 'd']) nodes.restart(id);
    for (let pass = 0; pass < 2; pass += 1) {
      await nodes.passDays(2);
      await nodes.settle();
    }
    assert.ok(nodes.filesOf('d').includes(second!.sha256), 'the file of the second day was deleted');
    assert.equal(await listIds(), IDS);

    const unsigned = { ...second!, sha256: 'f'.repeat(64), records: 0, replaces: [second!.sha256] };
    await write([
      "INSERT INTO archive_files VALUES (?, 1, ?, '{}')",
      unsigned.sha256,
      JSON.stringify(unsigned),
    ]);
    assert.equal(await listIds(), IDS);
    // A rebuilt node has no files yet, so the backup target has the only copies.
    for (const node of [nodes.node('a'), new ArchiveNodes(t, client, ['a']).node('a')]) {
      const listed = await archiveForBackup(node).list(second!.sha256.charAt(0));
      assert.is(listed.find(({ sha256 }) => sha256 === second!.sha256)?.removedWallMs ?? null, null);
    }
  });

  it('completes no expiry at a promoted site before the holds of the old one have arrived', async (t) => {
    const { nodes, write, listIds } = await openSite(t, client);
    t.defer(() => write(['DELETE FROM site_merges']));
    await nodes.settle();
    await nodes.passDays(31 * 365);
    assert.ok(await nodes.turn());
    await write(["INSERT INTO site_merges (epoch, node_id, promoted_wall_ms) VALUES (2, 'a', 0)"]);
    await nodes.settle('d');
    await write(
      ["INSERT INTO legal_holds VALUES ('h', ?, NULL, NULL, '', '', '', 0, NULL)", IDS[1]!],
      ["UPDATE site_merges SET state = 'merged'"],
    );
    await nodes.settle('d');
    // The others have a recording.
    assert.equal(await listIds('d'), [IDS[0], IDS[1], IDS[3], IDS[6]]);
  });

  it('offers the backup target a file that has just been replaced, and takes back one that S3 has lost', async (t) => {
    const { nodes, write, listIds } = await openSite(t, client);
    await nodes.settle();
    const [file, , replaced] = await nodes.node('a').store.archive!.list({ series: 'calls' });
    const { sha256 } = file!;
    await write(["INSERT INTO call_patients (call_id, patient_ref, wall_ms) VALUES (?, 'p2', 1)", IDS[1]!]);
    await nodes.settle();
    assert.ok(await archiveForBackup(nodes.node('a')).open(replaced!.sha256), 'the replaced file is offered');

    const { bucket, tier } = openBucket();
    const backedUp = `${makeFolder(t)}/file`;
    copyFileSync(nodes.node('a').copies.pathOf(sha256), backedUp);
    for (const id of ['a', 'b', 'd']) nodes.restart(id, { tier });
    await nodes.passDays(400);
    await nodes.settle();
    const backup = archiveForBackup(nodes.node('a'));
    assert.equal([await backup.has(sha256), nodes.filesOf('a')], [true, []]);
    bucket.delete(sha256);
    assert.is(await backup.has(sha256), false);
    await backup.add(sha256, backedUp);
    await nodes.passDays(2);
    await nodes.settle();
    assert.equal([bucket.has(sha256), await listIds('b')], [true, IDS]);
  });

  it('is read and searched after a key rotation', async (t) => {
    const { nodes, cdrsOf } = await openSite(t, client);
    await nodes.settle();
    const oldLine = dataKey.decrypt('archive_keys.sealed', String(dataKey.planKeepKeys()[0]?.[2]));
    const rotated = DataKey.parse(`${createDataKeyFile()}${oldLine}`);
    const found = await cdrsOf(nodes.node('d').store, rotated).findCalls({
      ...ALWAYS,
      number: '13800138004',
    });
    assert.equal(
      found.map(({ caller }) => caller),
      ['13800138004'],
    );
  });

  it("keeps a day's figures when a late change has it rolled up again", async (t) => {
    const { nodes, write, count, storeOf } = await openSite(t, client);
    const rollUp = async () => {
      const store = storeOf();
      const context = {
        store,
        dataKey,
        clock: nodes.clock,
        timeZone: 'Asia/Shanghai',
        directory: () => REPORT_DIRECTORY,
      };
      await write(['UPDATE report_periods SET changes = changes + 1']);
      await new RollUp(context).run();
      return [
        await store.scan(['SELECT * FROM report_days']),
        await store.scan(['SELECT * FROM report_agent_days']),
      ];
    };
    const sumUp = () =>
      storeOf().mergedHistory(['SELECT COUNT(*) AS count FROM report_segments'], {
        ...ALWAYS,
        series: 'activity',
      });
    const earlier = await rollUp();
    await nodes.settle();
    assert.equal([await count('report_segments'), await sumUp()], [0, [{ count: 9 }]]);
    assert.equal(await rollUp(), earlier);
    assert.equal([await count('report_segments'), await sumUp()], [9, [{ count: 9 }]]);
    await nodes.settle();
    assert.equal([await count('report_segments'), nodes.filesOf('a').length], [0, 6]);
  });
});
