/** The decisions about epochs. test/contract/platform/store-epochs.test.ts runs them against rqlited. */
import type { EpochState } from '#cluster/contracts/node-service.js';
import {
  decideAfterQuery,
  decideAfterReport,
  planTakeOver,
  FIRST_EPOCH,
  isLaunchCurrent,
  renderLaunch,
} from '#cluster/dr/epoch-state.js';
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

  it('keeps its directory and compares its whole replica if a promotion interrupts its merge', () => {
    const next = { ...SERVING, epoch: 2 };
    const merging = { ...REPLICA, epoch: 2, storeMode: 'salvage' };
    assert.equal(decideAfterReport({ ...REPLICA, storeMode: 'salvage' }, next, true), merging);
    assert.equal(decideAfterReport(REPLICA, next, true), { ...merging, replicatedWallMs: 7 });
  });

  it('is fenced in every phase in which the DR site may take calls', () => {
    const phases = ['waiting', 'promoting', 'serving', 'returning', 'handingBack'] as const;
    for (const own of [FIRST_EPOCH, REPLICA, { ...REPLICA, isFenced: false }])
      assert.equal(
        phases.filter((phase) => decideAfterReport(own, { ...SERVING, phase }, true).isFenced),
        ['promoting', 'serving', 'returning'],
      );
  });

  it('follows an unfenced voter of the primary site into the vote, but not out of the fence', () => {
    const voter = { ...FIRST_EPOCH, epoch: 1 };
    assert.equal(decideAfterReport(REPLICA, voter, false), { ...REPLICA, storeMode: 'voter' });
    assert.is(decideAfterReport(REPLICA, { ...voter, isFenced: true }, false), REPLICA);
    assert.is(decideAfterReport(REPLICA, { ...voter, storeMode: 'replica' }, false), REPLICA);
    assert.is(decideAfterReport(REPLICA, voter, false, true), REPLICA, 'a single site has one voter');
  });

  it('never uses the Raft port of one of the previous three epochs, or of epoch 0', () => {
    const topology = { own: { id: 'd', address: 'h' }, peers: [], raftPort: 4002, raftLoopback: 'l' };
    const ports = [1, 2, 3, 4, 5].map(
      (epoch) => /adv-addr=h:(\d+)/.exec(renderLaunch({ ...SERVING, epoch }, topology))?.[1],
    );
    assert.equal(ports, ['4003', '4005', '4007', '4009', '4003']);
  });
});

spec('the launch line of rqlited', (it) => {
  const peers = ['b', 'd'].map((id) => ({ id, address: `host-${id}`, location: '' }));
  const topology = { own: { id: 'a', address: 'host-a' }, peers, raftPort: 4002, raftLoopback: 'lo' };
  const render = (changes: Partial<EpochState>, layout = {}) =>
    renderLaunch({ ...REPLICA, epoch: 2, ...changes }, { ...topology, ...layout });
  const flags = (id: string, port: number) =>
    `-node-id=${id} -raft-addr=lo:${port} -raft-adv-addr=host-a:${port} -bootstrap-expect=0`;
  const alone = (id: string, port: number) =>
    `[{"id":"${id}","address":"host-a:${port}","non_voter":false}] ${flags(id, port)} -join=`;
  const JOIN = '-join=host-b:4005,host-d:4005 -join-attempts=100000000 -join-interval=2s';

  it('is empty before the first promotion', () => {
    assert.is(render({ epoch: 0 }), '');
  });

  it('recovers a promoted store as its only voter', () => {
    assert.is(render({ storeMode: 'sole', folderEpoch: 0 }), `. ${alone('a.2', 4005)}`);
  });

  it('opens an outdated store alone, on private ports', () => {
    assert.is(
      render({ storeMode: 'salvage' }),
      `epoch-1 ${alone('a.2.salvage', 4012)} -http-addr=host-a:4011`,
    );
  });

  it('joins the voters of the epoch, with a vote only as a voter', () => {
    assert.is(render({}), `epoch-1 - ${flags('a.2', 4006)} ${JOIN} -raft-non-voter`);
    assert.is(render({ storeMode: 'voter', isFenced: false }), `epoch-1 - ${flags('a.2', 4005)} ${JOIN}`);
  });

  it('lets the voter of a single site start alone after the failback, which needs no restart', () => {
    const single = { isSingle: true };
    const replica = render({ isFenced: false }, single);
    const before = render({ storeMode: 'voter' }, single);
    const after = render({ storeMode: 'voter', isFenced: false }, single);
    assert.equal(
      [replica, before, after].map((line) => line.includes(JOIN)),
      [true, true, false],
    );
    assert.equal(
      [replica, before, after].map((line) => isLaunchCurrent(line, after)),
      [false, true, true],
    );
    assert.equal(
      [`${before} -raft-non-voter`, before, after].map((line) => isLaunchCurrent(line, before)),
      [false, true, false],
    );
  });
});

spec('an interrupted takeover', (it) => {
  const proposal = planTakeOver(FIRST_EPOCH, 'a.0.old', true);
  const hear = (nodeId: string, raftId: string | undefined, own: EpochState, other: object) =>
    decideAfterQuery(
      own,
      { ...FIRST_EPOCH, wallMs: 0, isStoreReady: true, ...other },
      { nodeId, raftId, isSingle: false },
      false,
    );
  const followed = hear('b', 'b', FIRST_EPOCH, { proposal });

  it('is completed after a power cut only if another node has left the old epoch', () => {
    assert.equal([followed.epoch, followed.storeMode], [1, 'salvage']);
    assert.is(hear('a', 'a.0.old', FIRST_EPOCH, {}), FIRST_EPOCH);
    assert.is(hear('a', undefined, FIRST_EPOCH, followed), FIRST_EPOCH);
    assert.equal(hear('a', 'a.0.old', FIRST_EPOCH, followed), proposal);
  });

  it('is not completed by the next machine of that name', () => {
    assert.is(hear('a', 'a.0.new', FIRST_EPOCH, followed).storeMode, 'salvage');
  });

  it('gives way to a promotion that has taken the same epoch', () => {
    const promoted = hear(
      'd',
      'd.1',
      { ...FIRST_EPOCH, epoch: 1, storeMode: 'sole', phase: 'serving' },
      proposal,
    );
    const outdated = hear('a', 'a.1.old', proposal, promoted);
    assert.equal([promoted.storeMode, outdated.storeMode, outdated.epoch], ['sole', 'salvage', 2]);
    assert.is(hear('d', 'd.2', promoted, outdated), promoted);
  });
});
