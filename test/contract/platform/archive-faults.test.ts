/**
 * The archive through crashes, merges, restores, a full disk and 31 years, on real stores.
 * @needs root
 */
import { copyFileSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { AuditLog } from '#cluster/audit/audit-log.js';
import { LocalLog } from '#cluster/audit/local-log.js';
import { createDataKeyFile } from '#cluster/base/data-key-file.js';
import { DAY_MS, HOUR_MS } from '#cluster/base/durations.js';
import { openLog } from '#cluster/base/log.js';
import { salvageRecords } from '#cluster/dr/salvage.js';
import { clusterErrors } from '#cluster/errors.js';
import { RqliteCdrs } from '#cluster/store/cdr/rqlite-cdrs.js';
import { DataKey } from '#cluster/store/data-key.js';
import { applyMigrations } from '#cluster/store/migrations.js';
import type { Statement, StorePort } from '#cluster/store/store-port.js';
import { Restorer } from '#ops/backup/restorer.js';
import { archiveForBackup } from '#web-admin/features/platform/archive/backup-files.js';
import { createTestCa } from '#test/support/pki/test-credentials.js';
import { mountSmallDisk } from '#test/support/small-disk.js';
import { assert, assertRejects, spec, type TestContext } from '#test/support/spec.js';
import { callIdAt, planAgedCalls, type AgedCall } from '#test/support/store/aged-calls.js';
import { ArchiveNodes, emptyStore, openBucket } from '#test/support/store/archive-nodes.js';
import { makeFolder } from '#test/support/store/make-folder.js';
import { startRqlited } from '#test/support/store/rqlited-group.js';
import { dataKey } from '#test/support/store/test-data-key.js';
import { createSeals } from '#test/support/store/test-seals.js';
import { waitFor } from '#test/support/wait.js';

const deadlineMs = 60_000;
const START = Date.parse('2026-03-02T03:00:00Z');
const YEAR_MS = 365.25 * DAY_MS;
const ALWAYS = { fromWallMs: 0, toWallMs: Number.MAX_SAFE_INTEGER, limit: 1000 };
const CALLS = [0, 1, 2].map((hour): AgedCall => ({
  wallMs: START + hour * HOUR_MS,
  caller: `1380013800${String(hour)}`,
}));
const LATE: AgedCall = { wallMs: START + 5 * HOUR_MS, caller: '13800138009' };

const write = (store: StorePort, ...statements: readonly Statement[]) =>
  store.execute(statements, deadlineMs);
const idsOf = (calls: readonly AgedCall[]): readonly string[] => calls.map(({ wallMs }) => callIdAt(wallMs));

async function count(store: StorePort, table: string): Promise<number> {
  return Number(
    (await store.query([`SELECT COUNT(*) AS count FROM ${table}`], 'weak', deadlineMs))[0]?.['count'],
  );
}

async function assertFoundOnce(store: StorePort, calls: readonly AgedCall[], key = dataKey): Promise<void> {
  const cdrs = new RqliteCdrs({ store, dataKey: key, deadlineMs });
  const found = (await cdrs.findCalls(ALWAYS)).toReversed();
  assert.equal(
    found.map(({ callId }) => callId),
    idsOf(calls),
  );
  assert.equal(
    found.map(({ caller }) => caller),
    calls.map(({ caller }) => caller),
  );
  assert.is((await cdrs.findCall(found[0]!.callId))?.steps.length, 4);
}

spec('the archive under faults', { deadlineMs: 280_000 }, (it, before) => {
  let store: StorePort;
  let other: StorePort;
  before({ deadlineMs: 120_000 }, async (t) => {
    [{ client: store }, { client: other }] = await Promise.all([startRqlited(t), startRqlited(t)]);
    for (const one of [store, other]) await applyMigrations(one, { nowWallMs: 0, deadlineMs });
  });

  async function openSite(t: TestContext, nodeIds = ['a', 'b']): Promise<ArchiveNodes> {
    for (const one of [store, other]) await emptyStore(one);
    await write(store, ...planAgedCalls(dataKey, CALLS));
    const nodes = new ArchiveNodes(t, store, nodeIds);
    await nodes.travelTo(START + 60 * DAY_MS);
    return nodes;
  }

  function restorer(
    t: TestContext,
    nodes: ArchiveNodes,
    backup: StorePort,
    into: StorePort,
    key = dataKey,
  ): Restorer {
    const { clock } = nodes;
    const options = { sealed: [], seals: createSeals(into), createdWallMs: START, clock, signal: t.signal };
    return new Restorer({ ...options, backup, store: into, dataKey: key, formerKey: dataKey });
  }

  /** The roll-up would do this. */
  const closePeriods = () => write(store, ['DELETE FROM report_periods']);

  it('finds every record once if the archiver is killed at any write, and old data is then merged and restored', async (t) => {
    const nodes = await openSite(t);
    await write(other, ...planAgedCalls(dataKey, [...CALLS, LATE]));
    // Each life gets one write further, and dies first just before it and then just after it.
    let deaths = 0;
    const live = async (): Promise<void> => {
      let [writes, isDead] = [0, false];
      const fatal = Math.floor(deaths / 2) % 3;
      const whileAlive = <T>(work: () => Promise<T>) =>
        isDead ? Promise.reject(clusterErrors.STORE_CLOSED()) : work();
      const execute: StorePort['execute'] = async (...request) => {
        const isFatal = writes === fatal;
        writes += 1;
        if (!isFatal || deaths % 2 === 1) await store.execute(...request);
        isDead = isFatal;
        if (isFatal) throw clusterErrors.STORE_CLOSED();
      };
      const runner = deaths % 4 < 2 ? 'a' : 'b';
      const archive = nodes.restart(runner, {
        store: {
          execute: (...request) => whileAlive(() => execute(...request)),
          query: (...request) => whileAlive(() => store.query(...request)),
        },
      });
      await archive.jobs[0].run().catch(() => undefined);
      nodes.restart(runner);
      for (const id of ['a', 'b']) await nodes.node(id).jobs[1].run();
      deaths += 1;
    };
    while ((await count(store, 'calls')) + (await count(store, 'agent_states')) > 0) {
      assert.ok(deaths < 40, 'the archiver makes no progress');
      await live();
      await assertFoundOnce(nodes.node('b').store, CALLS);
    }
    assert.ok(deaths >= 6, `it died only ${String(deaths)} times`);

    // The old site has one call that was never replicated, and an earlier revision of another.
    await write(other, ['UPDATE calls SET revision = 1, agent = NULL WHERE call_id = ?', idsOf(CALLS)[0]!]);
    const bringBack = [
      () => salvageRecords({ outdated: other, current: store }, 0),
      () => restorer(t, nodes, other, store).restoreRecords(),
    ];
    for (const bring of bringBack) {
      await bring();
      await closePeriods();
      assert.is(await count(store, 'calls'), 4);
      await nodes.passDays(1);
      do await assertFoundOnce(nodes.node('a').store, [...CALLS, LATE]);
      while (await nodes.turn());
      assert.is(await count(store, 'calls'), 0);
      await assertFoundOnce(nodes.node('b').store, [...CALLS, LATE]);
    }
    const cdrs = new RqliteCdrs({ store: nodes.node('a').store, dataKey, deadlineMs });
    assert.is((await cdrs.findCall(idsOf(CALLS)[0]!))?.call.agent, '1001');
  });

  it('lets no row of an old backup replace a later one that has been archived', async (t) => {
    const nodes = await openSite(t);
    const [rewrapped, erased] = [LATE, { ...LATE, wallMs: LATE.wallMs + HOUR_MS }];
    const [rewrappedId = '', erasedId = ''] = idsOf([rewrapped, erased]);
    const recorded = planAgedCalls(
      dataKey,
      [rewrapped, erased].map((call) => ({ ...call, isRecorded: true })),
    );
    // At the time of the backup one call was still open, and another had a patient that the site has since lost.
    await write(
      other,
      ...planAgedCalls(dataKey, CALLS),
      ...recorded,
      ['UPDATE calls SET revision = 1, ended_wall_ms = NULL WHERE call_id = ?', idsOf(CALLS)[0]!],
      ["INSERT INTO call_patients VALUES (?, 'lost', ?)", idsOf(CALLS)[1]!, START],
    );
    await write(
      store,
      ...recorded,
      ["UPDATE recording_keys SET fingerprint = 'key-2' WHERE part_id = ?", rewrappedId],
      ["INSERT INTO expired_recordings VALUES (?1, ?2, ?2, 'holdReleased', ?2, ?2)", erasedId, erased.wallMs],
    );
    await nodes.settle();
    const history = nodes.node('a').store;
    await restorer(t, nodes, other, history).restoreRecords();
    const tables = ['calls', 'recording_parts', 'recording_keys', 'recording_copies', 'call_patients'];
    const counts = await Promise.all(tables.map((table) => count(store, table)));
    await closePeriods();
    await nodes.passDays(1);
    await nodes.settle();
    const [file] = await history.archive!.list({ series: 'calls' });
    assert.equal(file!.tallies, { parts: 1, 'key-2': 1 });
    assert.equal(counts, [0, 0, 0, 0, 1]);
    assert.equal(await history.archive!.query(file!, ['SELECT patient_ref AS ref FROM call_patients']), [
      { ref: 'lost' },
    ]);
    await assertFoundOnce(history, [...CALLS, rewrapped, erased]);
  });

  it('joins the files that two sites wrote for one day, and registers those that a restored store has forgotten', async (t) => {
    const nodes = await openSite(t);
    await nodes.settle();
    const saved = await store.query(['SELECT * FROM archive_files'], 'weak', deadlineMs);
    // The store returns to a state without the files, and only a late call is archived on a node that lacks them.
    await write(store, ['DELETE FROM archive_files'], ...planAgedCalls(dataKey, [LATE]));
    const lone = new ArchiveNodes(t, store, ['a']);
    await lone.travelTo(nodes.clock.wallMs());
    await lone.settle();
    for (const sha256 of lone.filesOf('a'))
      await archiveForBackup(nodes.node('a')).add(sha256, lone.node('a').copies.pathOf(sha256));
    await nodes.turn();
    assert.is(await count(store, 'archive_files WHERE stored_wall_ms IS NOT NULL'), 2 * saved.length);
    await assertFoundOnce(nodes.node('b').store, [...CALLS, LATE]);
    await nodes.settle();
    assert.is((await nodes.node('a').store.archive!.list({ series: 'calls' })).length, 1);
    await assertFoundOnce(nodes.node('b').store, [...CALLS, LATE]);
  });

  it('returns on new machines, which have another CA and another data key', async (t) => {
    const old = await openSite(t, ['a']);
    await old.settle();
    const key = DataKey.parse(createDataKeyFile());
    const rebuilt = new ArchiveNodes(t, other, ['a', 'b'], { dataKey: key });
    await restorer(t, rebuilt, store, other, key).restoreAccess([]);
    await key.archiveKeysJob(other).run();
    await assertRejects(assertFoundOnce(rebuilt.node('b').store, CALLS, key), /cannot be read/);
    for (const digit of '0123456789abcdef')
      for (const { sha256 } of await archiveForBackup(old.node('a')).list(digit))
        await archiveForBackup(rebuilt.node('a')).add(sha256, old.node('a').copies.pathOf(sha256));
    await assertFoundOnce(rebuilt.node('b').store, CALLS, key);
    const cdrs = new RqliteCdrs({ store: rebuilt.node('b').store, dataKey: key, deadlineMs });
    assert.is((await cdrs.findCalls({ ...ALWAYS, number: CALLS[1]!.caller })).length, 1);
  });

  it('deletes nothing while a disk is full, names the fix, and still answers searches', async (t) => {
    const nodes = await openSite(t);
    const folder = nodes.folderOf('b');
    mountSmallDisk(t, folder, '4m');
    await nodes.settle();
    assert.throws(() => {
      writeFileSync(`${folder}/filler`, Buffer.alloc(5e6));
    }, /ENOSPC/);
    await write(store, ...planAgedCalls(dataKey, [LATE]));
    await nodes.passDays(1);
    for (let turn = 0; turn < 3; turn += 1) await nodes.turn().catch(() => undefined);
    assert.equal(
      nodes
        .node('b')
        .alarms()
        .map(({ code }) => code),
      ['archiveDiskFull'],
    );
    assert.is(await count(store, 'calls'), 1);
    assert.not.ok(readdirSync(folder).some((name) => name.endsWith('.part')));
    await assertFoundOnce(nodes.node('b').store, [...CALLS, LATE]);
    rmSync(`${folder}/filler`);
    await nodes.turn();
    await nodes.settle();
    assert.equal([await count(store, 'calls'), nodes.node('b').alarms()], [0, []]);
  });

  it('reads the files in S3 back, reports one that has rotted, and repairs it from the backup target', async (t) => {
    const nodes = await openSite(t, ['a']);
    await nodes.settle();
    const [file] = await nodes.node('a').store.archive!.list({ series: 'calls' });
    const { sha256 } = file!;
    const backedUp = `${makeFolder(t)}/file`;
    copyFileSync(nodes.node('a').copies.pathOf(sha256), backedUp);
    const { bucket, tier } = openBucket();
    const node = nodes.restart('a', { tier });
    await nodes.passDays(400);
    await nodes.settle();
    bucket.set(sha256, Buffer.from('rotten'));
    for (const days of [181, 1]) {
      await nodes.passDays(days);
      await nodes.turn().catch(() => undefined);
    }
    assert.equal(
      node.alarms().map(({ code }) => code),
      ['archiveFileMissing'],
    );
    await archiveForBackup(node).add(sha256, backedUp);
    await nodes.passDays(1);
    await nodes.settle();
    assert.equal([node.alarms(), nodes.filesOf('a')], [[], []]);
    assert.ok(bucket.get(sha256)!.equals(readFileSync(backedUp)));
  });

  it('keeps a call whose hold is placed while the file without it waits for its copies', async (t) => {
    const nodes = await openSite(t);
    await nodes.settle();
    await nodes.passDays(31 * 365);
    assert.ok(await nodes.turn());
    await write(store, [
      "INSERT INTO legal_holds VALUES ('h', ?, NULL, NULL, '', '', '', 0, NULL)",
      idsOf(CALLS)[1]!,
    ]);
    await nodes.settle();
    await assertFoundOnce(nodes.node('b').store, [CALLS[1]!]);
  });

  it('keeps the store level for 31 years, expires what is not held, and has an audit log that verifies', async (t) => {
    await emptyStore(store);
    const nodes = new ArchiveNodes(t, store, ['a'], { keepYears: 15 });
    const { clock } = nodes;
    const log = openLog({ name: 'test', level: 'silent' });
    const credentials = createTestCa()('admin.a');
    const local = await LocalLog.open({ folder: makeFolder(t), node: 'a', clock, rng: t.rng, log });
    const history = nodes.node('a').store;
    const getCredentials = async () => credentials;
    const site = { siteId: 'box', node: 'a', folder: makeFolder(t), peers: [], vaults: [] };
    const audit = new AuditLog({ ...site, local, store: history, getCredentials, clock, log });
    t.defer(() => audit.stop());
    const callsOf = (year: number): readonly AgedCall[] =>
      CALLS.map((call) => ({
        ...call,
        wallMs: call.wallMs + Math.round((year * YEAR_MS) / DAY_MS) * DAY_MS,
      }));
    const held = [callsOf(0)[1]!, ...callsOf(2)];
    const recorded = { ...LATE, wallMs: LATE.wallMs + 3 * 365 * DAY_MS + DAY_MS, isRecorded: true };
    await write(
      store,
      [
        "INSERT INTO legal_holds VALUES ('call', ?, NULL, NULL, '', '', '', 0, NULL)",
        callIdAt(held[0]!.wallMs),
      ],
      [
        "INSERT INTO legal_holds VALUES ('range', NULL, ?, ?, '', '', '', 0, NULL)",
        held[1]!.wallMs,
        held[3]!.wallMs,
      ],
      ...planAgedCalls(dataKey, [recorded]),
    );
    const rows: number[] = [];
    for (let year = 0; year <= 31; year += 1) {
      const calls = callsOf(year);
      await nodes.travelTo(calls[2]!.wallMs + HOUR_MS);
      await write(store, ...planAgedCalls(dataKey, calls));
      const planEntry = (call: AgedCall): Statement => [
        "INSERT INTO audit_inbox VALUES (?1, 'a', ?2, 'someone', 'numberRevealed', ?1, 'done', '{}')",
        callIdAt(call.wallMs),
        call.wallMs,
      ];
      await write(store, ...calls.map(planEntry));
      await waitFor(
        'the entries are in the log',
        async () => {
          await audit.inboxJob.run();
          return (await count(store, 'audit_inbox')) === 0;
        },
        { deadlineMs },
      );
      await nodes.settle();
      rows.push(
        await count(
          store,
          '(SELECT 1 FROM calls UNION ALL SELECT 1 FROM call_steps UNION ALL SELECT 1 FROM audit_entries)',
        ),
      );
    }
    assert.ok(rows.at(-1)! <= rows[0]! && new Set(rows.slice(5)).size === 1, rows.join());
    const young = Array.from({ length: 16 }, (_, index) => callsOf(16 + index)).flat();
    await assertFoundOnce(history, [...held, recorded, ...young]);
    await audit.verify();
    assert.equal(
      audit.verification.report?.logs.map(({ size, problem }) => [size, problem]),
      [[96, null]],
    );
    const [entry] = await audit.search({ subject: idsOf(CALLS)[0]!, limit: 10 });
    assert.is(entry?.isSigned, true);
  });
});
