/** How a node follows the epoch (docs/adr/0055), with stores that only record what they are sent. */
import { FakeClock } from '#cluster/base/clock.js';
import { openLog } from '#cluster/base/log.js';
import type { EpochReport, EpochState } from '#cluster/contracts/node-service.js';
import { EpochKeeper } from '#cluster/dr/epoch-keeper.js';
import { FIRST_EPOCH } from '#cluster/dr/epoch-state.js';
import { HOLD_UNFINISHED, planEndMerge } from '#cluster/dr/held-work.js';
import type { Statement } from '#cluster/store/store-port.js';
import { FakeEpochFile } from '#test/support/fakes/fake-epoch-file.js';
import { assert, spec } from '#test/support/spec.js';

const NOW = Date.parse('2030-01-01');
const PROMOTED = { epoch: 1, storeMode: 'sole', phase: 'serving', mustHoldWork: true } as const;
const log = openLog({ name: 'test', level: 'silent' });

function reportOf(changes: Partial<EpochReport> = {}): EpochReport {
  return { ...FIRST_EPOCH, wallMs: NOW, isStoreReady: true, ...changes };
}

function start(nodeId: 'a' | 'd', state: Partial<EpochState> = {}, reports = new Map<string, EpochReport>()) {
  const clock = new FakeClock({ wallMs: NOW, monotonicMs: 500_000 });
  const file = new FakeEpochFile(state);
  const fences: boolean[] = [];
  const writes: [store: string, statements: readonly Statement[]][] = [];
  const rqlited = {
    isLaunched: true,
    isReady: true,
    isWritable: true,
    members: ['d.1 Voter', 'a.1.salvage Voter'],
    restarts: 0,
    tables: [] as object[],
    onWrite: (): unknown => undefined,
  };
  const storeOf = (id: string) =>
    ({
      isReady: async () => rqlited.isReady,
      isMember: async (raftId: string, suffrage: string) => rqlited.members.includes(`${raftId} ${suffrage}`),
      query: async ([sql]: Statement) => (sql.includes('sqlite_master') ? rqlited.tables : []),
      execute: async (statements: readonly Statement[]) => {
        if (!rqlited.isWritable) throw new Error('disk full');
        rqlited.onWrite();
        writes.push([id, statements]);
      },
    }) as never;
  const peers = ['a', 'b', 'd']
    .filter((id) => id !== nodeId)
    .map((id) => ({ id, address: id, location: id === 'd' ? 'dr' : 'primary' }));
  const keeper = new EpochKeeper({
    file: file as never,
    topology: { own: { id: nodeId, address: nodeId }, peers, raftPort: 4002, raftLoopback: 'lo' },
    takeOver: async () => undefined,
    launchedFile: '',
    members: { find: async () => undefined, order: async () => undefined },
    queryPeer: async ({ id }) => reports.get(id),
    storeOf,
    outdatedStore: storeOf('outdated'),
    restartStore: async () => (rqlited.restarts += 1),
    onFenceChanged: (isFenced) => void fences.push(isFenced),
    clock,
    log,
  });
  // Reading the launcher's file would take real time.
  keeper.isLaunched = async () => rqlited.isLaunched;
  keeper.start();
  return { clock, file, reports, fences, writes, rqlited, keeper };
}

