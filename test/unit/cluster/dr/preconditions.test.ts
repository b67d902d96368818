import { SPARE_DISK_BYTES } from '#cluster/base/store-reserve.js';
import type { DrStatus, EpochReport } from '#cluster/contracts/node-service.js';
import { FIRST_EPOCH } from '#cluster/dr/epoch-state.js';
import {
  assertMayFailBack,
  assertMayPromote,
  decideClockErrorMs,
  decideRejoinState,
} from '#cluster/dr/preconditions.js';
import { findErrorCode } from '#test/support/error-code.js';
import { assert, spec } from '#test/support/spec.js';

const own = { ...FIRST_EPOCH, wallMs: 0, isStoreReady: false };
const peer = { nodeId: 'a', silentMs: 9000, clockAheadMs: 0, report: null };
const LOST: DrStatus = {
  nodeId: 'd',
  isDrNode: true,
  layout: 'pair+dr',
  own,
  peers: [peer],
  hasLeader: false,
  outOfSyncMs: 9000,
  newestCallWallMs: null,
  storeBytes: 2 ** 30,
  freeBytes: 2 ** 32,
};

spec('the preconditions of a promotion', (it) => {
  const refusalOf = (change: Partial<DrStatus>, isOverride = false): unknown => {
    try {
      assertMayPromote({ ...LOST, ...change }, isOverride);
      return undefined;
    } catch (error) {
      return (error as { code?: unknown }).code;
    }
  };

  it('need an override while a node or its store responds', () => {
    assert.is(refusalOf({}), undefined);
    for (const change of [{ hasLeader: true }, { peers: [{ ...peer, report: own }] }])
      assert.equal([refusalOf(change), refusalOf(change, true)], ['DR_SITE_ANSWERS', undefined]);
  });

  it('cannot be overridden for a full disk, a missing witness or a second promotion', () => {
    assert.is(refusalOf({ freeBytes: 2 ** 31 }, true), 'DR_DISK_FULL');
    assert.is(refusalOf({ layout: 'two-two-one' }, true), 'DR_NO_QUORUM');
    assert.is(refusalOf({ own: { ...own, phase: 'promoting' } }, true), 'DR_ALREADY_PROMOTED');
  });

  it('allow a new promotion when the site is lost again during a failback', () => {
    const returning = { own: { ...own, phase: 'returning' as const } };
    assert.is(refusalOf(returning), undefined);
    assert.is(refusalOf({ ...returning, hasLeader: true }), 'DR_ALREADY_PROMOTED');
  });

  it('refuse a second promotion except during a failback without a lease', () => {
    const handingBack = { own: { ...own, phase: 'handingBack' as const } };
    assert.is(refusalOf(handingBack), undefined);
    assert.is(refusalOf({ ...handingBack, layout: 'two-two-one' }), 'DR_ALREADY_PROMOTED');
    assert.is(refusalOf({ own: { ...own, phase: 'serving' } }), 'DR_ALREADY_PROMOTED');
  });

  it('name everything that responds, even if another node is silent', () => {
    const peers = [peer, { ...peer, nodeId: 'b', report: own }];
    assert.is(refusalOf({ peers }), 'DR_SITE_ANSWERS');
    assert.throws(() => {
      assertMayPromote({ ...LOST, peers, hasLeader: true }, false);
    }, /: node b is running, the store has a quorum$/);
  });

  it('hold only on the DR node of a site that has one', () => {
    assert.is(refusalOf({ isDrNode: false }, true), 'DR_WRONG_NODE');
    assert.is(refusalOf({ layout: 'pair' }, true), 'DR_LAYOUT_UNSUPPORTED');
    assert.is(refusalOf({ layout: 'single', peers: [] }, true), 'DR_LAYOUT_UNSUPPORTED');
    assert.is(refusalOf({ layout: 'single' }), undefined);
  });

  it('need room for two copies of the store, unless it survives the loss of the site', () => {
    const freeBytes = 2 * LOST.storeBytes + SPARE_DISK_BYTES;
    assert.equal(
      [refusalOf({ freeBytes }), refusalOf({ freeBytes: freeBytes - 1 })],
      [undefined, 'DR_DISK_FULL'],
    );
    assert.is(refusalOf({ layout: 'two-two-one', hasLeader: true, freeBytes: SPARE_DISK_BYTES }), undefined);
    assert.throws(() => {
      assertMayPromote({ ...LOST, freeBytes: 2 ** 30 }, false);
    }, /has 1024 MiB.*needs 2\d{3} MiB/);
  });

  it('report a clock that is more than 30 s from a peer, or behind the newest call', () => {
    const errorOf = (newestCallWallMs: number | null, clockAheadMs: number) =>
      decideClockErrorMs({
        ...LOST,
        own: { ...own, wallMs: 100_000 },
        newestCallWallMs,
        peers: [peer, { ...peer, clockAheadMs }],
      });
    assert.equal(
      [errorOf(130_000, 30_000), errorOf(1, 0), errorOf(130_001, 0), errorOf(null, -40_000)],
      [0, 0, 30_001, 40_000],
    );
  });
});

spec('the preconditions of a failback', (it) => {
  const voter = { ...own, epoch: 2, isStoreReady: true };
  const failBack =
    (report: EpochReport | null, needed: 'replica' | 'voter', changes: Partial<DrStatus> = {}) =>
    () => {
      const peers = [
        { ...peer, report: voter },
        { ...peer, nodeId: 'b', report },
      ];
      assertMayFailBack({ ...LOST, own: { ...voter, phase: 'serving' }, peers, ...changes }, needed);
    };

  it('need every old node to have merged its records and caught up', () => {
    for (const [report, problem] of [
      [null, /node b .*does not respond/],
      [{ ...voter, epoch: 1 }, /new epoch/],
      [{ ...voter, epoch: 3 }, /new epoch/],
      [{ ...voter, storeMode: 'salvage' }, /being merged/],
      [{ ...voter, isStoreReady: false }, /catching up/],
      [{ ...voter, isStoreReady: false, problem: 'disk full' }, /disk full/],
    ] as const)
      assert.throws(failBack(report, 'replica'), problem);
  });

  it('accept a replica at the start, but only voters at the end', () => {
    assert.not.throws(failBack({ ...voter, storeMode: 'replica' }, 'replica'));
    assert.throws(failBack({ ...voter, storeMode: 'replica' }, 'voter'), /not a voter/);
    assert.not.throws(failBack(voter, 'voter'));
    assert.is(decideRejoinState({ ...peer, report: own }, 0), 'voter');
  });

  it('hold only on a promoted DR node', async () => {
    assert.is(await findErrorCode(failBack(voter, 'voter', { own: voter })), 'DR_NOT_PROMOTED');
    assert.is(await findErrorCode(failBack(voter, 'voter', { isDrNode: false })), 'DR_WRONG_NODE');
  });
});

spec('a failback onto one of two nodes', (it) => {
  it('is allowed in two-two-one, whose dead node cannot be removed', async () => {
    const refusalOf = (layout: string, report: EpochReport | null) =>
      findErrorCode(() => {
        const peers = [peer, { ...peer, nodeId: 'b', report }];
        assertMayFailBack({ ...LOST, layout, peers, own: { ...own, phase: 'serving' } }, 'voter');
      });
    const running = { ...own, isStoreReady: true };
    assert.is(await refusalOf('two-two-one', running), undefined);
    assert.is(await refusalOf('two-two-one', null), 'DR_NODE_NOT_REJOINED');
    assert.is(await refusalOf('pair+dr', running), 'DR_NODE_NOT_REJOINED');
  });
});
