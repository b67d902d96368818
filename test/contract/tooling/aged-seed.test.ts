/** The seed of the benchmark `aged` bypasses the product's writers, so the product's readers check it here. */
import { rm } from 'node:fs/promises';
import { Archive } from '#cluster/archive/archive.js';
import { AuditStore } from '#cluster/audit/audit-store.js';
import { Auditor } from '#cluster/audit/auditor.js';
import { RealClock } from '#cluster/base/clock.js';
import { DAY_MS } from '#cluster/base/durations.js';
import { idTimeMs } from '#cluster/base/ids.js';
import { RqliteCdrs } from '#cluster/store/cdr/rqlite-cdrs.js';
import { DataKey } from '#cluster/store/data-key.js';
import { Past } from '#test/bench/aged/past.js';
import { createSecrets, loadStore } from '#test/bench/aged/seed.js';
import { callerNumberOf } from '#test/bench/aged/template-day.js';
import { createTestCa } from '#test/support/pki/test-credentials.js';
import { assert, spec } from '#test/support/spec.js';
import { archiveOptionsOf } from '#test/support/store/archive-nodes.js';
import { makeFolder } from '#test/support/store/make-folder.js';

const CALLS = 300;
const clock = new RealClock();

spec('the seed of an aged site', { deadlineMs: 90_000 }, (it) => {
  it('has signed, consistent files and an audit log that verifies', async (t) => {
    const [secrets, folder] = [createSecrets(), `${makeFolder(t)}/archive`];
    const past = await Past.create(makeFolder(t), secrets, CALLS);
    await past.addToStore({ oldest: 2, newest: 1 });
    await past.register(await past.writeArchive(folder, { oldest: 61, newest: 41 }));
    const { client } = await loadStore(t, past.storePath);
    const dataKey = DataKey.parse(secrets.dataKey);
    const getCredentials = async () => createTestCa(secrets.ca)('admin.b');
    const open = (): Archive => new Archive({ ...archiveOptionsOf(client, folder), dataKey, getCredentials });

    // Without its notes and indexes, a node verifies each file's signature and hash, and derives them again.
    const seeded = await open().copies.readNotes();
    for (const sha256 of seeded.keys())
      for (const kind of ['json', 'index']) await rm(`${folder}/${sha256}.${kind}`);
    const { store, copies, register, jobs } = open();
    await jobs[1].run();
    const derived = await copies.readNotes();
    const { current } = await register.read();
    assert.is(current.length, 2 * 21);
    for (const file of current) {
      assert.is(derived.get(file.sha256)?.indexSha256, seeded.get(file.sha256)?.indexSha256);
      assert.equal(await store.archive!.query(file, ['PRAGMA integrity_check']), [{ integrity_check: 'ok' }]);
    }

    const cdrs = new RqliteCdrs({ store, dataKey, deadlineMs: 30_000 });
    const number = callerNumberOf(1, CALLS - 1);
    const found = await cdrs.findCalls({ fromWallMs: 0, toWallMs: clock.wallMs(), number, limit: 10 });
    const daysAgoOf = (wallMs: number): number =>
      Math.floor(clock.wallMs() / DAY_MS) - Math.floor(wallMs / DAY_MS);
    assert.equal(
      found.map(({ openedWallMs }) => daysAgoOf(openedWallMs)),
      [1, 41, 61],
    );
    for (const { callId, caller, openedWallMs, endedWallMs } of found) {
      const { steps } = (await cdrs.findCall(callId))!;
      assert.equal(
        [caller, idTimeMs(callId), steps.length, steps.at(-1)?.wallMs],
        [number, openedWallMs, 8, endedWallMs],
      );
    }

    const auditor = new Auditor({
      panels: [],
      vaults: [],
      store: new AuditStore(store),
      getCredentials,
      clock,
    });
    const { logs } = await auditor.verify('all');
    assert.equal(
      logs.map(({ verifiedHead, problem }) => [verifiedHead?.size, problem]),
      [[2 * 3 * CALLS, null]],
    );
  });
});
