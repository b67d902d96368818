/** The decisions about epochs and promotion. test/contract/platform/store-epochs.test.ts runs them against rqlited. */
import type { DrStatus, EpochState } from '#cluster/contracts/node-service.js';
import { decideAfterReport, FIRST_EPOCH, renderLaunch } from '#cluster/dr/epoch-state.js';
import { assertMayPromote } from '#cluster/dr/preconditions.js';
import { assert, spec } from '#test/support/spec.js';

const SERVING: EpochState = {
  ...FIRST_EPOCH,
  epoch: 1,
  storeMode: 'sole',
  phase: 'serving',
  replicatedWallMs: 7,
};
const REPLICA: EpochState = {
  ...FIRST_EPOCH,
  epoch: 1,
  folderEpoch: 1,
  storeMode: 'replica',
  isFenced: true,
};

spec('a node that hears from another', (it) => {
  it('is fenced by a higher epoch, also through its partner, and keeps its directory for the merge', () => {
    const merging = { ...FIRST_EPOCH, epoch: 1, storeMode: 'salvage', isFenced: true };
    assert.equal(decideAfterReport(FIRST_EPOCH, SERVING, true), { ...merging, replicatedWallMs: 7 });
    assert.equal(decideAfterReport(FIRST_EPOCH, REPLICA, false), merging);
  });

  it('follows the matrix of its store mode and the phase of the DR node', () => {
    const matrix = {
      salvage: 'salvage salvage salvage salvage',
      replica: 'voter replica replica voter',
      voter: 'voter voter voter voter',
    };
    for (const storeMode of ['salvage', 'replica', 'voter'] as const) {
      const modes = (['waiting', 'promoting', 'serving', 'returning'] as const).map(
        (phase) => decideAfterReport({ ...REPLICA, storeMode }, { ...SERVING, phase }, true).storeMode,
      );
      assert.is(modes.join(' '), matrix[storeMode]);
    }
  });

  it('compares its whole replica if it has missed an epoch', () => {
    assert.is(decideAfterReport(FIRST_EPOCH, { ...SERVING, epoch: 2 }, true).replicatedWallMs, 0);
  });

  it('ignores a DR node that has lost its disk', () => {
    assert.is(decideAfterReport(REPLICA, FIRST_EPOCH, true), REPLICA);
  });

  it('votes when failback starts, and stays fenced until it ends', () => {
    assert.is(decideAfterReport(REPLICA, SERVING, true), REPLICA);
    const voter = decideAfterReport(REPLICA, { ...SERVING, phase: 'returning' }, true);
    assert.equal([voter.storeMode, voter.isFenced], ['voter', true]);
    assert.is(decideAfterReport(voter, { ...SERVING, phase: 'handingBack' }, true).isFenced, false);
  });

  it('never uses the Raft port of one of the previous three epochs, or of epoch 0', () => {
    const topology = { own: { id: 'd', address: 'h' }, peers: [], raftPort: 4002, raftLoopback: 'l' };
    const ports = [1, 2, 3, 4, 5].map(
      (epoch) => /adv-addr=h:(\d+)/.exec(renderLaunch({ ...SERVING, epoch }, topology))?.[1],
    );
    assert.equal(ports, ['4003', '4005', '4007', '4009', '4003']);
  });
});

spec('the preconditions of a promotion', (it) => {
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
});
