import { StoredCallbacks } from '#appliance/call-control/callbacks/callback-recovery.js';
import { FakeClock } from '#cluster/base/clock.js';
import { openLog } from '#cluster/base/log.js';
import type { SiteRole } from '#cluster/site-role/decide-site-role.js';
import type { CallbackRecord } from '#cluster/store/cdr/cdr-port.js';
import { assert, spec } from '#test/support/spec.js';
import { FakeCdrs } from '#test/support/fakes/fake-call-records.js';

const log = openLog({ name: 'test', level: 'silent' });
const ASK_MS = 2000;
const AGAIN_MS = 10_000;

function callbackRecord(entryId: string, homeNodeId = 'a'): CallbackRecord {
  return {
    entryId,
    callId: `of-${entryId}`,
    generation: 1,
    department: 'fever',
    priority: 0,
    skills: [],
    trigger: undefined,
    number: '13800138000',
    trunkId: 'main',
    homeNodeId,
    arrivedWallMs: 5,
    attempts: 0,
    reason: 'requested',
    state: 'waiting',
  };
}

/** Opens a store with callback records that were written before the process started. */
async function openBench(callbacks: readonly CallbackRecord[], clockWrongByMs = 0) {
  const clock = new FakeClock();
  const records = new FakeCdrs('a', clock);
  for (const one of callbacks) records.callback(one);
  const bench = {
    clock,
    records,
    isUnavailable: false,
    role: 'full' as SiteRole,
    pending: new Set<string>(),
    unwrittenMs: 0,
    known: new Set<string>(),
    recalled: [''],
  };
  bench.recalled = [];
  await clock.advance(1000);
  clock.jumpWall(clockWrongByMs);
  const stored = new StoredCallbacks({
    store: {
      findCallbacks: (homeNodeId, beforeWallMs) =>
        bench.isUnavailable
          ? Promise.reject(new Error('unavailable'))
          : records.findCallbacks(homeNodeId, beforeWallMs),
      findFinished: (entryIds) => records.findFinished(entryIds),
    },
    oldestUnwrittenMs: () => bench.unwrittenMs,
    siteRole: () => bench.role,
    settled: () => Promise.resolve(),
    isKnown: (entryId) => bench.known.has(entryId) || bench.recalled.includes(entryId),
    callbacks: {
      restoreFromStore: ({ entryId }) => bench.recalled.push(entryId),
      listPendingIds: () => [...bench.pending],
      drop: (entryId) => bench.pending.delete(entryId),
    },
    clock,
    log,
  });
  const soon = async (ms = 0): Promise<readonly string[]> => {
    await clock.advance(ms);
    for (let turn = 0; turn < 10; turn += 1) await Promise.resolve();
    return bench.recalled;
  };
  return Object.assign(bench, { stored, soon });
}

spec('callback recovery from the store', (it) => {
  it('restores callbacks once, on the holder of their service address', async () => {
    const { stored, soon } = await openBench([
      callbackRecord('1'),
      callbackRecord('2'),
      callbackRecord('3', 'b'),
    ]);
    stored.onHolder('a', true);
    stored.onHolder('b', false);
    assert.equal(await soon(), ['1', '2']);
    stored.onHolder('a', true);
    assert.equal(await soon(ASK_MS), ['1', '2']);
    stored.onHolder('b', true);
    assert.equal(await soon(), ['1', '2', '3']);
  });

  it('skips callbacks that live state already has', async () => {
    const bench = await openBench([callbackRecord('1'), callbackRecord('2')]);
    bench.known.add('1');
    bench.stored.onHolder('a', true);
    assert.equal(await bench.soon(), ['2']);
  });

  it('retries until the store responds', async () => {
    const bench = await openBench([callbackRecord('1')]);
    bench.isUnavailable = true;
    bench.stored.onHolder('a', true);
    assert.equal(await bench.soon(ASK_MS), []);
    bench.isUnavailable = false;
    assert.equal(await bench.soon(ASK_MS), ['1']);
  });

  it("waits for the previous process's unwritten records, which may complete a callback", async () => {
    const bench = await openBench([callbackRecord('1')]);
    bench.unwrittenMs = 60_000;
    bench.stored.onHolder('a', true);
    assert.equal(await bench.soon(), []);
    bench.records.callback({ ...callbackRecord('1'), state: 'done', attempts: 1 });
    bench.unwrittenMs = 0;
    assert.equal(await bench.soon(ASK_MS), []);
  });

  it('waits until the site is in service, because the DR site may have served the callbacks', async () => {
    const bench = await openBench([callbackRecord('1'), callbackRecord('2')]);
    bench.role = 'isolated';
    bench.stored.onHolder('a', true);
    assert.equal(await bench.soon(ASK_MS), []);
    bench.records.callback({ ...callbackRecord('1'), state: 'done' });
    bench.role = 'full';
    assert.equal(await bench.soon(AGAIN_MS), ['2']);
  });

  it('restores an emergency while isolated, but not while fenced', async () => {
    for (const role of ['isolated', 'fenced'] as const) {
      const bench = await openBench([{ ...callbackRecord('1'), trigger: 'lost' }]);
      bench.role = role;
      bench.stored.onHolder('a', true);
      assert.equal(await bench.soon(ASK_MS), role === 'isolated' ? ['1'] : []);
    }
  });

  it("restores a request that arrives late from the partner's journal", async () => {
    const bench = await openBench([]);
    bench.stored.onHolder('a', true);
    await bench.soon(600_000);
    bench.clock.jumpWall(-3_600_000);
    bench.records.callback(callbackRecord('1'));
    bench.clock.jumpWall(3_600_000);
    assert.equal(await bench.soon(AGAIN_MS), ['1']);
  });

  it('drops a queued request that the DR site has taken over', async () => {
    const bench = await openBench([callbackRecord('1'), callbackRecord('2')]);
    bench.pending = new Set(['1', '2', 'unwritten']);
    bench.role = 'fenced';
    bench.stored.onHolder('a', true);
    await bench.soon(ASK_MS);
    bench.records.callback({ ...callbackRecord('1'), generation: 2, state: 'done' });
    await bench.soon(AGAIN_MS);
    assert.equal([...bench.pending], ['2', 'unwritten']);
  });

  it('stops when the address has moved in the meantime', async () => {
    const bench = await openBench([callbackRecord('1')]);
    bench.isUnavailable = true;
    bench.stored.onHolder('a', true);
    await bench.soon();
    bench.stored.onHolder('a', false);
    bench.isUnavailable = false;
    assert.equal(await bench.soon(ASK_MS), []);
    bench.stored.onHolder('a', true);
    assert.equal(await bench.soon(), ['1']);
  });

  it('restores callbacks when the clock was wrong at start-up and is corrected later', async () => {
    for (const wrongByMs of [-3_600_000, 3_600_000]) {
      const bench = await openBench([callbackRecord('1')], wrongByMs);
      bench.stored.onHolder('a', true);
      await bench.soon(ASK_MS);
      bench.clock.jumpWall(-wrongByMs);
      assert.equal(await bench.soon(AGAIN_MS), ['1'], `the clock was wrong by ${String(wrongByMs)} ms`);
    }
  });

  it('ignores records written since the process started', async () => {
    const bench = await openBench([]);
    bench.records.callback(callbackRecord('1'));
    bench.stored.onHolder('a', true);
    assert.equal(await bench.soon(), []);
  });
});