spec('a node of the primary site', (it) => {
  it('is fenced from the promotion until the DR node hands back', async () => {
    const { clock, reports, fences } = start('a');
    reports.set('b', reportOf());
    reports.set('d', reportOf(PROMOTED));
    await clock.advance(2000);
    assert.equal(fences, [true]);
    reports.set('b', reportOf({ epoch: 1 }));
    reports.delete('d');
    await clock.advance(10_000);
    assert.equal(fences, [true]);
    reports.set('d', reportOf({ ...PROMOTED, phase: 'handingBack' }));
    await clock.advance(2000);
    assert.equal(fences, [true, false]);
  });

  it('holds its own unfinished work before a merge, except in a drill', async () => {
    for (const [target, isHeld] of [
      [{ mustHoldWork: false }, true],
      [{ storeMode: 'voter' }, true],
      [{ isDrill: true }, false],
    ] as const) {
      const reports = new Map([['d', reportOf({ ...PROMOTED, ...target })]]);
      const { clock, file, writes, rqlited } = start('a', {}, reports);
      rqlited.tables = [{ tab: 'campaign_recipients', name: 'id', pk: 1 }];
      await clock.advance(1000);
      assert.is(file.state.storeMode, 'replica');
      assert.equal(writes.slice(0, -1), isHeld ? [['outdated', HOLD_UNFINISHED]] : []);
    }
  });

  it('merges only a recovered store, and again if another promotion overtakes the merge', async () => {
    const { clock, file, writes, rqlited } = start('a', {}, new Map([['d', reportOf(PROMOTED)]]));
    rqlited.isReady = false;
    await clock.advance(1000);
    assert.equal(writes, []);
    rqlited.isReady = true;
    rqlited.onWrite = () => (file.state = { ...file.state, epoch: 2 });
    await clock.advance(1000);
    assert.equal([file.state.epoch, file.state.storeMode, file.state.folderEpoch], [2, 'salvage', 0]);
  });

  it('leaves its old store only after merging it into a ready voter of the new epoch', async () => {
    const { clock, file, reports, writes, rqlited, keeper } = start('a', { epoch: 1, storeMode: 'salvage' });
    for (const unfit of [
      {},
      { epoch: 1, storeMode: 'replica' },
      { epoch: 1, isStoreReady: false },
    ] as const) {
      reports.set('b', reportOf({ isFenced: true, ...unfit }));
      await clock.advance(2000);
    }
    reports.set('d', reportOf(PROMOTED));
    rqlited.isWritable = false;
    await clock.advance(2000);
    const { storeMode, isStoreReady, problem } = keeper.report();
    assert.equal([storeMode, isStoreReady, problem], ['salvage', false, 'disk full']);
    rqlited.isWritable = true;
    await clock.advance(2000);
    assert.equal(writes, [['d', [planEndMerge('a', 'merged')]]]);
    assert.equal(
      [file.state.storeMode, file.state.folderEpoch, keeper.report().isStoreReady],
      ['replica', 1, false],
    );
    rqlited.members = ['a.1 Nonvoter'];
    await clock.advance(500);
    assert.equal([keeper.report().isStoreReady, keeper.report().problem], [true, undefined]);
    assert.is(writes.length, 1);
  });
});

spec('the DR node', (it) => {
  it('asks a peer before it first reports it as silent', async () => {
    const { keeper } = start('d', {}, new Map([['a', reportOf()]]));
    assert.equal((await keeper.peers())[0]!.report, reportOf());
  });

  it('counts a peer as running for 6 s after its last response', async () => {
    const { clock, reports, keeper } = start('d');
    const report = reportOf({ wallMs: NOW + 700 });
    reports.set('a', report);
    await keeper.query({ id: 'a', address: 'a', location: 'primary' });
    keeper.stop();
    await clock.advance(5999);
    assert.equal(await keeper.peers(), [
      { nodeId: 'a', silentMs: 5999, clockAheadMs: 700, report },
      { nodeId: 'b', silentMs: null, clockAheadMs: 0, report: null },
    ]);
    await clock.advance(1);
    assert.is((await keeper.peers())[0]!.report, null);
  });

  it('notes the unmerged nodes and holds their work once, before its store counts as ready', async () => {
    for (const obstacle of [
      { isLaunched: false },
      { isReady: false },
      { members: [] },
      { isWritable: false },
    ]) {
      const { clock, file, reports, writes, rqlited, keeper } = start('d', PROMOTED);
      const healthy = { ...rqlited };
      reports.set('a', reportOf());
      Object.assign(rqlited, obstacle);
      await clock.advance(2000);
      assert.equal([keeper.report().isStoreReady, file.state.mustHoldWork, writes], [false, true, []]);
      Object.assign(rqlited, healthy);
      await clock.advance(2000);
      assert.equal([keeper.report().isStoreReady, file.state.mustHoldWork], [true, false]);
      assert.equal(
        writes[0]![1].map(([, ...values]) => values),
        [
          [1, 'a', NOW + 2500],
          [1, 'b', NOW + 2500],
        ],
      );
      assert.equal(writes.slice(1), [['d', HOLD_UNFINISHED]]);
    }
  });

  it('holds nothing in a drill until the primary site stops responding', async () => {
    const { clock, file, reports, writes } = start('d');
    reports.set('a', reportOf());
    await clock.advance(2000);
    file.state = { ...file.state, ...PROMOTED, isDrill: true };
    await clock.advance(10_000);
    assert.equal(writes.slice(1), []);
    reports.clear();
    await clock.advance(7000);
    assert.equal(writes.slice(1), [['d', HOLD_UNFINISHED]]);
  });

  it('restarts rqlited for each new epoch, and again every 15 s until that takes effect', async () => {
    const { clock, file, rqlited } = start('d');
    rqlited.isLaunched = false;
    for (const [epoch, durationMs, restarts] of [
      [0, 1000, 0],
      [1, 15_000, 1],
      [1, 500, 2],
      [2, 500, 3],
    ] as const) {
      file.state = { ...file.state, epoch };
      await clock.advance(durationMs);
      assert.is(rqlited.restarts, restarts);
    }
  });
});
